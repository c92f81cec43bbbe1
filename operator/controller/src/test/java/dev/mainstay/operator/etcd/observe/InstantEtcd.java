package dev.mainstay.operator.etcd.observe;

import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.client.EtcdClient.MemberView;
import dev.mainstay.operator.etcd.client.EtcdClient.ReadProof;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.Histogram;
import dev.mainstay.operator.etcd.client.Latency;
import dev.mainstay.operator.etcd.client.Latency.Kind;
import dev.mainstay.operator.etcd.client.MemberMetrics;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Members that answer at once, without a network. */
public class InstantEtcd implements EtcdClient {
  final AtomicInteger pages = new AtomicInteger();
  volatile boolean servesMetrics = true;
  volatile boolean hangs;
  private final int members;

  protected InstantEtcd(int members) {
    this.members = members;
  }

  public URI url(long i) {
    return URI.create("https://192.0.2." + i + ":2379");
  }

  List<NodeFact> nodes() {
    return IntStream.rangeClosed(1, members)
        .mapToObj(i -> EtcdSamples.node("cp-" + i, "192.0.2." + i, true))
        .toList();
  }

  protected static long id(URI url) {
    return Long.parseLong(url.getHost().substring("192.0.2.".length()));
  }

  @Override
  public void refreshCredentials() {}

  @Override
  public MemberStatus status(URI url, Duration timeout) {
    return new MemberStatus(
        0xC1, id(url), "3.6.4", 1, 7, 100, false, List.of(), 100, Space.UNKNOWN);
  }

  @Override
  public ReadProof linearizableRead(URI url, Duration timeout) {
    return ReadProof.ANSWERED;
  }

  @Override
  public boolean worksAsBefore(URI url, MemberStatus known, Duration timeout) {
    return true;
  }

  @Override
  public String localValue(URI url, String key, Duration timeout) throws EtcdCallException {
    return "";
  }

  @Override
  public MemberView localMembers(URI url, Duration timeout) {
    return new MemberView(
        0xC1,
        id(url),
        LongStream.rangeClosed(1, members)
            .mapToObj(i -> EtcdSamples.voter(i, "cp-" + i, "192.0.2." + i))
            .toList());
  }

  @Override
  public MemberMetrics metrics(URI url, Duration timeout) throws EtcdCallException {
    int page = pages.incrementAndGet();
    if (hangs) {
      sleep();
    }
    if (!servesMetrics) {
      throw new EtcdCallException(Failure.UNREACHABLE, "HTTP status 404", null);
    }
    return page(id(url), page);
  }

  static MemberMetrics page(long member, long writes) {
    var counts = new TreeMap<Double, Long>(Map.of(Double.POSITIVE_INFINITY, writes));
    return new MemberMetrics(
        member,
        Map.of(new Latency(Kind.WAL_FSYNC, 0), new Histogram(counts)),
        0,
        Set.of(1L, 2L, 3L),
        new MemberMetrics.Traffic(Map.of(), Map.of(), 0));
  }

  private static void sleep() throws EtcdCallException {
    try {
      Thread.sleep(Duration.ofMinutes(5));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EtcdCallException(Failure.TIMEOUT, "broken off", e);
    }
  }

  @Override
  public Optional<Instant> servedUntil(URI url) {
    return Optional.empty();
  }

  @Override
  public void moveLeader(URI leaderUrl, long targetId, Duration timeout) {
    throw changed();
  }

  @Override
  public void removeMember(URI url, long memberId, Duration timeout) {
    throw changed();
  }

  @Override
  public void compact(URI url, long revision, Duration timeout) throws EtcdCallException {
    throw changed();
  }

  @Override
  public void defragment(URI url, Duration timeout) throws EtcdCallException {
    throw changed();
  }

  @Override
  public void disarmNoSpace(URI url, long memberId, Duration timeout) throws EtcdCallException {
    throw changed();
  }

  @Override
  public long revision(URI url, Duration timeout) throws EtcdCallException {
    return 1;
  }

  private static AssertionError changed() {
    return new AssertionError("observing must not change etcd");
  }

  @Override
  public void close() {}
}
