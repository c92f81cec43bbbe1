package dev.mainstay.operator.protocol.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.testing.Golden;
import dev.mainstay.operator.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The configurations of an endpoint's node and of a pool. */
public final class ConfigsFuzzer {

  private ConfigsFuzzer() {}

  public static void fuzzerInitialize() throws IOException {
    for (Path file : Golden.files("").filter(f -> f.toString().endsWith(".conf")).toList()) {
      Seeds.add(Files.readAllBytes(file));
    }
  }

  public static void fuzzerTestOneInput(byte[] input) {
    String text = new String(input, ISO_8859_1);
    List<IpAddress> vips =
        NodeConfig.read(text).vips().stream().map(NodeConfig.Vip::address).toList();
    var _ = SwitchoverText.giving(SwitchoverText.taking(text, vips), vips);
    try {
      var _ = PoolConfigWriter.write(PoolConfig.read(text), "n1");
    } catch (IllegalArgumentException e) {
      // The agent refuses the text, and keeps the last good one.
    }
  }
}
