package dev.mainstay.operator.etcd.repair;

import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.api.v1alpha1.RepairStatus.Repair;
import dev.mainstay.api.v1alpha1.Warning;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One decision about repairs.
 *
 * @param status to be written first
 * @param call to be sent after that; null if there is none
 * @param ended the repairs whose result this decision has found
 * @param warnings what the resource says about members that block a join, or are slow
 * @param soon whether the next rounds may change the decision without changing the status
 */
public record RepairPlan(
    RepairStatus status,
    @Nullable Call call,
    List<Repair> ended,
    List<Warning> warnings,
    boolean soon) {

  /**
   * A request to etcd's leader.
   *
   * @param target the member to remove, or the next leader
   */
  public record Call(Repair repair, long leader, long target) {}
}
