package dev.mainstay.operator.agent.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A program that stays open and reads one command per line. Starting a process for each command
 * would cost many times the CPU time.
 */
final class Interpreter implements AutoCloseable {
  /**
   * A new process begins after so many lines, about half an hour. {@code nft -i} remembers all of
   * them, and would need 32 MB more each day.
   */
  static final int LINES = 2000;

  private final List<String> command;
  private @Nullable Process process;
  private int lines;

  Interpreter(String... command) {
    this.command = List.of(command);
  }

  /** Carries out a line without waiting for its end. */
  synchronized void send(String line) throws IOException {
    if (++lines > LINES && process != null) {
      process.outputWriter(StandardCharsets.UTF_8).close(); // it carries out the rest and ends
      process = null;
    }
    Writer input = running().outputWriter(StandardCharsets.UTF_8);
    input.write(line + "\n");
    input.flush();
  }

  /**
   * Carries out a line and returns what the program printed to standard error.
   *
   * @param end no command of the program, so it answers with an error that repeats this line. That
   *     shows that everything before it was carried out
   */
  synchronized String errors(String line, String end) throws IOException {
    send(line + "\n" + end);
    BufferedReader errors = running().errorReader(StandardCharsets.UTF_8);
    List<String> read = new ArrayList<>();
    while (true) {
      String next = errors.readLine();
      if (next == null) {
        close();
        throw new IOException(command.getFirst() + " has ended: " + String.join("\n", read));
      }
      if (next.equals(end)) {
        var _ = errors.readLine(); // points at the wrong word
        // The last line says that the end is no command.
        return String.join("\n", read.subList(0, Math.max(0, read.size() - 1)));
      }
      read.add(next);
    }
  }

  private Process running() throws IOException {
    Process old = process;
    if (old != null && old.isAlive()) {
      return old;
    }
    Process started =
        new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    process = started;
    lines = 1;
    return started;
  }

  @Override
  public synchronized void close() {
    if (process != null) {
      process.destroyForcibly();
      process = null; // it may look alive for a moment
    }
  }
}
