package dev.mainstay.operator.etcd.monitor;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.quorum.Membership;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.quorum.TopologyView.StateChange;
import dev.mainstay.operator.etcd.recovery.Recovery;
import dev.mainstay.operator.protocol.runtime.AtomicFile;
import dev.mainstay.operator.status.RootCause;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the member lists of etcd and the changes of its state on disk. So a replica that restarts
 * while no API server answers knows which members to ask, which changes it has to write later, and
 * which recovery plan somebody is following.
 */
public final class StateFile {
  private static final Logger LOG = LoggerFactory.getLogger(StateFile.class);
  private static final TypeReference<Map<String, Kept>> CONTENT = new TypeReference<>() {};

  private final Path file;
  private final ObjectMapper json;
  private final Executor threads;
  private final Map<String, Kept> loaded;
  private final Map<String, Kept> latest = new TreeMap<>();

  /**
   * The members to ask, and the changes that may not be written to the resource yet.
   *
   * @param endpoints the endpoints of an external etcd at that time; empty for a stacked one
   */
  public record Kept(
      Membership membership, List<StateChange> history, List<URI> endpoints, Recovery recovery) {
    public Kept {
      endpoints = List.copyOf(endpoints);
    }
  }

  /** Reads the file of an earlier process. A damaged file counts as missing. */
  public StateFile(Path stateDir, ObjectMapper json, Executor threads) {
    this.file = stateDir.resolve("etcd.json");
    this.json = json;
    this.threads = threads;
    this.loaded = load();
  }

  private Map<String, Kept> load() {
    try {
      Map<String, Kept> all = new HashMap<>(json.readValue(file.toFile(), CONTENT));
      all.values().removeIf(k -> k == null || k.membership() == null || k.history() == null);
      return all;
    } catch (IOException e) {
      LOG.atDebug().addKeyValue("error", RootCause.of(e)).log("no saved etcd member list");
      return new HashMap<>();
    }
  }

  /**
   * Returns what an earlier process knew about the resource, once. A later prober of the same name
   * may watch another cluster. Empty if the knowledge came from an endpoint that is no longer used.
   */
  synchronized Optional<Kept> take(MonitorConfig watch) {
    return Optional.ofNullable(loaded.remove(watch.topology()))
        .filter(kept -> watch.asksAllOf(kept.endpoints()));
  }

  /** Called after every round on the prober's thread, so it must be quick. */
  synchronized void observed(EtcdObservation seen, MonitorConfig watch, Recovery recovery) {
    TopologyView view = seen.view();
    var now =
        new Kept(view.latest().membership(), view.history(), watch.targets().endpoints(), recovery);
    Kept before = latest.get(seen.topology());
    if (!now.membership().members().isEmpty() && (before == null || !same(before, now))) {
      latest.put(seen.topology(), now);
      // On another thread, because a slow disk must not delay the prober.
      threads.execute(this::save);
    }
  }

  /** Compares everything except term and index, which grow all the time. */
  private static boolean same(Kept a, Kept b) {
    return a.membership().clusterId() == b.membership().clusterId()
        && a.membership().members().equals(b.membership().members())
        && a.history().equals(b.history())
        && a.endpoints().equals(b.endpoints())
        && Objects.equals(a.recovery().plan(), b.recovery().plan())
        && Objects.equals(a.recovery().replacedAt(), b.recovery().replacedAt());
  }

  private void save() {
    synchronized (file) {
      try {
        new AtomicFile(file).writeDurably(json.writeValueAsBytes(content()));
      } catch (IOException e) {
        LOG.atWarn()
            .addKeyValue("error", RootCause.of(e))
            .log(
                "cannot save the etcd member list to disk; it is lost on a restart without an API"
                    + " server");
      }
    }
  }

  /**
   * Includes the entries of the old file that were not taken yet, because their probers may not
   * have finished a round.
   */
  private synchronized Map<String, Kept> content() {
    Map<String, Kept> all = new TreeMap<>(loaded);
    all.putAll(latest);
    return all;
  }
}
