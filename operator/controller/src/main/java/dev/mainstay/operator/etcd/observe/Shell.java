package dev.mainstay.operator.etcd.observe;

import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.Urls;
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

  /** Stands before an etcdctl that a person's shell starts. It would obey that shell's proxy. */
  public static final String DIRECT = "NO_PROXY='*' ";

  /** The folder for a script {@code restore} that was fetched from the status page. */
  public static final String FETCHED = "/etc/kubernetes/mainstay";

  /** Prints the path of that script, or nothing. It skips what others than root could exchange. */
  public static final String FIND_RESTORE =
      "find -L "
          + FETCHED
          + " /var/lib/mainstay -maxdepth 2 \\( ! -user root -o -perm /022 \\) -prune"
          + " -o -regex '.*/mainstay/\\(etcd/\\)?restore' -print -quit 2>/dev/null || true";

  private static final Pattern HARMLESS = Pattern.compile("[A-Za-z0-9@%_+=:,./-]+");

  private Shell() {}

  /** Quotes any text as one word for a POSIX shell. */
  public static String word(String text) {
    return HARMLESS.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  public static Optional<String> clientUrl(Member member) {
    return member.clientUrls().stream()
        .filter(url -> url.startsWith("https://"))
        .filter(url -> Urls.host(url).filter(host -> !Hosts.isLoopback(host)).isPresent())
        .findFirst();
  }
}
