package dev.mainstay.e2e.chaos;

import dev.mainstay.e2e.PartialFailures;
import dev.mainstay.e2e.chaos.Fault.DeletedNode;
import dev.mainstay.e2e.chaos.Fault.Edit;
import dev.mainstay.e2e.chaos.Fault.Kill;
import dev.mainstay.e2e.lab.Evidence;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.PartialFault;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Carries out rounds of faults, and runs the checks after each. The first failure ends it. */
final class ChaosRun {
  private static final Duration RECOVERY = Duration.ofMinutes(10);
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** In a row. Right after a fault, a status may still be the one from before it. */
  private static final int GOOD_STATES = 4;

  private final ChaosCluster lab;
  private final Consumer<String> progress;
  private final Injector injector;
  private final List<ProcessSample> samples = new ArrayList<>();

  ChaosRun(ChaosCluster lab, Consumer<String> progress) {
    this.lab = lab;
    this.progress = progress;
    this.injector = new Injector(lab);
    Evidence.add(
        "processes.txt",
        () -> samples.stream().map(sample -> sample + "\n").collect(Collectors.joining()));
  }

  /** Here each fault has to take effect. */
  void rehearse(Schedule schedule) {
    check();
    samples.clear(); // the first faults still load classes and fill caches
    progress.accept("rehearsal: each fault once");
    play(
        schedule.rehearsal(),
        fault -> Injector.insist(fault + " takes effect", () -> injector.begin(fault)));
    check();
  }

  /** Begins rounds until the time is over. */
  void run(Schedule schedule, Duration time) {
    Instant end = Instant.now().plus(time);
    playPartialFault(schedule);
    check();
    progress.accept("seed %d, switch outage".formatted(schedule.seed()));
    playUnder(schedule.standingCondition(), Schedule.SWITCH_OUTAGE);
    check();
    int rounds = 0;
    // The check for growth needs these rounds, also on a slow machine.
    while (rounds < Growth.FEWEST_SAMPLES - 1 || Instant.now().isBefore(end)) {
      rounds++;
      progress.accept(
          "seed %d, round %d, %d minutes left"
              .formatted(
                  schedule.seed(),
                  rounds,
                  Math.max(0, Duration.between(Instant.now(), end).toMinutes())));
      List<Step> steps = schedule.round(rounds);
      if (steps.getFirst().fault() instanceof DeletedNode) {
        play(steps, this::attempt); // a new machine cannot join through a firewall
      } else {
        playUnder(schedule.standingCondition(), steps);
      }
      check();
    }
    var growth = new Growth(samples);
    growth.check().orThrow();
    progress.accept(
        "seed %d PASSED %d rounds; processes checked for growth: %s"
            .formatted(schedule.seed(), rounds, growth.checked()));
  }

  /** The service must return while the condition lasts. The resources cannot, behind a firewall. */
  private void playUnder(StandingCondition condition, List<Step> steps) {
    progress.accept("  standing condition: " + condition);
    injector.establish(condition);
    play(steps, this::attempt);
    awaitRecovery(() -> lab.state().checkService(lab.demoted()));
    progress.accept("  clients are served, and no node is demoted; the condition ends");
    injector.lift(condition);
  }

  /** After a failure the fault stays, so that the evidence shows it. */
  private void playPartialFault(Schedule schedule) {
    var failures = new PartialFailures(lab.mainstay());
    PartialFault fault = schedule.partialFault();
    LabNode victim = failures.victim(fault);
    progress.accept(
        "seed %d, partial failure of %s: %s"
            .formatted(schedule.seed(), victim.name(), fault.text()));
    progress.accept("  " + failures.requestsDuring(fault, victim).orThrow());
    PartialFault.repair(lab.cluster(), victim);
  }

  /**
   * A slow step delays all later ones, so their order is always the same.
   *
   * @param uncertain begins the faults that an earlier one can prevent: an edit needs the API, and
   *     a kill needs the process
   */
  private void play(List<Step> steps, Consumer<Fault> uncertain) {
    int second = 0;
    for (Step step : steps) {
      Waiting.sleep(Duration.ofSeconds(step.second() - second));
      second = step.second();
      progress.accept("  " + step.text());
      if (!step.begins()) {
        injector.end(step.fault());
      } else if (step.fault() instanceof Edit || step.fault() instanceof Kill) {
        uncertain.accept(step.fault());
      } else {
        injector.begin(step.fault());
      }
    }
  }

  private void attempt(Fault fault) {
    try {
      injector.begin(fault);
    } catch (LabException e) {
      progress.accept("    not possible now: " + String.valueOf(e.getMessage()).replace('\n', ' '));
    }
  }

  private void check() {
    awaitRecovery(() -> lab.state().check());
    Set<String> acknowledged = lab.ledger().acknowledged();
    for (LabNode node : lab.cluster().controlPlaneNodes()) {
      Losses.writes(acknowledged, node.name(), lab.ledger().storedOn(node)).orThrow();
    }
    lab.fullHeaps().orThrow();
    List<ProcessSample> processes = lab.processes();
    samples.addAll(processes);
    progress.accept(
        "  healthy; all %d acknowledged writes are stored; %d processes sampled"
            .formatted(acknowledged.size(), processes.size()));
  }

  private void awaitRecovery(Supplier<Findings> check) {
    Instant end = Instant.now().plus(RECOVERY);
    Set<String> shown = new HashSet<>();
    int good = 0;
    while (good < GOOD_STATES) {
      Waiting.sleep(PAUSE);
      injector.checkMembers();
      Findings found = check.get();
      good = found.lines().isEmpty() ? good + 1 : 0;
      found.lines().stream()
          .filter(shown::add)
          .forEach(line -> progress.accept("  waiting: " + line));
      if (Instant.now().isAfter(end)) {
        found.orThrow();
      }
    }
  }
}
