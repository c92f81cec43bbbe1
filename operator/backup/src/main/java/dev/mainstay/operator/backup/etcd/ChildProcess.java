package dev.mainstay.operator.backup.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A program that runs without the pod's variables, and is killed at its time limit. Its input and
 * output go through pipes, so that they work on a full disk too.
 */
final class ChildProcess implements AutoCloseable {
  private static final Duration EXIT_WAIT = Duration.ofSeconds(10);

  /** Reads the standard output while the program writes it. */
  interface Parser<T> {
    T parse(InputStream output) throws IOException;
  }

  private final String title;
  private final Process process;
  private final Duration limit;
  private final ErrorOutput errors = new ErrorOutput();
  private final Thread errorReader;
  private volatile boolean timedOut;

  /**
   * Starts the program.
   *
   * @param title names the command in messages
   */
  ChildProcess(String title, List<String> command, Path folder, String input, Duration limit)
      throws IOException {
    var builder = new ProcessBuilder(command).directory(folder.toFile());
    // etcd's programs take flags from variables, and Kubernetes sets some for a Service named etcd.
    builder.environment().clear();
    // Go's threads spin while they look for work, and a backup is to leave the other cores alone.
    builder.environment().put("GOMAXPROCS", "1");
    // A client has a small heap, and would collect it hundreds of times. The others index all keys.
    boolean client = command.stream().anyMatch(word -> word.startsWith("--endpoints="));
    builder.environment().put("GOGC", client ? "600" : "150");
    this.title = title;
    this.limit = limit;
    process = builder.start();
    errorReader = Thread.ofPlatform().daemon().start(this::readErrors);
    Thread.ofPlatform().daemon().start(() -> write(input));
    Thread.ofPlatform().daemon().start(this::killAtLimit);
  }

  /** Waits for the end of the program, and returns its parsed output if it has succeeded. */
  <T> T result(Parser<T> parser) throws IOException {
    T result;
    try {
      result = parser.parse(process.getInputStream());
    } catch (JsonProcessingException e) {
      requireSuccess();
      // The parser's message may quote a value, which may be a secret.
      throw new ProgramException(title + " did not print valid JSON");
    }
    requireSuccess();
    return result;
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Explains why the program has ended. */
  ProgramException failure() {
    try {
      errorReader.join(EXIT_WAIT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (timedOut || process.isAlive()) {
      return new ProgramException(
          title + " did not finish within " + limit.toSeconds() + " s and was killed");
    }
    return new ProgramException(
        title + " exited with status " + process.exitValue() + ": " + errors.summary());
  }

  @Override
  public void close() {
    kill();
    ended(EXIT_WAIT);
  }

  private void requireSuccess() throws IOException {
    process.getInputStream().transferTo(OutputStream.nullOutputStream());
    if (!ended(limit.plus(EXIT_WAIT)) || process.exitValue() != 0) {
      throw failure();
    }
  }

  private void killAtLimit() {
    if (!ended(limit)) {
      timedOut = true;
      kill();
    }
  }

  private void kill() {
    if (process.isAlive()) {
      var descendants = process.descendants().toList();
      // Unlike the process itself, its handle leaves the pipes open for their readers.
      process.toHandle().destroyForcibly();
      descendants.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private boolean ended(Duration wait) {
    try {
      return process.waitFor(wait.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void write(String input) {
    try (var stream = process.getOutputStream()) {
      stream.write(input.getBytes(UTF_8));
    } catch (IOException _) {
      // The program has ended early, and its exit status says why.
    }
  }

  private void readErrors() {
    try (var reader = process.errorReader(UTF_8)) {
      for (var line = reader.readLine(); line != null; line = reader.readLine()) {
        errors.add(line);
      }
    } catch (IOException e) {
      errors.add("Error: " + e.getMessage());
    }
  }
}
