package dev.mainstay.operator.etcd.recovery;

import dev.mainstay.operator.etcd.client.Urls;
import dev.mainstay.operator.etcd.observe.Shell;
import java.util.List;
import java.util.stream.Collectors;

/** The steps for the embedded etcd of k3s and RKE2, which reset a cluster themselves. */
enum RancherRecovery {
  K3S("k3s", "k3s", 6443, "k3s kubectl", ""),
  // etcd is a static pod there, and outlives the service.
  RKE2("rke2", "rke2-server", 9345, "/var/lib/rancher/rke2/bin/kubectl", "rke2-killall.sh\n");

  private final String program;
  private final String unit;
  private final int joinPort;
  private final String kubectl;
  private final String endPods;

  RancherRecovery(String program, String unit, int joinPort, String kubectl, String endPods) {
    this.program = program;
    this.unit = unit;
    this.joinPort = joinPort;
    this.kubectl = kubectl;
    this.endPods = endPods;
  }

  List<RecoveryStep> steps(Peer survivor, List<Peer> others) {
    return List.of(
        RecoveryStep.of(
            Procedure.STOP_OTHERS,
            only(others, "the other nodes"),
            "systemctl disable --now " + unit + "\n",
            endPods),
        reset(survivor, others),
        rejoin(survivor, others),
        RecoveryStep.of(
            ("When all voters participate again, delete /var/lib/rancher/%s/server/db.lost-* on"
                        + " each")
                    .formatted(program)
                + " other node. It holds all Secrets, and that node's snapshots."));
  }

  /** A reset is refused while the configuration names a server. The command line overrides it. */
  private RecoveryStep reset(Peer survivor, List<Peer> others) {
    return RecoveryStep.of(
        ("On %s, as root, create a single-member cluster. If the unit %s has flags such as"
                + " --node-ip, add them to the reset. This refuses to run while another node"
                + " answers.")
            .formatted(survivor.title(), unit),
        only(List.of(survivor), survivor.title()),
        RecoveryStep.alone(others),
        """
        systemctl stop %1$s
        %2$s server --cluster-reset --server=
        systemctl start %1$s
        """
            .formatted(unit, program));
  }

  /**
   * The first server of a cluster names no other one, and would begin a new cluster with empty
   * data. The others may name the virtual IP. So all are sent to the survivor's own address.
   */
  private RecoveryStep rejoin(Peer survivor, List<Peer> others) {
    String server = Urls.of("https", survivor.host(), joinPort).orElseThrow().toString();
    return RecoveryStep.of(
        Procedure.RETURN
            + " Then join it with empty data, as root on that node. If its unit has the flag"
            + " --server, set that to "
            + server
            + " first.",
        only(others, "the other nodes"),
        RecoveryStep.ANSWERS,
        """
        if systemctl -q is-enabled %1$s; then refuse "etcd is not stopped here: it is too early for this step, or it is done."; fi
        answers %2$s || refuse "etcd on %3$s does not answer."
        join=/etc/rancher/%4$s/config.yaml.d/zz-mainstay.yaml; mkdir -p "${join%%/*}"
        printf 'server: "%%s"\\ntoken-file: %%s\\n' %5$s $server/token >$join
        mv $server/db "$server/db.lost-$(date +%%s)"
        systemctl enable --now %1$s
        rm $join
        """
            .formatted(
                unit,
                RecoveryStep.peerPorts(List.of(survivor)),
                survivor.title(),
                program,
                Shell.word(server)));
  }

  /** Refuses on any other node, and where etcd works. */
  private String only(List<Peer> owners, String where) {
    return """
    server=/var/lib/rancher/%1$s/server
    case $(cat $server/db/etcd/name) in %2$s) ;; *) refuse "this step is for %3$s." ;; esac
    if %4$s --kubeconfig /etc/rancher/%1$s/%1$s.yaml --request-timeout=10s \\
      get --raw /readyz/etcd >/dev/null 2>&1; then refuse "etcd has a quorum here."; fi
    """
        .formatted(
            program,
            owners.stream()
                .map(p -> Shell.word(Peer.printable(p.member().name())))
                .collect(Collectors.joining("|")),
            where,
            kubectl);
  }
}
