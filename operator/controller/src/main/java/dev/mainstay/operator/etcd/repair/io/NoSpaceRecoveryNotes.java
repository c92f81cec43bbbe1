package dev.mainstay.operator.etcd.repair.io;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecovery;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecoveryFacts.Replica;
import dev.mainstay.operator.protocol.runtime.AtomicFile;
import dev.mainstay.operator.status.RootCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last NOSPACE recovery of each resource. A full etcd stores nothing, so a replica keeps its
 * own in its volume, and reads those of the others from their pages. Thread-safe.
 *
 * <p>When the pod is replaced, the notes are lost, and with them the limit of one recovery an hour.
 */
public final class NoSpaceRecoveryNotes {
  /** Where a replica serves {@link #page}. */
  public static final String PATH = "/cures";

  private static final Logger LOG = LoggerFactory.getLogger(NoSpaceRecoveryNotes.class);

  private final Path file;
  private final ObjectMapper json;
  private final Function<String, Optional<String>> pages;
  private final Map<String, NoSpaceRecovery> cures = new ConcurrentHashMap<>();

  /** {@code cures}: by name of the resource. */
  public record Page(boolean stopped, Map<String, NoSpaceRecovery> cures) {
    public Page {
      cures = Map.copyOf(cures);
    }

    Replica of(String node, String topology) {
      return new Replica(node, stopped, cures.getOrDefault(topology, NoSpaceRecovery.NONE));
    }
  }

  /**
   * Reads the file of an earlier process. A damaged file counts as missing.
   *
   * @param pages reads {@link #PATH} at an address; empty if there is no answer
   */
  public NoSpaceRecoveryNotes(
      Path stateDir, ObjectMapper json, Function<String, Optional<String>> pages) {
    this.file = stateDir.resolve("cures.json");
    this.json = json;
    this.pages = pages;
    try {
      parse(Files.readString(file)).ifPresent(kept -> cures.putAll(kept.cures()));
    } catch (IOException e) {
      LOG.atDebug().addKeyValue("error", RootCause.of(e)).log("no saved NOSPACE recovery state");
    }
  }

  public Page page() {
    return new Page(Files.exists(file.resolveSibling("stop-cure")), cures);
  }

  Optional<Page> pageAt(String address) {
    return pages.apply(address).flatMap(this::parse);
  }

  NoSpaceRecovery own(String topology) {
    return cures.getOrDefault(topology, NoSpaceRecovery.NONE);
  }

  /** Returns when the cure is on the disk, or the disk has refused it. */
  synchronized void keep(String topology, NoSpaceRecovery cure) {
    if (cure.equals(cures.put(topology, cure))) {
      return;
    }
    try {
      new AtomicFile(file).writeDurably(json.writeValueAsBytes(page()));
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("error", RootCause.of(e))
          .log(
              "cannot save the NOSPACE recovery state to disk; a restart may repeat its last step");
    }
  }

  /** A newer replica may have more fields. */
  private Optional<Page> parse(String text) {
    try {
      return Optional.ofNullable(
          json.readerFor(Page.class)
              .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
              .readValue(text));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }
}
