package dev.mainstay.operator.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterKeysTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- --encryption-provider-config=/etc/kubernetes/enc/a.yaml",
        "- \"--encryption-provider-config=/etc/kubernetes/enc/a.yaml\" # since May",
        "- --encryption-provider-config\n- /etc/kubernetes/enc/a.yaml",
        "- '--encryption-provider-config'\r\n- '/etc/kubernetes/enc/a.yaml'\r",
        "args: [\"--encryption-provider-config\", \"/etc/kubernetes/enc/a.yaml\"]",
        "- --encryption-provider-config=/old\n"
            + "- --encryption-provider-config=/etc/kubernetes/enc/a.yaml\n"
            + "- --encryption-provider-config-automatic-reload=true"
      })
  void findsTheEncryptionConfig(String arguments) throws IOException {
    // Given
    var node = new NodeFixture(folder);
    node.apiServerHas(arguments);

    // When, Then
    assertThat(ClusterKeys.encryptionConfig(node.kubernetes))
        .contains(node.kubernetes.resolve("enc/a.yaml"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "- --encryption-provider-config=",
        "# - --encryption-provider-config=/etc/kubernetes/a.yaml",
        "- --encryption-provider-config=/etc/kubernetes-old/a.yaml",
        "- --encryption-provider-config=/etc/kubernetes/../a.yaml",
        "- --encryption-provider-config=a.yaml"
      })
  void isEmptyWithoutAFileBelowTheFolder(String arguments) throws IOException {
    // Given
    var node = new NodeFixture(folder);
    node.apiServerHas(arguments);

    // When, Then
    assertThat(ClusterKeys.encryptionConfig(node.kubernetes)).isEmpty();
  }

  @Test
  void isEmptyWithoutAManifest() {
    assertThat(ClusterKeys.encryptionConfig(folder)).isEmpty();
  }
}
