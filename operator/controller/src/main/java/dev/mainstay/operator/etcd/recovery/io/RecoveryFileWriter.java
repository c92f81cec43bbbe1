package dev.mainstay.operator.etcd.recovery.io;

import dev.mainstay.operator.etcd.recovery.RecoveryFile;
import dev.mainstay.operator.protocol.runtime.AtomicFile;
import dev.mainstay.operator.status.RootCause;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Leaves the recovery file in the replica's volume. The sidecar copies it to the node. */
public final class RecoveryFileWriter {
  private static final Logger LOG = LoggerFactory.getLogger(RecoveryFileWriter.class);

  private final AtomicFile file;
  private final Executor threads;
  private volatile @Nullable RecoveryFile steps;
  private volatile String problem = "";

  public RecoveryFileWriter(Path stateDir, Executor threads) {
    this.file = new AtomicFile(stateDir.resolve("recovery.txt"));
    this.threads = threads;
  }

  /** Writes the file if it says something new. It does not wait for the disk. */
  public synchronized void offer(RecoveryFile next) {
    RecoveryFile before = steps;
    if (before == null || next.supersedes(before) || !problem.isEmpty()) {
      steps = next;
      threads.execute(this::save);
    }
  }

  /** Why the node has no current recovery file, or empty text. {@code sidecar}: its report. */
  public String problem(Path sidecar) {
    try {
      return problem.isEmpty() ? Files.readString(sidecar).strip() : problem;
    } catch (IOException e) {
      return ""; // the sidecar leaves a report only while it fails
    }
  }

  /** The text of {@link RecoveryFileProblems#PATH}. {@code sidecar}: its report. */
  public String problems(Path sidecar) {
    boolean missing = Files.exists(Path.of(sidecar + ".kubectl"));
    return (missing ? RecoveryFileProblems.NO_KUBECTL : "") + problem(sidecar) + "\n";
  }

  private void save() {
    synchronized (file) {
      try {
        file.writeDurably(Objects.requireNonNull(steps).text().getBytes(StandardCharsets.UTF_8));
        problem = "";
      } catch (IOException e) {
        if (problem.isEmpty()) {
          LOG.atWarn()
              .addKeyValue("error", RootCause.of(e))
              .log("recovery steps not written; the node keeps its older file");
        }
        problem =
            "the operator cannot write its volume state (%s). Check the kubelet's disk"
                .formatted(e.getMessage());
      }
    }
  }
}
