package dev.mainstay.operator.etcd.repair;

import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.observe.Shell;
import dev.mainstay.operator.etcd.quorum.Hosts;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How a person starts etcdctl in each layout. The results lack only the subcommand. They are empty
 * if no command is known to work.
 */
public final class Etcdctl {
  /** k3s has etcd in its own process, so there is no image with etcd's tools. */
  public static final String NOT_IN_K3S =
      "k3s has no etcdctl: install it on the servers from a release of etcd.";

  private static final String K3S_TLS = rancherTls("k3s", "client");

  /** The pod of RKE2 mounts single files, and the operator's client.crt is not among them. */
  private static final String RKE2_TLS = rancherTls("rke2", "server-client");

  private static final String RKE2_CRICTL =
      "/var/lib/rancher/rke2/bin/crictl --config /var/lib/rancher/rke2/agent/etc/crictl.yaml";

  /**
   * kubeadm's packages no longer bring crictl. The script {@code restore} runs etcdctl without it.
   */
  private static final String ON_KUBEADM_NODE =
      "$(if command -v crictl >/dev/null; then echo %s; else %s; fi) "
          .formatted(inContainer("crictl").strip(), Shell.FIND_RESTORE);

  private Etcdctl() {}

  /** Reaches one member from wherever kubectl works; with k3s, from any server. */
  public static Optional<String> of(EtcdTargets targets, MemberResult member) {
    Optional<String> url = Shell.clientUrl(member.member());
    if (!targets.stacked()) {
      return url.map(u -> external(List.of(u)));
    }
    return switch (targets.layout()) {
      case KUBEADM -> inPod(targets, member, Shell.KUBEADM_TLS);
      case RKE2 -> inPod(targets, member, RKE2_TLS);
      case K3S -> url.map(u -> Shell.DIRECT + at(List.of(u), K3S_TLS));
      case OTHER -> Optional.empty();
    };
  }

  /** Reaches a stacked member on its own node, as root and without the API. */
  public static Optional<String> onNode(EtcdTargets targets, MemberResult member) {
    return switch (targets.layout()) {
      case KUBEADM -> Optional.of(ON_KUBEADM_NODE + local(targets, member, Shell.KUBEADM_TLS));
      case RKE2 -> Optional.of(inContainer(RKE2_CRICTL) + local(targets, member, RKE2_TLS));
      case K3S -> Optional.of(Shell.DIRECT + local(targets, member, K3S_TLS));
      case OTHER -> Optional.empty();
    };
  }

  /** Reaches any one of these members. It needs the files of the Secret in the current folder. */
  public static String external(List<String> urls) {
    return Shell.DIRECT + at(urls, Shell.SECRET_TLS);
  }

  /** A member on a node that is not selected, such as an external one, has no such pod. */
  private static Optional<String> inPod(EtcdTargets targets, MemberResult member, String tls) {
    return targets.nodes().stream()
        .filter(node -> node.name().equals(member.node()))
        .findFirst()
        .map(node -> Shell.word("etcd-" + node.name()))
        .map(pod -> "kubectl -n kube-system exec " + pod + " -- " + local(targets, member, tls));
  }

  /** Selects by the label of the static pod, because other pods have containers named etcd, too. */
  private static String inContainer(String crictl) {
    return "%1$s exec $(%1$s ps -q --name etcd --pod $(%1$s pods -q -s ready --label component=etcd)) "
        .formatted(crictl);
  }

  private static String local(EtcdTargets targets, MemberResult member, String tls) {
    return at(List.of(Hosts.localUrl(member.member(), targets.nodes(), targets.clientPort())), tls);
  }

  private static String at(List<String> urls, String tls) {
    return urls.stream()
        .map(Shell::word)
        .collect(Collectors.joining(",", "etcdctl --endpoints=", tls));
  }

  private static String rancherTls(String distribution, String pair) {
    return " --cacert=%1$s/server-ca.crt --cert=%1$s/%2$s.crt --key=%1$s/%2$s.key"
        .formatted("/var/lib/rancher/" + distribution + "/server/tls/etcd", pair);
  }
}
