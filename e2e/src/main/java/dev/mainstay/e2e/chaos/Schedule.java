package dev.mainstay.e2e.chaos;

import dev.mainstay.e2e.chaos.Fault.DeletedNode;
import dev.mainstay.e2e.chaos.Fault.Draining;
import dev.mainstay.e2e.chaos.Fault.Edit;
import dev.mainstay.e2e.chaos.Fault.Freeze;
import dev.mainstay.e2e.chaos.Fault.Kill;
import dev.mainstay.e2e.chaos.Fault.OneWayCut;
import dev.mainstay.e2e.chaos.Fault.PacketLoss;
import dev.mainstay.e2e.chaos.Fault.PowerLoss;
import dev.mainstay.e2e.chaos.Fault.Program;
import dev.mainstay.e2e.chaos.Fault.SwitchOutage;
import dev.mainstay.e2e.lab.PartialFault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rounds of faults of a seed. Pure. A round begins with a healthy cluster, which can return
 * from it without help: at most one machine loses its data, and every other fault ends.
 */
record Schedule(int seed) {
  static final List<String> NODES = List.of("cp-1", "cp-2", "cp-3");

  static final Edit RELAXED =
      new Edit("cpep/main", List.of("spec", "failover", "profile"), "\"Relaxed\"");

  /** Long enough for every node to demote itself. */
  static final List<Step> SWITCH_OUTAGE = Step.span(0, 25, new SwitchOutage());

  /** All faults of a round begin before this second, and end after it. */
  private static final int OVERLAP = 20;

  /** Above the 60 s of silence after which Mainstay may remove a member. */
  private static final int LONGEST = 90;

  /** Time with a quorum in which Mainstay could wrongly remove the member of a deleted Node. */
  private static final int REMOVAL = 90;

  private static final int MACHINE_FAULTS = 5;

  /** Mainstay's processes on this node are not stopped, because a restart would hide a leak. */
  String spared() {
    return NODES.get(Math.floorMod(seed, NODES.size()));
  }

  /** The fault of the round that checks during the fault. Any six seeds in a row have all. */
  PartialFault partialFault() {
    List<PartialFault> all = List.of(PartialFault.values());
    return all.get(Math.floorMod(seed, all.size()));
  }

  StandingCondition standingCondition() {
    List<StandingCondition> all = List.of(StandingCondition.values());
    return all.get(Math.floorMod(seed, all.size()));
  }

  /** {@code number} begins with 1. Any five rounds in a row have every kind of fault. */
  List<Step> round(int number) {
    var random = new SplittableRandom(((long) seed << 32) + number);
    List<String> exposed = new ArrayList<>(others(spared()));
    Collections.shuffle(exposed, random);
    String second = exposed.getLast();
    boolean deletes = number % 4 == 3;
    List<String> staying = deletes ? others(second) : NODES;

    List<Fault> faults = new ArrayList<>();
    faults.add(
        machineFaults(exposed.getFirst(), staying, random).get((seed + number) % MACHINE_FAULTS));
    for (String node : staying) {
      if (!node.equals(exposed.getFirst()) && random.nextBoolean()) {
        faults.add(pick(machineFaults(node, staying, random), random));
      }
    }
    List<Step> steps = new ArrayList<>();
    for (Fault fault : faults) {
      steps.addAll(
          Step.span(random.nextInt(1, OVERLAP), random.nextInt(OVERLAP + 1, LONGEST), fault));
    }

    // These need the API for their end, so they end when all machines work again.
    int calm = steps.stream().mapToInt(Step::second).max().orElseThrow() + 1;
    steps.addAll(
        Step.span(
            random.nextInt(1, OVERLAP / 2), calm, pick(edits(pick(staying, random)), random)));
    if (number % 2 == 0 || random.nextInt(4) == 0) {
      steps.addAll(
          Step.span(random.nextInt(1, OVERLAP / 2), calm, new Draining(pick(staying, random))));
    }
    if (deletes) {
      boolean alive = (seed + number / 4) % 2 == 0;
      steps.addAll(Step.span(0, calm + (alive ? REMOVAL : 1), new DeletedNode(second, alive)));
    }
    return steps.stream().sorted(Comparator.comparingInt(Step::second)).toList();
  }

  /** Each fault once, briefly and one after the other, so that a wrong command shows early. */
  List<Step> rehearsal() {
    String node = others(spared()).getFirst();
    List<Fault> faults = new ArrayList<>();
    faults.addAll(
        List.of(new OneWayCut(node, spared()), new PacketLoss(node, 30), new Freeze(node)));
    faults.addAll(edits(node));
    faults.add(new Draining(node));
    Stream.of(Program.values()).forEach(program -> faults.add(new Kill(node, program)));
    faults.addAll(List.of(new PowerLoss(node), new DeletedNode(node, false)));
    return IntStream.range(0, faults.size())
        .mapToObj(i -> Step.span(2 * i, 2 * i + 2, faults.get(i)))
        .flatMap(List::stream)
        .toList();
  }

  private List<Fault> machineFaults(String node, List<String> staying, RandomGenerator random) {
    boolean spare = node.equals(spared());
    List<Program> programs =
        Stream.of(Program.values()).filter(program -> !(spare && program.ofMainstay)).toList();
    var cut =
        new OneWayCut(node, pick(others(node).stream().filter(staying::contains).toList(), random));
    var loss = new PacketLoss(node, random.nextInt(5, 61));
    var kill = new Kill(node, pick(programs, random));
    return spare
        ? List.of(cut, loss, kill)
        : List.of(cut, new PowerLoss(node), loss, new Freeze(node), kill);
  }

  /** None of them is held back until a person agrees, as a change of the port would be. */
  private static List<Edit> edits(String node) {
    String endpoint = "cpep/main";
    String etcd = "etcdtopo/main";
    List<String> profile = List.of("spec", "failover", "profile");
    return List.of(
        new Edit(
            endpoint,
            List.of("metadata", "annotations", "mainstay.dev/switchover"),
            '"' + node + '"'),
        new Edit(endpoint, List.of("spec", "paused"), "true"),
        new Edit(endpoint, List.of("spec", "failover", "preempt"), "true"),
        RELAXED,
        new Edit(endpoint, List.of("spec", "healthCheck", "fall"), "3"),
        new Edit(etcd, List.of("spec", "paused"), "true"),
        new Edit(etcd, List.of("spec", "probe", "intervalSeconds"), "5"),
        new Edit("addresspool/" + ChaosCluster.POOL, profile, "\"Relaxed\""));
  }

  private static List<String> others(String node) {
    return NODES.stream().filter(other -> !other.equals(node)).toList();
  }

  private static <T> T pick(List<T> choices, RandomGenerator random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
