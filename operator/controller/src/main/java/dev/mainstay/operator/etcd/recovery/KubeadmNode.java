package dev.mainstay.operator.etcd.recovery;

import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.Hosts;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Shell commands for a node that kubeadm has set up, from which {@link KubeadmRecovery} builds its
 * steps. They share the variables {@code yaml}, which is etcd's manifest, and {@code data}, which
 * is its data folder on the host.
 */
final class KubeadmNode {
  private static final String FOLDERS =
      """
      live=/etc/kubernetes/manifests parked=/etc/kubernetes/mainstay-stopped
      flag() { sed -n "s/^ *- --$1=//p" $yaml; }
      """;

  static final String ANY_MANIFEST =
      FOLDERS + "yaml=$live/etcd.yaml; [ -e $yaml ] || yaml=$parked/etcd.yaml\n";

  /** Refuses unless {@link #PARK} has run. */
  static final String PARKED_MANIFEST =
      FOLDERS
          + """
          yaml=$parked/etcd.yaml
          [ -e $yaml ] && [ ! -e $live/etcd.yaml ] || refuse "etcd is not stopped here: it is too early for this step, or it is done."
          data=$(cat $parked/data)
          """;

  /** After an earlier restore the data are often not where kubeadm put them. */
  static final String FIND_DATA =
      """
      volume() { grep -B2 'name: etcd-data$' $yaml | sed -n "s/^[ -]*$1: //p"; }
      data=$(flag data-dir); data=$(volume path)${data#"$(volume mountPath)"}
      [ -d "$data" ] && [ -z "$(flag wal-dir)" ] || refuse "$yaml has unusual data folders."
      """;

  /** Stops etcd and the API server, also beyond a reboot. It needs {@link #etcdctl}. */
  static final String PARK =
      """
      mkdir -p $parked; echo "$data" >$parked/data; rm -rf "$data/restored"
      for f in etcd kube-apiserver; do [ ! -e $live/$f.yaml ] || mv $live/$f.yaml $parked/; done
      sync; ids=$(running 'etcd|kube-apiserver')
      for id in $ids; do crictl stop -t 30 "$id"; done
      """;

  static final String SET_ASIDE =
      """
      [ ! -e "$data/member" ] || mv "$data/member" "$data/member.lost-$(date +%s)"
      """;

  static final String START = "sync; mv $parked/etcd.yaml $parked/kube-apiserver.yaml $live/\n";

  private KubeadmNode() {}

  /** The member list needs a quorum. Unlike etcd's health check, it works during an alarm. */
  static String etcdctl(EtcdTargets targets, List<Peer> peers) {
    // A step may run on any node. If the members' families differ, etcdctl takes the one that
    // answers.
    String endpoints =
        peers.stream()
            .map(peer -> Hosts.localUrl(peer.member(), targets.nodes(), targets.clientPort()))
            .distinct()
            .collect(Collectors.joining(","));
    return """
    running() { crictl ps -q --label io.kubernetes.pod.namespace=kube-system --name "^($1)\\$"; }
    ctl() { crictl exec "$(running etcd)" etcdctl --endpoints=%s \\
     %s "$@"; }
    works() { ctl member list >/dev/null 2>&1; }
    """
        .formatted(Shell.word(endpoints), Shell.KUBEADM_TLS);
  }

  /** Refuses unless the manifest is that of one of these members. */
  static String only(List<Peer> owners, String where) {
    return """
    case $(flag initial-advertise-peer-urls) in %s) ;; *) refuse "this step is for %s." ;; esac
    """
        .formatted(urls(owners, "|"), where);
  }

  static String urls(List<Peer> peers, String separator) {
    return peers.stream().map(p -> Shell.word(p.urls())).collect(Collectors.joining(separator));
  }
}
