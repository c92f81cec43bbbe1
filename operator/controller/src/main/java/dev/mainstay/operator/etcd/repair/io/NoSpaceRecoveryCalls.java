package dev.mainstay.operator.etcd.repair.io;

import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.EtcdClient;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.observe.EtcdProber;
import dev.mainstay.operator.etcd.quorum.Alarm;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecovery.Call;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecoveryFacts.Reading;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests of one step of a NOSPACE recovery. {@code client} is not that of the prober. */
public record NoSpaceRecoveryCalls(EtcdClient client, int clusters, List<Target> members) {
  private static final Duration READ = Duration.ofSeconds(3);
  private static final Duration DISARM = Duration.ofSeconds(10);

  /**
   * If a member needs longer, it goes on, and the cure waits until it answers again. With kubeadm's
   * liveness probe, the kubelet kills it after about half of this time.
   */
  private static final Duration WORK = Duration.ofMinutes(5);

  /**
   * bbolt counts a page as free only one or two commits after its last use, and a full database has
   * no commits. Each repeated compaction forces one on the member that gets it.
   */
  private static final int COMPACTIONS = 3;

  /** {@code url} is null if the prober got no answer. {@code quota} may come from the metrics. */
  record Target(Member member, String title, @Nullable URI url, long quota) {}

  public static NoSpaceRecoveryCalls of(EtcdClient client, EtcdProber prober) {
    TopologyView view = prober.latest().map(EtcdObservation::view).orElse(TopologyView.INITIAL);
    return new NoSpaceRecoveryCalls(
        client,
        view.latest().clusterIds().size(),
        view.latest().findings().stream()
            .map(
                f ->
                    new Target(
                        f.member(),
                        f.title(),
                        prober.url(f.member().id()).orElse(null),
                        view.storage(f).map(s -> s.space().quota()).orElse(0L)))
            .toList());
  }

  /** Asks every member again, because the prober's round may be older than the last call. */
  List<Reading> read() {
    return members.stream().map(this::read).toList();
  }

  private Reading read(Target target) {
    long id = target.member().id();
    if (target.member().learner()) {
      return Reading.failed(id, target.title(), "is a learner, which cannot be defragmented");
    }
    try {
      client.refreshCredentials();
      URI url = url(id);
      var _ = client.revision(url, READ);
      MemberStatus status = client.status(url, READ);
      if (status.memberId() != id
          || !client
              .localMembers(url, READ)
              .members()
              .equals(members.stream().map(Target::member).toList())) {
        return Reading.failed(id, target.title(), "reports a different member list");
      }
      Space told = status.space();
      var space =
          new Space(told.size(), told.inUse(), told.quota() == 0 ? target.quota() : told.quota());
      return new Reading(
          id,
          target.title(),
          "",
          status.version(),
          status.leader() == id,
          space,
          Alarm.of(status.errors()));
    } catch (EtcdCallException e) {
      return Reading.failed(
          id,
          target.title(),
          e.denied()
              ? "refuses Mainstay's user, which needs the role root"
              : "cannot be read (%s)".formatted(e.getMessage()));
    }
  }

  void send(Call call, List<Alarm> noSpace) throws EtcdCallException {
    URI any = url(members.getFirst().member().id());
    switch (call.kind()) {
      case COMPACT -> compact(client.revision(any, READ));
      case DEFRAGMENT -> client.defragment(url(call.member()), WORK);
      case DISARM -> {
        for (Alarm alarm : noSpace) {
          client.disarmNoSpace(any, alarm.memberId(), DISARM);
        }
      }
    }
  }

  /** One call compacts all members, but waits only for the one that gets it. */
  private void compact(long revision) throws EtcdCallException {
    for (int i = 0; i < COMPACTIONS; i++) {
      for (Target target : members) {
        client.compact(url(target.member().id()), revision, WORK);
      }
    }
  }

  private URI url(long id) throws EtcdCallException {
    return members.stream()
        .filter(target -> target.member().id() == id)
        .flatMap(target -> Stream.ofNullable(target.url()))
        .findFirst()
        .orElseThrow(() -> new EtcdCallException(Failure.UNREACHABLE, "no answer", null));
  }
}
