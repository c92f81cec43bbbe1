package dev.mainstay.operator.etcd.recovery;

import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.Finding;
import dev.mainstay.operator.etcd.quorum.Hosts;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parts of command lines for people. Names and URLs come from etcd, so they are quoted. */
public final class Shell {
  /** The paths of kubeadm's certificates. They are the same on the node and in etcd's pod. */
  public static final String KUBEADM_TLS =
      " --cacert=/etc/kubernetes/pki/etcd/ca.crt"
          + " --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt"
          + " --key=/etc/kubernetes/pki/etcd/healthcheck-client.key";

  /** The keys of the Secret as files in the current folder. */
  public static final String SECRET_TLS = " --cacert=ca.crt --cert=tls.crt --key=tls.key";

  private static final Pattern HARMLESS = Pattern.compile("[A-Za-z0-9@%_+=:,./-]+");

  private Shell() {}

  /** Quotes any text as one word for a POSIX shell. */
  public static String word(String text) {
    return HARMLESS.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  /**
   * An etcdctl command with the options to reach only this member. For a stacked etcd it runs in
   * the member's pod. For an external one it needs the three files of the Secret in the current
   * folder. Empty if the member has no usable address.
   */
  public static Optional<String> etcdctl(EtcdTargets targets, Finding finding) {
    if (targets.endpoints().isEmpty()) {
      return Optional.ofNullable(finding.node())
          .map(
              node ->
                  "kubectl -n kube-system exec "
                      + word("etcd-" + node)
                      + " -- etcdctl"
                      + loopback(targets)
                      + KUBEADM_TLS);
    }
    return clientUrl(finding.member()).map(url -> "etcdctl --endpoints=" + word(url) + SECRET_TLS);
  }

  static String loopback(EtcdTargets targets) {
    return " --endpoints=https://127.0.0.1:" + targets.clientPort();
  }

  public static Optional<String> clientUrl(Member member) {
    return member.clientUrls().stream()
        .filter(url -> url.startsWith("https://"))
        .filter(url -> Hosts.host(url).filter(host -> !Hosts.isLoopback(host)).isPresent())
        .findFirst();
  }
}
