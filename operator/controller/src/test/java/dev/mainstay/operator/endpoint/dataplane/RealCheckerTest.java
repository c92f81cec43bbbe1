package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Gives the golden files to the configuration checkers of keepalived and HAProxy. */
class RealCheckerTest extends ImageTestBase {
  private static final Path GOLDEN = Path.of("../golden");

  // keepalived refuses a missing interface. The goldens use eth0, which every container has.
  private static final String KEEPALIVED =
      """
      mkdir -p /run/mainstay
      cd /check; for f in *; do keepalived --config-test --use-file "$f" || { echo "$f: refused"; exit 1; }; done
      """;
  private static final String HAPROXY =
      DataPlaneImage.CA
          + """
      mkdir -p /run/mainstay
      cd /check; for f in *; do haproxy -c -f "$f" || { echo "$f: refused"; exit 1; }; done
      """;

  @Test
  void keepalivedAcceptsEveryGolden() throws IOException {
    gather("keepalived");
    gather("pool/keepalived");

    assertThat(DataPlaneImage.check(directory, KEEPALIVED))
        .satisfies(result -> assertThat(result.code()).as(result.output()).isZero());
  }

  @Test
  void haproxyAcceptsEveryGolden() throws IOException {
    gather("haproxy");

    assertThat(DataPlaneImage.check(directory, HAPROXY))
        .satisfies(result -> assertThat(result.code()).as(result.output()).isZero());
  }

  @Test
  void keepalivedRefusesBrokenFile() throws IOException {
    Path golden = GOLDEN.resolve("keepalived/three-nodes/cp-1.conf");
    Files.writeString(
        directory.resolve("broken"), Files.readString(golden).replace("nopreempt", "nopremption"));

    assertThat(DataPlaneImage.check(directory, KEEPALIVED).output())
        .contains("Unknown keyword 'nopremption'", "broken: refused");
  }

  @Test
  void haproxyRefusesBrokenFile() throws IOException {
    Path golden = GOLDEN.resolve("haproxy/three-nodes/haproxy.cfg");
    Files.writeString(
        directory.resolve("broken"), Files.readString(golden).replace("leastconn", "lastcall"));

    assertThat(DataPlaneImage.check(directory, HAPROXY).output())
        .contains("balance", "broken: refused");
  }

  /** Copies all golden files into one folder, because one container checks all of them. */
  private void gather(String kind) throws IOException {
    try (var files = Files.walk(GOLDEN.resolve(kind))) {
      for (Path file :
          files.filter(f -> Files.isRegularFile(f) && !f.endsWith("servers")).toList()) {
        String name = GOLDEN.relativize(file).toString().replace('/', '_');
        Files.copy(file, directory.resolve(name));
      }
    }
  }
}
