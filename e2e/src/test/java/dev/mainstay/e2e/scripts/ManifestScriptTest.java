package dev.mainstay.e2e.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.lab.ExecResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The input of {@code make manifest}, with a fake Helm. {@code ManifestE2E} applies real files. */
class ManifestScriptTest {
  private static final String START =
      """
      mkdir helm; cp -R "$CHECKOUT/helm/mainstay" helm/; fake helm 'echo "$@"'
      IMAGE=a.invalid/mainstay:1 VIRTUAL_IP=192.0.2.100 DIGEST=sha256:$(printf %064d 7)
      manifest() { bash operator/images/manifest.sh "$IMAGE" "$VIRTUAL_IP" "$VALUES" "$DIRECTORY"; }
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          IMAGE=                             | IMAGE is not set
          IMAGE=a.invalid:5000/mainstay      | has no tag
          IMAGE=https://a.invalid/mainstay:1 | is no name of an image
          IMAGE=a.invalid/mainstay:1,a=b     | is no name of an image
          VIRTUAL_IP=                        | VIRTUAL_IP is not set
          VIRTUAL_IP=192.0.2.100/24          | without prefix length
          VIRTUAL_IP=192.0.2.256             | is no IP address
          VIRTUAL_IP=2001:DB8::100           | in lower case
          VIRTUAL_IP=2001:db8:0:0:0:0:0:100  | shortened
          VIRTUAL_IP=127.0.0.1               | is a special address
          VALUES=missing.yaml                | VALUES "missing.yaml" is no file
          touch file; DIRECTORY=file         | DIRECTORY "file" cannot be written
          without helm                       | Install Helm
          fake helm false                    | Helm could not render the chart
          """)
  void badInputIsNamedAndNothingIsWritten(String input, String message) throws Exception {
    // When
    ExecResult result = FakeHost.run(folder, START + input + "; manifest");

    // Then
    assertThat(result.stderr()).contains(message);
    assertThat(result.exitCode()).isNotZero();
    assertThat(folder.resolve("my clone/dist")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          IMAGE=a.invalid:5000/b/c:1       | repository=a.invalid:5000/b/c --set-string image.tag=1
          IMAGE=a.invalid/mainstay@$DIGEST | 07,dataplane.image.digest=sha256:00
          VIRTUAL_IP=2001:db8::100         | - address: "2001:db8::100"
          touch my.yaml; VALUES=my.yaml    | image.tag=1 --values my.yaml
          """)
  void inputReachesTheFiles(String input, String text) throws Exception {
    // When
    ExecResult result = FakeHost.run(folder, START + input + "; manifest; cat dist/manifests/*");

    // Then
    assertThat(result.orThrow(input)).contains(text, "--kube-version 1.31.0 ");
  }

  @Test
  void releaseKeepsThePlaceholder() throws Exception {
    // When
    ExecResult result =
        FakeHost.run(
            folder,
            START
                + "bash operator/images/manifest.sh --release helm/mainstay dist/m; cat dist/m-*");

    // Then
    assertThat(result.orThrow("--release")).contains("kind: Namespace", "address: \"VIRTUAL_IP\"");
  }
}
