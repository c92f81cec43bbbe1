package dev.mainstay.e2e.bench.result;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * The files with the measured figures. The next call of a bench program continues from them.
 *
 * @param folder is created if it does not exist
 */
public record BenchFiles(Path folder) {
  /** The table of new connections. */
  public static final String FAILOVER = "failover.json";

  /** The table of real clients. */
  public static final String CLIENTS = "clients.json";

  /** The table of the algorithm PreferLocal. */
  public static final String PREFER_LOCAL = "prefer-local.json";

  /** The table of nodes that half work. */
  public static final String PARTIAL_FAILURES = "partial-failures.json";

  /** The table of planned work. */
  public static final String MAINTENANCE = "maintenance.json";

  private static final String THROUGHPUT = "throughput.json";
  private static final String IDLE = "idle.json";
  private static final String SERVICES = "services.json";
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

  public void write(String name, FaultTable table) {
    write(folder.resolve(name), json(table.rows()));
  }

  public void write(OperatorFigures figures) {
    write(folder.resolve("operator.json"), json(figures));
  }

  public void write(AgentFigures figures) {
    write(folder.resolve("agent.json"), json(figures));
  }

  public void write(MemberKillTimes row) {
    write(folder.resolve("etcd.json"), json(List.of(row)));
  }

  public void write(Throughput throughput) {
    write(folder.resolve(THROUGHPUT), json(throughput));
  }

  public void write(IdleTable table) {
    write(folder.resolve(IDLE), json(table.rows()));
  }

  public void write(List<ServiceResult> results) {
    write(folder.resolve(SERVICES), json(results));
  }

  /** Returns what was measured of Services before. */
  public List<ServiceResult> services() {
    return read(SERVICES, new TypeReference<List<ServiceResult>>() {}).orElse(List.of());
  }

  /** Returns the fault table that was measured before, or an empty one. */
  public FaultTable table(String name) {
    Path file = folder.resolve(name);
    if (!Files.exists(file)) {
      return FaultTable.EMPTY;
    }
    try {
      return new FaultTable(
          JSON.readValue(Files.readString(file), new TypeReference<List<FaultTableRow>>() {}));
    } catch (IOException e) {
      throw new LabException(
          file + " is not a table of this version. Move it away, and everything is measured anew.",
          e);
    }
  }

  /** Copies the file with the fault table, because the next table replaces some of its rows. */
  public void keepPrevious(String name) {
    try {
      Files.copy(
          folder.resolve(name),
          folder.resolve(name.replace(".json", "-previous.json")),
          StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new LabException("cannot copy " + name + " in " + folder, e);
    }
  }

  /** Returns what was measured at rest before, or an empty table. */
  public IdleTable idle() {
    return read(IDLE, new TypeReference<List<IdleRow>>() {})
        .map(IdleTable::new)
        .orElse(IdleTable.EMPTY);
  }

  private <T> Optional<T> read(String name, TypeReference<T> type) {
    Path file = folder.resolve(name);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(JSON.readValue(Files.readString(file), type));
    } catch (IOException e) {
      throw new LabException(file + " is not of this version. Move it away.", e);
    }
  }

  /**
   * Writes the summaries that have more than titles. They can be copied to {@code
   * e2e/bench/results}.
   */
  public void writeTables(List<Table> tables) {
    tables.stream()
        .filter(table -> table.rows().size() > 1)
        .map(table -> table.withNotes("Mainstay " + Checkout.version() + "."))
        .forEach(table -> write(folder.resolve(table.name() + Table.SUFFIX), table.text()));
  }

  /** Writes the summaries, and returns them for the console. */
  public String report(List<Table> tables) {
    writeTables(tables);
    return "%n%s%nFiles: %s".formatted(Table.forConsole(tables), folder);
  }

  private static String json(Object content) {
    try {
      return JSON.writeValueAsString(content) + "\n";
    } catch (IOException e) {
      throw new LabException("cannot write " + content.getClass().getSimpleName(), e);
    }
  }

  /**
   * Writes the whole file or nothing. The file contains hours of runs, and the machine may stop at
   * any time.
   */
  private static void write(Path file, String content) {
    Path folder = file.toAbsolutePath().getParent();
    if (folder == null) {
      throw new LabException("no folder for " + file);
    }
    try {
      Files.createDirectories(folder);
      Path draft = Files.createTempFile(folder, "." + file.getFileName(), "");
      Files.writeString(draft, content);
      Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new LabException("cannot write " + file, e);
    }
  }
}
