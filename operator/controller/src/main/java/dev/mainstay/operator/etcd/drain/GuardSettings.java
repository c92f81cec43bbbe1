package dev.mainstay.operator.etcd.drain;

import java.util.List;

/** Where the pods of the drain guard are created, and from which image. */
public record GuardSettings(String namespace, String image, List<String> pullSecrets) {
  /**
   * The ConfigMap that owns all budgets. The chart has it only with {@code maintenance.enabled}. So
   * Kubernetes removes budgets and pods whenever the operator loses the right to do that.
   */
  public static final String OWNER = "mainstay-maintenance";

  public GuardSettings {
    pullSecrets = List.copyOf(pullSecrets);
  }
}
