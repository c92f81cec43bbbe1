package dev.mainstay.operator.etcd.recovery;

import dev.mainstay.operator.etcd.observe.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps for an etcd on its own machines. We do not know how etcd is started there. The steps
 * assume systemd and /var/lib/etcd, and say so.
 */
final class ExternalRecovery {
  private ExternalRecovery() {}

  static List<RecoveryStep> steps(Peer survivor, List<Peer> others) {
    String etcdctl =
        Shell.DIRECT
            + "etcdctl"
            + Shell.clientUrl(survivor.member())
                .map(u -> " --endpoints=" + Shell.word(u))
                .orElse("")
            + Shell.SECRET_TLS;
    List<RecoveryStep> steps = new ArrayList<>();
    steps.add(
        new RecoveryStep(
            "On the machine of every member, stop and disable etcd. The commands assume the"
                + " systemd unit etcd. If a machine is powered off, keep it off or disconnected"
                + " from the network until this is done there: two members with their old data"
                + " would form a second cluster.",
            "systemctl disable --now etcd"));
    steps.add(restore(survivor, others));
    steps.add(
        new RecoveryStep(
            "In a directory with the Secret's files ca.crt, tls.crt and tls.key, clear the alarms"
                + " of the old cluster, and check that the new one answers.",
            etcdctl + " alarm disarm\n" + etcdctl + " member list -w table"));
    for (Peer other : others) {
      // A voter that does not start would cost a cluster of one its quorum. A learner does not.
      steps.add(
          new RecoveryStep(
              "Bring "
                  + other.title()
                  + " back as a learner. After this command, move the directory member out of its"
                  + " data directory, set --initial-cluster to what the command printed and"
                  + " --initial-cluster-state=existing, and run there: systemctl enable --now etcd",
              "%s member add %s --learner --peer-urls=%s"
                  .formatted(etcdctl, name(other), Shell.word(other.urls()))));
      steps.add(
          new RecoveryStep(
              "Make " + other.title() + " a voter. Repeat this until etcd accepts it.",
              "%1$s member promote \"$(%1$s member list | grep 'true$' | cut -d, -f1)\""
                  .formatted(etcdctl)));
    }
    steps.add(
        RecoveryStep.of(
            "When all voters participate again, delete the old data: member.lost in the data"
                + " directory of "
                + survivor.title()
                + ", and what you moved away on the others. It holds all Secrets."));
    return steps;
  }

  private static RecoveryStep restore(Peer survivor, List<Peer> others) {
    return RecoveryStep.of(
        "On "
            + survivor.title()
            + ", as root, create a single-member cluster from its data. Set ETCD_DATA_DIR first if"
            + " --data-dir is not /var/lib/etcd. This needs "
            + survivor.restoreTool()
            + " of the member's version (3.5.10 or newer), and refuses to run while a member"
            + " answers.",
        RecoveryStep.ANSWERS,
        """
        for at in %1$s; do
          if answers "$at"; then refuse "etcd answers at $at."; fi
        done
        data=${ETCD_DATA_DIR:-/var/lib/etcd}
        [ -f "$data/member/snap/db" ] || refuse "$data has no etcd data. Set ETCD_DATA_DIR."
        [ ! -e "$data/member.lost" ] || refuse "$data/member.lost shows that this was done before."
        rm -rf "$data/mainstay-restore"
        %2$s snapshot restore "$data/member/snap/db" --data-dir="$data/mainstay-restore" --name=%3$s \\
          --initial-cluster=%4$s --initial-advertise-peer-urls=%5$s \\
          --initial-cluster-token="mainstay-$(date +%%s)" %6$s
        chown -R --reference="$data/member" "$data/mainstay-restore"
        mv "$data/member" "$data/member.lost"
        mv "$data/mainstay-restore/member" "$data/"; rm -r "$data/mainstay-restore"
        systemctl enable --now etcd
        """
            .formatted(
                RecoveryStep.peerPorts(
                    Stream.concat(Stream.of(survivor), others.stream()).toList()),
                survivor.restoreTool(),
                name(survivor),
                survivor.member().peerUrls().stream()
                    .map(url -> name(survivor) + "=" + Shell.word(url))
                    .collect(Collectors.joining(",")),
                Shell.word(survivor.urls()),
                String.join(" ", Procedure.RESTORE_FLAGS)));
  }

  private static String name(Peer peer) {
    String name = peer.member().name();
    return Shell.word(name.isEmpty() ? peer.title() : name);
  }
}
