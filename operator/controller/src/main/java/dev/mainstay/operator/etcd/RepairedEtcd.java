package dev.mainstay.operator.etcd;

import dev.mainstay.operator.etcd.actions.ActionMemory;
import dev.mainstay.operator.etcd.actions.Situation;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.journal.RepairJournal;
import java.util.Optional;

/** What the leader's repairs need of the watched clusters. */
public interface RepairedEtcd extends GuardedEtcd {
  /** The latest round, with the present time and settings; empty before the first. */
  Optional<Situation> situation(String topology);

  /** What the rounds so far have shown. */
  ActionMemory actionMemory(String topology);

  /** Asks the member {@code through} to remove another, and waits a few seconds for that. */
  void removeMember(String topology, long through, long member) throws EtcdCallException;

  RepairJournal journal();
}
