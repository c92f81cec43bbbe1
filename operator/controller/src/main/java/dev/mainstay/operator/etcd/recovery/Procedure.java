package dev.mainstay.operator.etcd.recovery;

import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.observe.Shell;
import dev.mainstay.operator.status.Layout;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The steps that make a new cluster out of one member's data, for the plan and for the file. */
final class Procedure {
  /** The text of the step that comes first on every layout with nodes. */
  static final String STOP_OTHERS =
      "On every other running node, as root, stop and disable etcd. If a node is powered off, keep"
          + " it off for now: two members with their old data would form a second cluster.";

  static final String RETURN =
      "Bring back the other nodes, one at a time. If a node is powered off, boot it disconnected"
          + " from the network, and connect it only after the step that stops and disables etcd"
          + " has run on its console.";

  /** Clients must not see a revision go back, and must list again. */
  static final List<String> RESTORE_FLAGS =
      List.of("--skip-hash-check", "--bump-revision=1000000000", "--mark-compacted");

  static final String GUIDE = "https://etcd.io/docs/latest/op-guide/recovery/";

  private Procedure() {}

  static List<RecoveryStep> of(EtcdTargets targets, Roster roster, Peer survivor, int pagePort) {
    List<Peer> others = roster.others(survivor);
    if (others.isEmpty()) {
      return by(
          "This is the only member. If it does not start with its data, restore your newest"
              + " backup.");
    }
    if (!roster.peers().stream().allMatch(Peer::plain)) {
      return by("There are no commands, because a member has an unusual peer URL.");
    }
    if (!targets.stacked()) {
      return ExternalRecovery.steps(survivor, others);
    }
    return switch (targets.layout()) {
      case KUBEADM -> KubeadmRecovery.steps(survivor, others, pagePort);
      case K3S -> RancherRecovery.K3S.steps(survivor, others);
      case RKE2 -> RancherRecovery.RKE2.steps(survivor, others);
      case OTHER ->
          by(
              "There are no commands, because etcd was not set up by kubeadm, k3s or RKE2. Stop"
                  + " all members, create a single-member cluster from the data of "
                  + survivor.title()
                  + " as your distribution describes it, and add the others with empty data.");
    };
  }

  /** The one command that does all further steps, where it works. */
  static Optional<RecoveryStep> forWholeCluster(EtcdTargets targets, Roster roster) {
    String nodes =
        roster.peers().stream().map(p -> Shell.word(p.host())).collect(Collectors.joining(" "));
    return advice(targets)
        .filter(_ -> roster.peers().stream().allMatch(Peer::plain))
        .map(
            _ ->
                new RecoveryStep(
                    "Recover the whole cluster from a machine that has Mainstay's files and ssh to"
                        + " the nodes. This proposes what loses least, a member's data or a backup,"
                        + " and asks before it changes anything. Add --gone with the address of each"
                        + " node that is switched off. "
                        + RecoveryStep.ENOUGH,
                    "bash support/restore-cluster.sh " + nodes));
  }

  /** Names the script {@code restore}, where it works. */
  static Optional<String> advice(EtcdTargets targets) {
    return targets.stacked() && targets.layout() == Layout.KUBEADM
        ? Optional.of(KubeadmRecovery.ADVICE)
        : Optional.empty();
  }

  private static List<RecoveryStep> by(String advice) {
    return List.of(RecoveryStep.of(advice + " See " + GUIDE));
  }
}
