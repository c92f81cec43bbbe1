package dev.mainstay.operator.etcd.quorum;

import dev.mainstay.api.v1alpha1.RestoreStatus;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.EtcdClient.MemberView;
import dev.mainstay.operator.etcd.client.EtcdClient.ReadProof;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A simulated cluster. It knows its real state, and creates the rounds that a prober would see. */
public final class SimulatedEtcd {
  public static final Rules RULES =
      new Rules(Duration.ofSeconds(10), 1, 0, false, false, List.of());
  public static final Instant START = Instant.parse("2026-11-21T10:00:00Z");
  private static final long CLUSTER = 0xC1;

  /** The condition of one member. */
  public enum Fate {
    /** Participates and answers us. */
    UP,
    /** Participates, but we cannot reach it. */
    HIDDEN,
    /** Participates, but rejects our certificate. */
    REJECTING,
    /** Its process or node is gone. */
    DOWN,
    /** Answers us, but is cut off from the others. */
    ISOLATED,
    /** Is in the member list, but never started. */
    UNSTARTED,
    /** A learner that answers. */
    LEARNER
  }

  private final List<Fate> fates;
  public boolean apiReachable = true;
  boolean nodesTellTheTruth = true;
  public List<String> errors = List.of();
  public String credentialProblem = "";

  /** Values that differ from the default, by index of the member. */
  public final Map<Integer, String> zones = new HashMap<>();

  public final Map<Integer, String> versions = new HashMap<>();
  public final Map<Integer, Space> spaces = new HashMap<>();
  public final Map<Integer, Long> applied = new HashMap<>();

  /** When the server certificate of a member expires. */
  public final Map<Integer, Instant> servedUntil = new HashMap<>();

  public final Map<Integer, String> names = new HashMap<>();

  /** Members whose node was deleted. */
  public final Set<Integer> nodesGone = new HashSet<>();

  /** Members whose node has another name and another address: host-1 for cp-1. */
  public final Set<Integer> unmatched = new HashSet<>();

  /** Members whose node is cordoned. */
  public final Set<Integer> cordoned = new HashSet<>();

  public final SimulatedLinks links = new SimulatedLinks();
  public final SimulatedDisks disks = new SimulatedDisks();
  boolean backupRuns;

  /** Whether etcd's user management refuses the status. */
  public boolean statusDenied;

  /** Zones of members on no node, by index. */
  public final Map<Integer, String> externalZones = new HashMap<>();

  /** Nodes that run no member. */
  public final List<NodeFact> otherNodes = new ArrayList<>();

  /** Nodes that are not ready although their member runs, by index. */
  final Set<Integer> notReady = new HashSet<>();

  /** Answers of addresses that belong to no member. */
  final List<Answer> otherAnswers = new ArrayList<>();

  /** Members whose member list does not contain the last member yet. */
  final Set<Integer> oldView = new HashSet<>();

  /** The measurements at the time of the next round. */
  public Performance performance = Performance.NONE;

  /** Index of the member that leads while it takes part. */
  public int preferredLeader;

  public @Nullable String restoreRecord;
  public @Nullable RestoreStatus writtenRestore;

  public long term = 7;
  private Instant now = START;
  private TopologyView view = TopologyView.INITIAL;

  private SimulatedEtcd(List<Fate> fates) {
    this.fates = new ArrayList<>(fates);
  }

  public static SimulatedEtcd of(Fate... fates) {
    return new SimulatedEtcd(Arrays.asList(fates));
  }

  public static SimulatedEtcd of(List<Fate> fates) {
    return new SimulatedEtcd(fates);
  }

  /** A cluster with this many voters, of which the last {@code down} are down. */
  public static SimulatedEtcd withDown(int voters, int down) {
    return new SimulatedEtcd(
        IntStream.range(0, voters).mapToObj(i -> i < voters - down ? Fate.UP : Fate.DOWN).toList());
  }

  public SimulatedEtcd set(int index, Fate fate) {
    fates.set(index, fate);
    return this;
  }

  /** Replaces the members. The other nodes of cp-1 to cp-3 stay, and run none. */
  public SimulatedEtcd become(Fate... members) {
    fates.clear();
    fates.addAll(List.of(members));
    otherNodes.clear();
    for (int i = members.length; i < 3; i++) {
      otherNodes.add(EtcdSamples.node("cp-" + (i + 1), host(i), true));
    }
    return this;
  }

  int voters() {
    return (int) fates.stream().filter(f -> f != Fate.LEARNER).count();
  }

  /** Number of participating voters, minus the required ones. */
  int truth() {
    int part = (int) fates.stream().filter(SimulatedEtcd::takesPart).count();
    return part - (voters() / 2 + 1);
  }

  public static boolean takesPart(Fate fate) {
    return fate == Fate.UP || fate == Fate.HIDDEN || fate == Fate.REJECTING;
  }

  public Fate fate(int index) {
    return fates.get(index);
  }

  /** Runs a round after this many seconds. */
  public TopologyView round(int seconds) {
    return round(seconds, RULES);
  }

  public TopologyView round(int seconds, Rules rules) {
    now = now.plusSeconds(seconds);
    view = TopologyViewUpdater.next(view, observe(), rules);
    return view;
  }

  public TopologyView rounds(int count) {
    return rounds(count, RULES);
  }

  public TopologyView rounds(int count, Rules rules) {
    for (int i = 0; i < count; i++) {
      round(2, rules);
    }
    return view;
  }

  public TopologyView view() {
    return view;
  }

  public MemberResult finding(int index) {
    return view.findings().stream()
        .filter(f -> f.member().id() == index + 1)
        .findFirst()
        .orElseThrow();
  }

  private Round observe() {
    List<Answer> answers =
        credentialProblem.isEmpty()
            ? Stream.concat(
                    IntStream.range(0, fates.size())
                        .mapToObj(i -> answer(i).withServedUntil(servedUntil.get(i))),
                    otherAnswers.stream())
                .toList()
            : List.of();
    Stream<NodeFact> own =
        IntStream.range(0, fates.size()).filter(i -> !nodesGone.contains(i)).mapToObj(this::node);
    List<NodeFact> nodes = Stream.concat(own, otherNodes.stream()).toList();
    List<Integer> connected =
        IntStream.range(0, fates.size())
            .filter(i -> takesPart(fates.get(i)) || fates.get(i) == Fate.LEARNER)
            .boxed()
            .toList();
    var pages = disks.addTo(links.pages(now, connected, (int) leader() - 1));
    return new Round(
        now,
        nodes,
        apiReachable,
        answers,
        zonesByHost(),
        credentialProblem,
        links.measure(performance, now).with(pages),
        List.of(),
        backupRuns,
        restoreRecord,
        writtenRestore);
  }

  private NodeFact node(int i) {
    String address = unmatched.contains(i) ? "198.51.100." + (i + 11) : host(i);
    return new NodeFact(
        (unmatched.contains(i) ? "host-" : "cp-") + (i + 1),
        address,
        !notReady.contains(i) && !(nodesTellTheTruth && fates.get(i) == Fate.DOWN),
        zones.getOrDefault(i, ""),
        List.of(address),
        cordoned.contains(i));
  }

  private Map<String, String> zonesByHost() {
    Map<String, String> byHost = new HashMap<>();
    externalZones.forEach((i, zone) -> byHost.put(host(i), zone));
    return byHost;
  }

  private Answer answer(int i) {
    return switch (fates.get(i)) {
      case UP -> speaking(i, truth() >= 0);
      case ISOLATED -> speaking(i, false);
      case LEARNER ->
          new Answer(host(i), status(i, leader(), true), null, null, Failure.LEARNER, "learner");
      case REJECTING -> silent(i, Failure.CREDENTIALS_REJECTED);
      case HIDDEN -> silent(i, Failure.TIMEOUT);
      case DOWN, UNSTARTED -> silent(i, Failure.REFUSED);
    };
  }

  private Answer speaking(int i, boolean quorate) {
    return new Answer(
        host(i),
        statusDenied ? null : status(i, quorate ? leader() : 0, false),
        quorate ? ReadProof.ANSWERED : null,
        new MemberView(
            CLUSTER,
            i + 1,
            oldView.contains(i) ? members().subList(0, fates.size() - 1) : members()),
        quorate ? null : Failure.TIMEOUT,
        quorate ? "" : "no answer in time");
  }

  private Answer silent(int i, Failure failure) {
    return new Answer(host(i), null, null, null, failure, failure.label());
  }

  private @Nullable MemberStatus status(int i, long leader, boolean learner) {
    return new MemberStatus(
        CLUSTER,
        i + 1,
        versions.getOrDefault(i, "3.6.4"),
        leader,
        term,
        applied.getOrDefault(i, 100L),
        learner,
        errors,
        100,
        spaces.getOrDefault(i, Space.UNKNOWN));
  }

  /** The id, which is the index plus one; 0 without a quorum. */
  public long leader() {
    return truth() < 0
        ? 0
        : IntStream.range(0, fates.size())
                .filter(i -> takesPart(fates.get(i)))
                .reduce((first, other) -> other == preferredLeader ? other : first)
                .orElseThrow()
            + 1L;
  }

  private List<Member> members() {
    return IntStream.range(0, fates.size()).mapToObj(this::member).toList();
  }

  private Member member(int i) {
    boolean started = fates.get(i) != Fate.UNSTARTED;
    String name = names.getOrDefault(i, "cp-" + (i + 1));
    return EtcdSamples.member(i + 1, name, host(i), fates.get(i) == Fate.LEARNER, started);
  }

  private static String host(int i) {
    return "192.0.2." + (i + 11);
  }
}
