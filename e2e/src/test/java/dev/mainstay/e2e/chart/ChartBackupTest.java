package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChartBackupTest {
  @Test
  void backupsAreOnUnlessTurnedOff() {
    assertThat(environment(Map.of())).containsKey("MAINSTAY_BACKUP");
    assertThat(environment(Map.of("backup.enabled", false))).doesNotContainKey("MAINSTAY_BACKUP");
  }

  @Test
  void operatorLearnsWhatIsAllowed() throws IOException {
    // When
    String text =
        environment(
                Map.of(
                    "backup.enabled",
                    true,
                    "backup.secrets[0]",
                    "bucket",
                    "backup.keys",
                    false,
                    "etcd.certificates.key",
                    "node-$(NODE_NAME)-key.pem"))
            .get("MAINSTAY_BACKUP");

    // Then
    JsonNode settings = Chart.YAML.readTree(text);
    assertThat(settings.path("hostPath").asText()).isEqualTo("/var/lib/mainstay/etcd");
    assertThat(Chart.texts(settings.path("secrets"))).containsExactly("bucket");
    assertThat(settings.path("keys").asBoolean(true)).isFalse();
    assertThat(settings.at("/certificates/key").asText()).isEqualTo("node-$$(NODE_NAME)-key.pem");
  }

  private static Map<String, String> environment(Map<String, Object> values) {
    return Chart.environment(Chart.podOf(Chart.render(values)).at("/containers/0"));
  }
}
