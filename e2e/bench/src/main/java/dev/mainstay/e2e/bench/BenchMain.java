package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.bench.Agenda.Current;
import dev.mainstay.e2e.bench.Agenda.Todo;
import dev.mainstay.e2e.bench.Agenda.Turn;
import dev.mainstay.e2e.bench.fault.Fault;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.AgentFigures;
import dev.mainstay.e2e.bench.result.BenchFiles;
import dev.mainstay.e2e.bench.result.BenchmarksPage;
import dev.mainstay.e2e.bench.result.FaultRun;
import dev.mainstay.e2e.bench.result.FaultTable;
import dev.mainstay.e2e.bench.result.Machine;
import dev.mainstay.e2e.bench.result.OperatorFigures;
import dev.mainstay.e2e.bench.result.RowKey;
import dev.mainstay.e2e.bench.result.Table;
import dev.mainstay.e2e.bench.result.Testbed;
import dev.mainstay.e2e.bench.system.Installation;
import dev.mainstay.e2e.bench.system.MainstayInstallation;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/** Measures the fault table in its own cluster and writes it to {@code e2e/target/bench}. */
public final class BenchMain {
  private static final String NAME = "bench";

  private final BenchOptions options;
  private final BenchFiles files;
  private final BenchmarksPage page;
  private final Machine machine = Machine.now();
  private final Map<MeasuredSystem, Current> current = new EnumMap<>(MeasuredSystem.class);
  private final long started = System.nanoTime();
  private final boolean clients;
  private final String file;
  private FaultTable table;

  BenchMain(BenchOptions options, Path checkout) {
    this.options = options;
    this.files = new BenchFiles(checkout.resolve("e2e/target/bench"));
    this.page = new BenchmarksPage(checkout);
    this.clients =
        !Set.of(Preset.QUICK, Preset.FAILOVER, Preset.PARTIAL_FAILURES).contains(options.preset());
    this.file = options.preset().file();
    this.table = files.table(file);
  }

  /** Exit code 0 when everything was measured, 1 if the lab failed, 2 for wrong options. */
  public static void main(String[] args) {
    BenchOptions options;
    try {
      options = BenchOptions.parse(Arrays.asList(args), System::getenv);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage() + "\n\n" + BenchOptions.USAGE);
      System.exit(2);
      return;
    }
    int code = 0;
    try {
      new BenchMain(options, Checkout.root()).run();
    } catch (LabException e) {
      System.err.println("\nThe bench FAILED: " + e.getMessage());
      System.err.println("What was measured is kept; the same call goes on from there.");
      code = 1;
    }
    System.exit(code);
  }

  void run() {
    if (options.render()) {
      publish();
      page.write();
      System.out.println("docs/benchmarks.md now has the tables of e2e/bench/results.");
    } else {
      measure();
    }
  }

  /** Copies the preset's results to the committed ones, unless a row lacks runs. */
  private void publish() {
    Preset preset = options.preset();
    List<Table> tables = preset.tables(table);
    files.writeTables(tables);
    if (preset != Preset.QUICK
        && preset.runs().entrySet().stream()
            .allMatch(
                wanted ->
                    table
                        .row(wanted.getKey())
                        .filter(row -> row.runs() >= wanted.getValue())
                        .isPresent())) {
      var results = new BenchFiles(page.checkout().resolve(BenchmarksPage.RESULTS));
      results.write(file, table);
      results.writeTables(tables.stream().filter(page::shows).toList());
    } else {
      System.out.printf(
          "%s has no complete comparison, so nothing is copied from it.%n", files.folder());
    }
  }

  private void measure() {
    Agenda agenda = Agenda.of(options.runs(), options.anew(), table, this::current);
    for (RowKey key : agenda.replaced()) {
      System.out.printf(
          "%s: the runs in %s are not continued (%s)%n",
          key.label(), file, options.anew() ? "--anew" : "another machine, image or configuration");
    }
    System.out.printf(
        "%d runs to take in %d rows, about %d min; load average %s%n",
        agenda.runs(), agenda.todo().size(), agenda.rest(table).toMinutes(), Machine.load());
    if (!agenda.replaced().isEmpty()) {
      files.keepPrevious(file);
      agenda.replaced().forEach(key -> table = table.without(key));
    }
    if (clients) {
      agenda.systems().forEach(system -> measureClients(system, agenda));
    } else if (!agenda.todo().isEmpty()) {
      KubeadmCluster cluster = start(agenda.systems());
      for (MeasuredSystem system : agenda.systems()) {
        if (!timeIsUp()) {
          measure(system, agenda, cluster);
        }
      }
    }
    files.writeTables(options.preset().tables(table));
    FaultTable wanted = table.only(options.runs().keySet());
    System.out.printf(
        "%n%s%nMethod: docs/benchmarks.md. Machine: %s; load average %s. Files: %s%n",
        file.equals(BenchFiles.FAILOVER)
            ? wanted.text()
            : Table.forConsole(options.preset().tables(wanted)),
        machine.text(),
        Machine.load(),
        files.folder());
  }

  private Current current(MeasuredSystem system) {
    return current.computeIfAbsent(
        system, s -> new Current(options.preset().configuration(s), Testbed.of(machine, s)));
  }

  private KubeadmCluster start(List<MeasuredSystem> systems) {
    var builder =
        KubeadmCluster.named(NAME)
            .families(systems.getFirst().families())
            .controlPlaneNodes(3)
            .workers(clients ? 1 : 0)
            .images(
                systems.stream().flatMap(system -> system.images().stream()).distinct().toList());
    return (options.keep() ? builder.keepRunning() : builder).start();
  }

  /** Measures one system alone, because two systems at a time would slow each other down. */
  private void measure(MeasuredSystem system, Agenda agenda, KubeadmCluster cluster) {
    System.out.println(system.label() + ": " + current(system).configuration());
    Installation installation = system.in(cluster);
    installation.install();
    if (installation instanceof MainstayInstallation mainstay && options.preset() == Preset.QUICK) {
      var footprint = new Footprint(mainstay.mainstay());
      AgentFigures agents = footprint.agents();
      files.write(agents);
      System.out.println(agents.text());
      List<Long> readyMillis = footprint.restartAndReadReady();
      measure(installation, agenda, system);
      OperatorFigures figures =
          OperatorFigures.of(
              footprint.rssKiB(),
              footprint.workingSetBytes(),
              footprint.workingSetBytesWithManyNodes(),
              readyMillis,
              Footprint.imageBytes());
      files.write(figures);
      System.out.println(figures.text());
    } else if (options.preset() == Preset.PARTIAL_FAILURES) {
      measurePartial(system, installation, agenda, cluster);
    } else {
      measure(installation, agenda, system);
    }
    installation.remove();
  }

  private void measure(Installation installation, Agenda agenda, MeasuredSystem system) {
    for (Todo todo : agenda.of(system)) {
      measure(todo, installation, agenda);
    }
  }

  private void measure(Todo todo, Installation installation, Agenda agenda) {
    RowKey key = todo.key();
    List<Fault> faults = installation.faults(key.scenario());
    var measurement = new Measurement(installation);
    for (int i = todo.have(); i < todo.wanted() && !timeIsUp(); i++) {
      // The runs alternate between the faults. So fewer restarts of the same container follow each
      // other, and the kubelet delays them less.
      Fault fault = faults.get(i % faults.size());
      FaultRun run =
          key.scenario().movesAddress()
              ? FaultRun.punctual(() -> printIfLate(key, measurement.take(key.scenario(), fault)))
              : measurement.take(key.scenario(), fault);
      add(new Turn(todo, i + 1), run, agenda);
    }
  }

  private void measurePartial(
      MeasuredSystem system, Installation installation, Agenda agenda, KubeadmCluster cluster) {
    for (Turn turn : agenda.roundRobin(system)) {
      Scenario scenario = turn.row().key().scenario();
      if (scenario.partial().isPresent() && !timeIsUp()) {
        add(turn, new PartialMeasurement(installation, cluster).take(scenario), agenda);
      }
    }
    // Last, because these runs change the installation.
    for (Turn turn : agenda.rowByRow(system)) {
      if (turn.row().key().scenario() == Scenario.SLOW_LEADER && !timeIsUp()) {
        add(turn, new SlowLeaderMeasurement(installation, cluster).take(), agenda);
      }
    }
  }

  /** Each system gets a new cluster, because it changes the worker and the API servers. */
  private void measureClients(MeasuredSystem system, Agenda agenda) {
    if (timeIsUp()) {
      return;
    }
    System.out.println(system.label() + ": " + current(system).configuration());
    KubeadmCluster cluster = start(List.of(system));
    boolean rolling = options.preset() == Preset.MAINTENANCE;
    boolean hostOnly = system.withIpv6() || options.preset() == Preset.PREFER_LOCAL;
    BiFunction<Scenario, Integer, FaultRun> lab =
        rolling
            ? MaintenanceLab.install(system, cluster)::take
            : ClientsLab.install(system, cluster, hostOnly)::take;
    for (Turn turn : rolling ? agenda.rowByRow(system) : agenda.roundRobin(system)) {
      if (!timeIsUp()) {
        add(turn, lab.apply(turn.row().key().scenario(), turn.number()), agenda);
      }
    }
  }

  private void add(Turn turn, FaultRun run, Agenda agenda) {
    RowKey key = turn.row().key();
    Current measured = current(key.system());
    table = table.with(key, measured.configuration(), measured.testbed(), run);
    files.write(file, table);
    System.out.printf(
        "%s run %d/%d: %s; %d min since the start, about %d min to go%n",
        key.label(),
        turn.number(),
        turn.row().wanted(),
        run.text(),
        elapsed().toMinutes(),
        agenda.rest(table).toMinutes());
  }

  /**
   * Prints a late attempt. Its repetition takes minutes, and without output the bench looks stuck.
   */
  private static FaultRun printIfLate(RowKey key, FaultRun attempt) {
    if (attempt.late()) {
      System.out.println(key.label() + " attempt: " + attempt.text());
    }
    return attempt;
  }

  private boolean timeIsUp() {
    return elapsed().compareTo(options.limit()) > 0;
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - started);
  }
}
