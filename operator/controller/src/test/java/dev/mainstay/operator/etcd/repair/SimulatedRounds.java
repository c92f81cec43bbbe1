package dev.mainstay.operator.etcd.repair;

import dev.mainstay.api.v1alpha1.PlannedAction;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.EtcdClient.MemberView;
import dev.mainstay.operator.etcd.client.EtcdClient.ReadProof;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.MemberMetrics;
import dev.mainstay.operator.etcd.client.MemberMetrics.Traffic;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.Answer;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.etcd.quorum.Performance;
import dev.mainstay.operator.etcd.quorum.Performance.Reading;
import dev.mainstay.operator.etcd.quorum.Round;
import dev.mainstay.operator.etcd.quorum.SimulatedDisks;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.quorum.TopologyViewUpdater;
import dev.mainstay.operator.etcd.repair.io.RepairClient.Rounds;
import dev.mainstay.operator.etcd.safety.EtcdFacts;
import dev.mainstay.operator.status.Layout;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A cluster as a prober sees it over time. Member i has the id i and runs on the node cp-i. */
public final class SimulatedRounds {
  public static final int STEP_SECONDS = 15;
  private static final long CLUSTER = 0xC1;

  /** The condition of one member. */
  public enum Fate {
    UP,
    DOWN,
    UNSTARTED,
    LEARNER,
    UNSTARTED_LEARNER
  }

  /** One member. Tests change its fields. */
  public static final class Part {
    public Fate fate;
    public boolean hasNode = true;
    public boolean removed;
    public boolean otherCluster;
    public boolean otherView;
    boolean readsTimeOut;
    public long term = 7;
    public String version = "3.6.6";

    /** How our calls fail although the member runs; null if they work. */
    public @Nullable Failure hidden;

    /** Whether it runs on a Node that the resource does not select. */
    public boolean hasOtherNode;

    /** The quota in its metrics; 0 if they tell none. */
    public long measuredQuota;

    public long index = 1_000_000;
    public Space space = new Space(50L << 20, 50L << 20, 2L << 30);

    private long bytesSent;
    private @Nullable MemberMetrics page;

    Part(Fate fate) {
      this.fate = fate;
    }

    boolean learner() {
      return fate == Fate.LEARNER || fate == Fate.UNSTARTED_LEARNER;
    }

    boolean runs() {
      return fate == Fate.UP || fate == Fate.LEARNER;
    }

    boolean started() {
      return fate != Fate.UNSTARTED && fate != Fate.UNSTARTED_LEARNER;
    }
  }

  public final List<Part> parts = new ArrayList<>();
  public final Set<String> cordoned = new HashSet<>();
  final SimulatedDisks disks = new SimulatedDisks();
  public List<String> errors = List.of();
  public String network = "192.0.2.";
  public int extraNodes;
  public int leader = 1;
  public boolean apiReachable = true;
  public boolean paused;
  boolean backupRuns;
  public boolean external;
  public boolean metrics = true;
  public boolean counters = true;
  public boolean peersStayActive;
  public Layout layout = Layout.KUBEADM;
  public Duration age = Duration.ZERO;
  public Duration fresh = Duration.ofSeconds(10);
  private Instant now = Instant.parse("2026-11-21T10:00:00Z");
  private TopologyView view = TopologyView.INITIAL;
  private RepairMemory memory = RepairMemory.NONE;
  private @Nullable EtcdObservation seen;

  public static SimulatedRounds of(Fate... fates) {
    var cluster = new SimulatedRounds();
    for (Fate fate : fates) {
      cluster.parts.add(new Part(fate));
    }
    return cluster;
  }

  public static SimulatedRounds ofThree() {
    return of(Fate.UP, Fate.UP, Fate.UP);
  }

  /** {@code i} begins at 1. */
  public Part part(int i) {
    return parts.get(i - 1);
  }

  /** Lets time pass, with regular rounds of probes. */
  public SimulatedRounds minutes(int minutes) {
    for (int i = 0; i < minutes * 60 / STEP_SECONDS; i++) {
      round();
    }
    return this;
  }

  /** Runs two rounds, which are enough to publish a change. */
  public SimulatedRounds confirmed() {
    round();
    round();
    return this;
  }

  /** Forgets everything that a replica does not keep on disk. */
  public SimulatedRounds restarted() {
    view = TopologyView.resumed(view.latest().membership(), view.history());
    memory = RepairMemory.NONE;
    return this;
  }

  public List<PlannedAction> plan() {
    return Recommender.plan(situation(), memory);
  }

  public TopologyView view() {
    return view;
  }

  public EtcdTargets targets() {
    List<NodeFact> nodes = new ArrayList<>();
    List<NodeFact> others = new ArrayList<>();
    List<URI> endpoints = new ArrayList<>();
    for (int i = 1; i <= parts.size() + extraNodes; i++) {
      if (external && i <= parts.size()) {
        endpoints.add(URI.create("https://" + host(i) + ":2379"));
      } else if (!external && (i > parts.size() || part(i).hasNode)) {
        nodes.add(EtcdSamples.node("cp-" + i, host(i), true));
      }
      if (i <= parts.size() && part(i).hasOtherNode) {
        others.add(EtcdSamples.node("worker-" + i, host(i), true));
      }
    }
    return EtcdSamples.targets(nodes, others, apiReachable, endpoints, layout, 0, backupRuns);
  }

  public Rounds rounds() {
    return new Rounds(situation(), memory);
  }

  public void round() {
    now = now.plusSeconds(STEP_SECONDS);
    List<Answer> answers = new ArrayList<>();
    for (int i = 1; i <= parts.size(); i++) {
      answers.add(answer(i));
    }
    EtcdTargets targets = targets();
    Round round =
        EtcdSamples.round(
            now, targets.nodes(), targets.otherNodes(), apiReachable, answers, pages());
    view = TopologyViewUpdater.next(view, round, SimulatedEtcd.RULES);
    seen =
        new EtcdObservation(
            "main",
            now,
            TimeUnit.SECONDS.toNanos(now.getEpochSecond()),
            view,
            answers,
            true,
            false);
    memory = RepairMemory.next(memory, situation());
  }

  /** Every member that runs is connected with all others that run. */
  private Performance pages() {
    List<MemberMetrics> pages = new ArrayList<>();
    List<MemberMetrics> measured = new ArrayList<>();
    List<Integer> running =
        IntStream.rangeClosed(1, parts.size()).filter(i -> part(i).runs()).boxed().toList();
    running.forEach(i -> part(i).bytesSent++);
    for (int i : running) {
      if (metrics && part(i).hidden == null) {
        Map<Long, Long> received =
            IntStream.rangeClosed(1, parts.size())
                .filter(j -> j != i)
                .boxed()
                .collect(Collectors.toMap(Long::valueOf, j -> part(j).bytesSent));
        Set<Long> peers =
            received.keySet().stream()
                .filter(j -> peersStayActive || running.contains(j.intValue()))
                .collect(Collectors.toSet());
        var traffic = new Traffic(Map.of(), counters ? received : Map.of(), 0);
        var page = new MemberMetrics(i, Map.of(), part(i).measuredQuota, peers, traffic);
        pages.add(page);
        if (part(i).page != null) {
          measured.add(part(i).page);
        }
        measured.add(page);
        part(i).page = page;
      }
    }
    return Performance.next(Performance.NONE, measured, Set.of(), now)
        .with(
            disks.addTo(
                pages.stream()
                    .collect(
                        Collectors.toMap(
                            MemberMetrics::memberId, page -> new Reading(page, now)))));
  }

  private EtcdFacts situation() {
    if (seen == null) {
      throw new IllegalStateException("no round yet");
    }
    return new EtcdFacts(now.plus(age), seen, targets(), cordoned, paused, fresh);
  }

  private Answer answer(int i) {
    Part part = part(i);
    if (part.hidden != null) {
      return new Answer(host(i), null, null, null, part.hidden, part.hidden.label());
    }
    return switch (part.fate) {
      case DOWN, UNSTARTED, UNSTARTED_LEARNER ->
          new Answer(host(i), null, null, null, Failure.REFUSED, "connection refused");
      case LEARNER -> new Answer(host(i), status(i), null, null, Failure.LEARNER, "learner");
      case UP -> {
        boolean quorate = quorate() && !part.readsTimeOut;
        yield new Answer(
            host(i),
            status(i),
            quorate ? ReadProof.ANSWERED : null,
            new MemberView(cluster(part), i, members(part.otherView)),
            quorate ? null : Failure.TIMEOUT,
            quorate ? "" : "no answer in time");
      }
    };
  }

  private boolean quorate() {
    long voters = parts.stream().filter(p -> !p.learner() && !p.removed).count();
    return parts.stream().filter(p -> p.fate == Fate.UP).count() >= voters / 2 + 1;
  }

  private MemberStatus status(int i) {
    Part part = part(i);
    return new MemberStatus(
        cluster(part),
        i,
        part.version,
        quorate() ? leader : 0,
        part.term,
        part.index,
        part.learner(),
        errors,
        part.index,
        part.space);
  }

  private static long cluster(Part part) {
    return part.otherCluster ? 0xBAD : CLUSTER;
  }

  private List<Member> members(boolean other) {
    List<Member> members = new ArrayList<>();
    for (int i = 1; i <= parts.size() + (other ? 1 : 0); i++) {
      boolean started = i > parts.size() || part(i).started();
      boolean learner = i <= parts.size() && part(i).learner();
      if (i > parts.size() || !part(i).removed) {
        members.add(EtcdSamples.member(i, "cp-" + i, host(i), learner, started));
      }
    }
    return members;
  }

  private String host(int i) {
    return network + (10 + i);
  }
}
