package dev.mainstay.e2e.lab;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Records when the probe's machine starts to send the packets for one address to another node. It
 * reads the ARP table of its own kernel every 5 ms. IPv6 has no such file, so there it reads the
 * changes from {@code ip monitor}. At this moment the open connections to the old node break, and
 * not when a node gets or loses the address.
 */
public final class NeighbourWatch implements AutoCloseable {
  /** How late a move may be recorded if the machine is not overloaded. */
  static final Duration LATE = Duration.ofMillis(20);

  private static final Path TABLE = Path.of("/proc/net/arp");
  private static final Duration PACE = Duration.ofMillis(5);
  private static final String UNKNOWN = "00:00:00:00:00:00";
  private static final int HARDWARE_ADDRESS = 3;

  private static final Pattern NEIGHBOUR = Pattern.compile("(\\S+) dev \\S+ lladdr (\\S+).*");

  private final String address;
  private final List<Instant> moves = new ArrayList<>();
  private final AtomicBoolean stopped = new AtomicBoolean();
  private final Thread thread;
  private final @Nullable Process monitor;
  private @Nullable String known;

  private NeighbourWatch(String address) {
    this.address = address;
    Process started = Family.of(address) == Family.IPV6 ? startMonitor() : null;
    this.monitor = started;
    this.thread =
        Thread.ofPlatform()
            .daemon()
            .name("neighbour-watch")
            .unstarted(started == null ? this::watch : () -> follow(started));
  }

  private static Process startMonitor() {
    try {
      return new ProcessBuilder("sh", "-c", "ip -6 neighbour show && exec ip -6 monitor neigh")
          .redirectError(ProcessBuilder.Redirect.INHERIT)
          .start();
    } catch (IOException e) {
      throw new LabException("cannot run ip monitor", e);
    }
  }

  public static NeighbourWatch start(String address) {
    var watch = new NeighbourWatch(address);
    watch.thread.start();
    return watch;
  }

  /** Ends the watch and returns the times at which the node changed, in ascending order. */
  public List<Instant> stop() {
    close();
    synchronized (moves) {
      return List.copyOf(moves);
    }
  }

  private void watch() {
    while (!stopped.get()) {
      try {
        hardwareAddress(Files.readString(TABLE), address).ifPresent(this::seen);
      } catch (IOException e) {
        throw new LabException("cannot read " + TABLE + ": " + e.getMessage());
      }
      Waiting.sleep(PACE);
    }
  }

  private void follow(Process process) {
    try (BufferedReader lines = process.inputReader()) {
      for (String line; (line = lines.readLine()) != null; ) {
        announced(line, address).ifPresent(this::seen);
      }
    } catch (IOException e) {
      if (!stopped.get()) {
        throw new LabException("cannot read from ip monitor", e);
      }
    }
  }

  /** Returns the hardware address that a line of {@code ip neighbour} gives this IPv6 address. */
  static Optional<String> announced(String line, String address) {
    Matcher entry = NEIGHBOUR.matcher(line);
    return entry.matches() && entry.group(1).equals(address)
        ? Optional.of(entry.group(2))
        : Optional.empty();
  }

  private void seen(String now) {
    if (known != null && !known.equals(now)) {
      synchronized (moves) {
        moves.add(Instant.now());
      }
    }
    known = now;
  }

  /** Returns the hardware address for an IP address; empty if the table does not contain it. */
  static Optional<String> hardwareAddress(String table, String address) {
    return table
        .lines()
        .map(line -> line.split(" +", -1))
        .filter(fields -> fields.length > HARDWARE_ADDRESS && fields[0].equals(address))
        .map(fields -> fields[HARDWARE_ADDRESS])
        .filter(mac -> !mac.equals(UNKNOWN))
        .findFirst();
  }

  @Override
  public void close() {
    stopped.set(true);
    if (monitor != null) {
      monitor.destroy();
    }
  }
}
