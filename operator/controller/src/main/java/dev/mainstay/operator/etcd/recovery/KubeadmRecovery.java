package dev.mainstay.operator.etcd.recovery;

import dev.mainstay.operator.etcd.observe.Shell;
import dev.mainstay.operator.protocol.restore.RestoreScript;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps for a stacked etcd that kubeadm has set up. They call the script {@code restore}, which
 * refuses on the wrong node and at the wrong time. So all of them can be pasted at once.
 */
record KubeadmRecovery(Peer survivor, List<Peer> others) {
  /** The chart's sidecar installs the script on the nodes whose recovery file has this path. */
  static final String SCRIPT = "/var/lib/mainstay/etcd/restore";

  static final String ADVICE =
      "As root on a node, " + SCRIPT + " shows which recovery option loses the least data.";

  private static final String SHA256 = RestoreScript.sha256();

  static List<RecoveryStep> steps(Peer survivor, List<Peer> others, int pagePort) {
    var plan = new KubeadmRecovery(survivor, others);
    String host = Shell.word(survivor.host());
    return List.of(
        plan.fetch(pagePort),
        call(Procedure.STOP_OTHERS, "stop --for=" + host),
        call(
            "On "
                + survivor.title()
                + ", as root, create a single-member cluster from its data. This refuses to run"
                + " while another node answers. To cancel before this step, run"
                + " \"recover start\" on the stopped nodes. To roll back after it, run \"recover undo\" on"
                + " each node.",
            "rebuild --yes " + host),
        call(Procedure.RETURN + " Then rejoin it, as root on that node.", "rejoin " + host),
        plan.reinstalled(),
        RecoveryStep.of(
            "When all voters participate again and the data is right, delete member.before-* and"
                + " member.undone-* in etcd's data directory on each node. They hold all Secrets."
                + " Delete "
                + Shell.FETCHED
                + " too, if it exists."));
  }

  /** While no operator runs, any user of the node can listen on its port. Hence the checksum. */
  private RecoveryStep fetch(int pagePort) {
    String members =
        Stream.concat(Stream.of(survivor), others.stream())
            .map(peer -> peer.title() + "=" + peer.urls())
            .collect(Collectors.joining(" "));
    String definitions =
        """
        find_restore() { %s; }
        recover() {
          [ -n "$(find_restore)" ] || { echo "Refused: this node has no restore script that only root can change. Fetch it first." >&2; return 1; }
          ETCD_MEMBERS=%s bash "$(find_restore)" "$@" && echo Done.
        }
        """
            .formatted(Shell.FIND_RESTORE, Shell.word(members));
    RecoveryStep fetch =
        RecoveryStep.of(
            "On each node, as root, make sure that it has the restore script. If "
                + SCRIPT
                + " is missing or too old, this fetches it from the status page. It also defines"
                + " the command recover for the next steps, so paste it into each new shell.",
            """
            if grep -qs read_manifest "$(find_restore)"; then exit; fi
            umask 077; mkdir -p %1$s; cd %1$s
            curl -fsS --noproxy '*' -m 30 -o download 127.0.0.1:%2$s%3$s &&
              echo '%4$s  download' | sha256sum -c --status ||
              refuse "the status page does not serve this plan's script. Copy it from another node to $PWD/restore."
            chmod 700 download; mv download restore
            """
                .formatted(Shell.FETCHED, pagePort, RestoreScript.PAGE, SHA256));
    return new RecoveryStep(fetch.text(), definitions + fetch.commands());
  }

  private static RecoveryStep call(String text, String arguments) {
    return new RecoveryStep(text, "recover " + arguments);
  }

  /** With the default path of admin.conf, kubeadm 1.36 uses the address of the default route. */
  private RecoveryStep reinstalled() {
    return RecoveryStep.of(
        "A node that has lost its disk joins with kubeadm instead, once the cluster's endpoint"
            + " answers again. On "
            + survivor.title()
            + " run: kubeadm token create --print-join-command --certificate-key \"$(kubeadm init"
            + " phase upload-certs --upload-certs --kubeconfig /etc/kubernetes/./admin.conf"
            + " | tail -n 1)\". Run what it prints on that node,"
            + " with its old name and address: "
            + others.stream()
                .map(
                    p ->
                        "--node-name=%s --apiserver-advertise-address=%s"
                            .formatted(p.title(), p.host()))
                .collect(Collectors.joining(" or ")));
  }
}
