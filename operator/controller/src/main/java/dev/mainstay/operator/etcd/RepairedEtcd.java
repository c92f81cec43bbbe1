package dev.mainstay.operator.etcd;

import dev.mainstay.operator.etcd.actions.ActionMemory;
import dev.mainstay.operator.etcd.actions.Situation;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.journal.RepairJournal;
import java.util.Optional;

/** What the leader's repairs need of the watched clusters. */
public interface RepairedEtcd {
  /** The latest round with the present time and settings, and what all rounds have shown. */
  record Rounds(Situation seen, ActionMemory memory) {}

  /** Empty before the first round. It does not block. */
  Optional<Rounds> rounds(String topology);

  /** Asks the leader {@code through} to remove another member, and waits a few seconds for that. */
  void removeMember(String topology, long through, long member) throws EtcdCallException;

  void moveLeader(String topology, long from, long to) throws EtcdCallException;

  RepairJournal journal();
}
