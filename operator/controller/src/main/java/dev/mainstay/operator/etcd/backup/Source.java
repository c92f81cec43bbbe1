package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.api.v1alpha1.MemberStatus.RaftLag;
import dev.mainstay.api.v1alpha1.MemberStatus.Role;
import dev.mainstay.operator.etcd.client.Latency;
import dev.mainstay.operator.etcd.client.Urls;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.observe.Shell;
import dev.mainstay.operator.etcd.quorum.Hosts;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.status.Excerpt;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A member that can send a snapshot.
 *
 * @param node that runs it; null for an external etcd
 * @param url at which every node reaches it
 * @param slow whether its disk is slow already
 */
public record Source(
    String member,
    @Nullable String node,
    String url,
    boolean leader,
    boolean slow,
    long databaseBytes) {

  /** The voters that take part and keep up, followers first. */
  static List<Source> of(EtcdTopologySpec spec, EtcdObservation seen) {
    TopologyView view = seen.view();
    return view.findings().stream()
        .filter(f -> f.vote() == MemberResult.Vote.PARTICIPATING && view.lag(f) == RaftLag.Current)
        .flatMap(f -> url(spec, seen, f).map(url -> of(view, f, url)).stream())
        .sorted(Comparator.comparing(Source::leader).thenComparing(Source::member))
        .toList();
  }

  private static Source of(TopologyView view, MemberResult finding, String url) {
    return new Source(
        Excerpt.cut(finding.title(), 253),
        finding.node(),
        url,
        finding.role() == Role.Leader,
        !view.latest().performance().slow(finding.member().id(), Latency.Kind.WAL_FSYNC).isEmpty(),
        view.storage(finding).map(s -> s.space().size()).orElse(0L));
  }

  /** Prefers an address at which the member has just shown a certificate that fits. */
  private static Optional<String> url(
      EtcdTopologySpec spec, EtcdObservation seen, MemberResult finding) {
    return seen.answers().stream()
        .filter(a -> a.memberId() == finding.member().id() && !Hosts.isLoopback(a.host()))
        .flatMap(a -> url(spec, a.host()).stream())
        .findFirst()
        .or(() -> Shell.clientUrl(finding.member()));
  }

  private static Optional<String> url(EtcdTopologySpec spec, String host) {
    EtcdTopologySpec.External external = spec.external();
    return external == null
        ? Urls.of("https", host, spec.stacked().clientPort()).map(URI::toString)
        : external.endpoints().stream()
            .map(EtcdTopologySpec.Endpoint::url)
            .filter(url -> Urls.host(url).filter(host::equals).isPresent())
            .map(url -> url.matches(".*:[0-9]+") ? url : url + ":2379")
            .findFirst();
  }
}
