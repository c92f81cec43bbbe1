package dev.mainstay.operator.endpoint.dataplane;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** A test whose script has the functions of {@code servers.sh}. */
abstract class FakeServersTestBase extends ImageTestBase {
  /** Runs on the host, because the image has no openssl. */
  static final String CERTIFICATES =
      """
      for name in cluster other; do
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \
          -subj /CN=kubernetes.default.svc -keyout $name.crt.key -out $name.crt
      done
      """;

  String run(String script, String... options) throws IOException {
    return runWith("routed", script, options);
  }

  /** The same with the haproxy.cfg of another golden case. */
  String runWith(String name, String script, String... options) throws IOException {
    for (String file :
        List.of(
            "src/test/resources/health-check/servers.sh",
            "../images/dataplane/lb-entrypoint.sh",
            "../images/dataplane/lb-overflow.lua",
            "../images/dataplane/lb-token.lua")) {
      Path source = Path.of(file);
      Files.copy(
          source, directory.resolve(source.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
    }
    DataPlaneImage.onHost(directory, "sh", "-ec", CERTIFICATES);
    String golden = Files.readString(Path.of("../golden/haproxy", name, "haproxy.cfg"));
    // Shorter pauses between the checks only save time.
    Files.writeString(
        directory.resolve("haproxy.cfg"), golden.replaceAll(" inter \\w+", " inter 500ms"));
    return DataPlaneImage.check(directory, "source /check/servers.sh\n" + script, options).output();
  }
}
