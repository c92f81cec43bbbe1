package dev.mainstay.operator.protocol.runtime;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Notices that IPv6 was turned on after this process started. If no interface has an IPv6 address
 * when the JDK first uses the network, it never opens an IPv6 socket and lists no IPv6 address.
 * Only a new process does.
 */
public final class Ipv6Restart {
  private static final Duration PAUSE = Duration.ofSeconds(5);

  private final Path list;
  private final boolean startedWithout;

  /** {@code list}: the kernel's IPv6 addresses. Without that file, IPv6 needs a reboot. */
  Ipv6Restart(Path list) {
    this.list = list;
    startedWithout = addresses().filter(List::isEmpty).isPresent();
  }

  /**
   * Call this before anything uses the network.
   *
   * @param exit gets a line for the log, and ends the process. The kubelet then starts it again
   */
  public static void watch(Consumer<String> exit) {
    var restart = new Ipv6Restart(Path.of("/proc/net/if_inet6"));
    if (restart.startedWithout) {
      Thread.ofPlatform().daemon().name("ipv6").start(() -> restart.await(exit));
    }
  }

  /** Mainstay has no use for a loopback or link-local address, so these are no reason. */
  boolean isDue() {
    return startedWithout
        && addresses().orElse(List.of()).stream()
            .anyMatch(line -> !line.startsWith("0000") && !line.startsWith("fe80"));
  }

  private void await(Consumer<String> exit) {
    try {
      while (!isDue()) {
        Thread.sleep(PAUSE);
      }
      exit.accept("IPv6 was enabled after this process started: restarting to use it");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Each line begins with an address in hexadecimal digits. */
  private Optional<List<String>> addresses() {
    try {
      return Optional.of(Files.readAllLines(list, StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
