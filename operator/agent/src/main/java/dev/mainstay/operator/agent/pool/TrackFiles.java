package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The files that keep keepalived's instances passive: 0 is FAULT, and 1 enables one. keepalived
 * takes a file for 0 if it is missing, empty or cannot be read.
 */
final class TrackFiles {
  private static final String PREFIX = "released-";
  private static final String ENABLED = "1\n";
  private static final String PASSIVE = "0\n";

  private final PoolHost host;
  private final Set<IpAddress> enabled = new HashSet<>();

  /** Goes on from the files of an earlier agent. */
  TrackFiles(PoolHost host) throws IOException {
    this.host = host;
    for (IpAddress address : withFile()) {
      if (ENABLED.equals(RunFolder.read(file(address)))) {
        enabled.add(address);
      }
    }
  }

  private List<IpAddress> withFile() throws IOException {
    List<String> names = new ArrayList<>();
    try (var files = Files.newDirectoryStream(host.files().folder(), PREFIX + "*")) {
      files.forEach(file -> names.add(file.getFileName().toString().substring(PREFIX.length())));
    }
    return IpAddress.parseAll(names);
  }

  Set<IpAddress> enabled() {
    return Collections.unmodifiableSet(enabled);
  }

  /** Creates the file early, so that enabling it needs no room. */
  void create(IpAddress address) throws IOException {
    if (!enabled.contains(address)) {
      RunFolder.overwrite(file(address), PASSIVE);
    }
  }

  /** Deletes the files of other passive addresses. Those of a large range would fill the folder. */
  void keepOnly(List<IpAddress> addresses) throws IOException {
    for (IpAddress address : withFile()) {
      if (!addresses.contains(address) && !enabled.contains(address)) {
        host.files().forgetState(address);
        Files.deleteIfExists(file(address));
      }
    }
  }

  /** Enables the instances of these addresses, and makes all others passive. */
  void enableOnly(Set<IpAddress> addresses) {
    if (addresses.equals(enabled)) {
      return;
    }
    for (IpAddress address : List.copyOf(enabled)) {
      if (!addresses.contains(address) && write(address, PASSIVE)) {
        enabled.remove(address);
      }
    }
    for (IpAddress address : addresses) {
      if (!enabled.contains(address) && write(address, ENABLED)) {
        enabled.add(address);
      }
    }
  }

  private Path file(IpAddress address) {
    return host.files().folder().resolve(PREFIX + address);
  }

  private boolean write(IpAddress address, String value) {
    try {
      RunFolder.overwrite(file(address), value);
      return true;
    } catch (IOException e) {
      host.log("cannot write keepalived's track file for %s: %s".formatted(address, e));
      return false;
    }
  }
}
