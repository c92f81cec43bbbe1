package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings of the node's network that the data plane needs. */
class KernelSetupTest {
  private static final Path SCRIPT = Path.of("../images/dataplane/kernel-setup.sh");

  @TempDir private Path host;

  /** Otherwise the kernel removes the node's own address together with a virtual IP before it. */
  @Test
  void nodeKeepsItsOtherAddressesWhenOneIsRemoved() throws Exception {
    // Given
    Path setting = setting("conf/all/promote_secondaries", "0");

    // When
    int code = run();

    // Then
    assertThat(code).isZero();
    assertThat(setting).hasContent("1");
  }

  /** Without SYN cookies, the other HAProxy might never accept a connection again. */
  @ParameterizedTest(name = "tcp_syncookies {0}: tcp_migrate_req {1}")
  @CsvSource({"0, 0", "1, 1", "2, 1"})
  void connectionsAreHandedOverOnlyWithSynCookies(String cookies, String migrates)
      throws Exception {
    // Given
    var _ = setting("tcp_syncookies", cookies);
    Path setting = setting("tcp_migrate_req", "0");

    // When
    int code = run();

    // Then
    assertThat(code).isZero();
    assertThat(setting).hasContent(migrates);
  }

  private Path setting(String name, String value) throws IOException {
    Path setting = host.resolve("ipv4").resolve(name);
    Files.createDirectories(setting.getParent());
    return Files.writeString(setting, value + "\n");
  }

  private int run() throws IOException, InterruptedException {
    Path script = host.resolve("kernel-setup.sh");
    Files.writeString(script, Files.readString(SCRIPT).replace("/host/", host + "/"));
    return new ProcessBuilder("sh", script.toString()).start().waitFor();
  }
}
