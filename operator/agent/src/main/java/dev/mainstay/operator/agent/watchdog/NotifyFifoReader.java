package dev.mainstay.operator.agent.watchdog;

import dev.mainstay.operator.agent.node.AgentContext;
import dev.mainstay.operator.agent.node.VrrpState;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.BufferedReader;
import java.io.FileReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Reads keepalived's notify FIFO and keeps the state of each virtual IP in a file. */
public record NotifyFifoReader(AgentContext machine) {
  /** keepalived also reports events such as MASTER_RX_LOWER_PRI. */
  private static final Set<String> STATES = Set.of("MASTER", "BACKUP", "FAULT", "STOP");

  /**
   * Waits for keepalived, and reads until it closes the FIFO. It does that when it reloads, and the
   * kernel does it when keepalived dies.
   */
  public void readToEnd() throws IOException {
    Path fifo = machine.files().fifo();
    if (!Files.exists(fifo)) {
      machine.node().run("mkfifo", "-m", "600", fifo.toString());
    }
    if (Files.isRegularFile(fifo)) {
      throw new IOException(fifo + " is not a FIFO"); // it would end again and again
    }
    try (var lines = new BufferedReader(new FileReader(fifo.toFile(), StandardCharsets.US_ASCII))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        event(line);
      }
    }
  }

  /** A line like {@code INSTANCE "192.0.2.100" MASTER 254}. */
  void event(String line) {
    String[] words = line.split(" ", -1);
    if (words.length < 3 || !words[0].equals("INSTANCE") || !STATES.contains(words[2])) {
      return;
    }
    IpAddress.parse(words[1].replace("\"", "")).ifPresent(address -> remember(address, words));
  }

  private void remember(IpAddress address, String[] words) {
    VrrpState before = machine.files().state(address);
    if (before != null && before.name().equals(words[2])) {
      return;
    }
    try {
      machine.files().remember(address, new VrrpState(words[2], machine.time().now()));
    } catch (IOException e) {
      machine.log("%s is %s, and cannot be written: %s".formatted(address, words[2], e));
    }
    machine.log(
        "%s is now %s (priority %s)"
            .formatted(address, words[2], words.length > 3 ? words[3] : "unknown"));
  }
}
