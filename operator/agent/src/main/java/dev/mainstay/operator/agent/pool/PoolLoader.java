package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.config.ConfigRefusals;
import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.config.PoolConfigWriter;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.runtime.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Puts the operator's pool.conf in force, or keeps the last good one. */
final class PoolLoader {
  /** The cause of a refusal may pass, for example a missing interface. */
  private static final int RETRY_MILLIS = 10_000;

  private final PoolHost host;
  private final TrackFiles tracks;
  private final Path offered;
  private final Path accepted;

  private List<AssignedAddress> assignments = List.of();
  private Optional<PoolConfig> inForce = Optional.empty();
  private String hash = "";
  private String problem = "";
  private String tried = "";
  private long triedAt;

  /** Goes on from the text that an earlier agent has accepted. */
  PoolLoader(PoolHost host, TrackFiles tracks, Path offered) {
    this.host = host;
    this.tracks = tracks;
    this.offered = offered;
    this.accepted = host.files().folder().resolve(PoolConfig.KEY);
    take(RunFolder.read(accepted));
  }

  /** The same object until another text is in force. */
  List<AssignedAddress> assignments() {
    return assignments;
  }

  Optional<PoolConfig> config() {
    return inForce;
  }

  /** Of the text in force; empty text if there is none. */
  String hash() {
    return hash;
  }

  /** Why the newest text is not in force; empty text if it is. */
  String problem() {
    return problem;
  }

  /** A missing file changes nothing, because somebody may have deleted the ConfigMap. */
  void load() {
    take(RunFolder.read(offered));
  }

  private void take(@Nullable String text) {
    long now = host.time().millis();
    if (text == null
        || (text.equals(tried) && (problem.isEmpty() || now - triedAt < RETRY_MILLIS))) {
      return;
    }
    tried = text;
    triedAt = now;
    try {
      PoolConfig config = PoolConfig.read(text);
      requireOwnSlot(config);
      activate(config);
      save(text);
      assignments = AssignedAddress.of(config, host.name(), assignments, now);
      inForce = Optional.of(config);
      hash = ConfigHash.of(text);
      problem = "";
    } catch (IllegalArgumentException | IOException e) {
      problem =
          "the newest pool.conf is refused, and the last valid one remains in use: "
              + e.getMessage();
    }
  }

  private void requireOwnSlot(PoolConfig config) {
    if (!config.slot().equals(host.slot())) {
      throw new IllegalArgumentException("it is for another slot, so delete this pod");
    }
  }

  /** Without a seat the old keepalived.conf stays, until keepalived has handed over. */
  private void activate(PoolConfig config) throws IOException {
    String text = PoolConfigWriter.write(config, host.name());
    if (text.isEmpty() || text.equals(host.files().activeText())) {
      return;
    }
    for (Instance instance : config.instances()) {
      tracks.create(instance.address());
    }
    String proposed = host.files().propose(text).toString();
    HostSystem.Output test = host.node().run("keepalived", "--config-test", "--use-file", proposed);
    if (!test.ok()) {
      throw new IllegalArgumentException(ConfigRefusals.complaint(test.text()));
    }
    host.files().accept();
    tracks.keepOnly(config.instances().stream().map(Instance::address).toList());
  }

  private void save(String text) throws IOException {
    new AtomicFile(accepted).write(text.getBytes(StandardCharsets.ISO_8859_1));
  }
}
