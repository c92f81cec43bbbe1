package dev.mainstay.operator.agent.watchdog;

import dev.mainstay.operator.agent.node.Machine;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.agent.node.VrrpState;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.BufferedReader;
import java.io.FileReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Set;

/** Reads keepalived's notify FIFO and keeps the state of each virtual IP in a file. */
public final class NotifyFifoReader {
  /** keepalived also reports events such as MASTER_RX_LOWER_PRI. */
  private static final Set<String> STATES = Set.of("MASTER", "BACKUP", "FAULT", "STOP");

  private final Machine machine;
  private final RunFolder files;

  public NotifyFifoReader(Machine machine) {
    this.machine = machine;
    this.files = machine.files();
  }

  /**
   * Waits for keepalived, and reads until it closes the FIFO. It does that when it reloads, and the
   * kernel does it when keepalived dies.
   */
  public void readToEnd() throws IOException {
    if (!Files.exists(files.fifo())) {
      machine.node().run("mkfifo", "-m", "600", files.fifo().toString());
    }
    if (Files.isRegularFile(files.fifo())) {
      throw new IOException(files.fifo() + " is not a FIFO"); // it would end again and again
    }
    try (var lines =
        new BufferedReader(new FileReader(files.fifo().toFile(), StandardCharsets.US_ASCII))) {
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
    VrrpState before = files.states().get(address);
    if (before != null && before.name().equals(words[2])) {
      return;
    }
    try {
      files.remember(address, new VrrpState(words[2], machine.time().now()));
    } catch (IOException e) {
      machine.log().accept("%s is %s, and cannot be written: %s".formatted(address, words[2], e));
    }
    machine
        .log()
        .accept(
            "%s is now %s (priority %s)"
                .formatted(address, words[2], words.length > 3 ? words[3] : "unknown"));
  }
}
