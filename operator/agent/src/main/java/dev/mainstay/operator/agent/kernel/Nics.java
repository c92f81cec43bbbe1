package dev.mainstay.operator.agent.kernel;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;

/** Facts about network interfaces. They are read each time, because one may be made again. */
final class Nics {
  static final HexFormat MAC = HexFormat.ofDelimiter(":");
  private static final Path FOLDER = Path.of("/sys/class/net");

  private Nics() {}

  static int index(String nic) throws IOException {
    return Integer.parseInt(attribute(FOLDER.resolve(nic), "ifindex"));
  }

  /** Throws unless the interface has an Ethernet address. */
  static String mac(String nic) throws IOException {
    String mac = attribute(FOLDER.resolve(nic), "address");
    if (mac.length() != "00:00:00:00:00:00".length()) {
      throw new IOException(nic + " has no Ethernet address");
    }
    return mac;
  }

  static Set<String> hardwareAddresses() throws IOException {
    Set<String> own = new HashSet<>();
    try (var nics = Files.newDirectoryStream(FOLDER)) {
      for (Path nic : nics) {
        try {
          own.add(attribute(nic, "address"));
        } catch (IOException e) {
          // The interface was removed in the meantime, or the entry is none.
        }
      }
    }
    return own;
  }

  private static String attribute(Path nic, String name) throws IOException {
    return Files.readString(nic.resolve(name)).strip();
  }
}
