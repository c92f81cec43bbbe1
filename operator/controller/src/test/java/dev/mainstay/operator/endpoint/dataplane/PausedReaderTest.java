package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real HAProxy between a writer and a reader that pauses. Direct transfers are the control. */
@Tag("whole")
class PausedReaderTest extends FakeServersTestBase {
  /**
   * The smaller ones are pauses near the end: the writer closes meanwhile, and the last bytes wait
   * in one of the buffers on the way. The largest one blocks the writer.
   */
  private static final List<Integer> KIB = List.of(16, 256, 1024, 4096, 8192, 65_536);

  @ParameterizedTest(name = "{0}")
  @CsvSource({"apiservers, open, 200", "last-resort, dead, 503"})
  void everyByteArrives(String backend, String servers, String code) throws IOException {
    // Given
    copyProgram();
    List<String> transfers = new ArrayList<>();
    for (int port : List.of(PausedReaders.SERVER_PORT, 9440)) {
      for (int kib : KIB) {
        transfers.addAll(List.of(port + ":upload:" + kib, port + ":download:" + kib));
      }
    }

    // When: only the health checks go to the fake API servers
    String output =
        run(
            """
            sed -i 's/ 6443$/ %d/' /etc/mainstay/servers/servers
            sed -i '/servers.lua/s/"check /&port 6443 /; /server api /s/ check / /' \
              /etc/mainstay/lb/haproxy.cfg
            state() { code 9441 /backends; }
            kind=%s; servers $kind $kind $kind; load_balancer
            await %s
            env -u JDK_JAVA_OPTIONS /opt/java/bin/java -XX:TieredStopAtLevel=1 -cp /check %s %s
            """
                .formatted(
                    PausedReaders.SERVER_PORT,
                    servers,
                    code,
                    PausedReaders.class.getName(),
                    String.join(" ", transfers)));

    // Then
    assertThat(output).startsWith(code + "\n");
    assertThat(output.lines().skip(1))
        .as(backend)
        .containsExactlyElementsOf(transfers.stream().map(name -> name + " complete").toList());
  }

  private void copyProgram() throws IOException {
    String name = "PausedReaders.class";
    Path folder = directory.resolve(PausedReaders.class.getPackageName().replace('.', '/'));
    try (InputStream in = Objects.requireNonNull(PausedReaders.class.getResourceAsStream(name))) {
      Files.copy(in, Files.createDirectories(folder).resolve(name));
    }
  }
}
