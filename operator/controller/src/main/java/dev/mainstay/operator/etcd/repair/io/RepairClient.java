package dev.mainstay.operator.etcd.repair.io;

import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.repair.RepairMemory;
import dev.mainstay.operator.etcd.safety.EtcdFacts;
import java.util.Optional;

/** What the leader's repairs need of the watched clusters. */
public interface RepairClient {
  /** The latest round with the present time and settings, and what all rounds have shown. */
  record Rounds(EtcdFacts seen, RepairMemory memory) {}

  /** Empty before the first round. It does not block. */
  Optional<Rounds> rounds(String topology);

  /** Asks the leader {@code through} to remove another member, and waits a few seconds for that. */
  void removeMember(String topology, long through, long member) throws EtcdCallException;

  void moveLeader(String topology, long from, long to) throws EtcdCallException;

  RepairJournal journal();
}
