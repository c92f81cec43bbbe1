package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the alert rules. The tests of the operator show that their metrics exist. */
class ChartAlertsTest {
  private static final Map<String, Object> ON = Map.of("alerts.enabled", true);

  @Test
  void alertsAreOffByDefault() {
    assertThat(Chart.ofKind(Chart.render(Map.of()), "PrometheusRule")).isEmpty();
  }

  @Test
  void firstAlertWarnsBeforeQuorumIsLost() {
    // When
    JsonNode first = rules(ON).getFirst();

    // Then
    assertThat(first.path("alert").asText()).isEqualTo("MainstayEtcdToleranceExhausted");
    assertThat(first.path("for").asText()).isEqualTo("1m");
    assertThat(first.at("/labels/severity").asText()).isEqualTo("warning");
  }

  @Test
  void everyAlertIsComplete() {
    // When
    List<JsonNode> rules =
        rules(Map.of("alerts.enabled", true, "alerts.runbookBaseUrl", "https://example.com/docs/"));

    // Then
    assertThat(rules).hasSizeGreaterThan(10).allSatisfy(ChartAlertsTest::isComplete);
    assertThat(rules.stream().map(r -> r.path("alert").asText())).doesNotHaveDuplicates();
  }

  /**
   * Degraded needs no alert, because it is not urgent. The alert for a lost quorum uses another
   * metric, which also works while the state is Unknown.
   */
  @ParameterizedTest
  @EnumSource(
      names = {"Healthy", "Degraded", "QuorumLost"},
      mode = EnumSource.Mode.EXCLUDE)
  void everyUrgentEtcdStateHasAlert(State state) {
    assertThat(rules(ON))
        .anyMatch(r -> r.path("expr").asText().contains("{state=\"" + state + "\"}) == 1"));
  }

  /** PagerDuty, Alertmanager's templates and Grafana show runbook_url as a link. */
  @Test
  void runbookLinksUseConfiguredBaseUrl() {
    // Given
    String docs = "https://git.example.com/ha/mainstay/docs";

    // When
    List<JsonNode> rules = rules(Map.of("alerts.enabled", true, "alerts.runbookBaseUrl", docs));

    // Then
    assertThat(rules)
        .allSatisfy(
            r ->
                assertThat(r.at("/annotations/runbook_url").asText())
                    .startsWith(docs + "/")
                    .contains(".md#"));
  }

  @Test
  void withoutBaseUrlThereAreNoLinks() {
    assertThat(rules(ON))
        .allSatisfy(r -> assertThat(r.path("annotations").has("runbook_url")).isFalse())
        .allSatisfy(r -> assertThat(r.at("/annotations/description").asText()).isNotBlank());
  }

  @Test
  void rulesCanHaveAdditionalLabels() {
    // When
    JsonNode rule =
        Chart.one(
            Chart.render(Map.of("alerts.enabled", true, "alerts.labels.release", "prometheus")),
            "PrometheusRule");

    // Then
    assertThat(rule.at("/metadata/labels/release").asText()).isEqualTo("prometheus");
    assertThat(rule.at("/metadata/labels").has("app.kubernetes.io/name")).isTrue();
    assertThat(rule.at("/metadata/namespace").asText()).isEqualTo("mainstay-system");
  }

  private static List<JsonNode> rules(Map<String, Object> values) {
    return Chart.one(Chart.render(values), "PrometheusRule")
        .at("/spec/groups")
        .valueStream()
        .flatMap(group -> group.path("rules").valueStream())
        .toList();
  }

  private static void isComplete(JsonNode rule) {
    JsonNode annotations = rule.path("annotations");
    assertThat(rule.path("alert").asText()).matches("Mainstay[A-Za-z]+");
    assertThat(rule.path("for").asText()).matches("[0-9]+[sm]");
    assertThat(rule.at("/labels/severity").asText()).isIn("warning", "critical");
    assertThat(annotations.path("summary").asText()).endsWith(".");
    assertThat(annotations.path("description").asText()).hasSizeGreaterThan(60).endsWith(".");
    assertThat(annotations.toString()).doesNotContain("{{ \\\"").doesNotContain("<no value>");
    String expression = rule.path("expr").asText();
    assertThat(expression.chars().filter(c -> c == '(').count())
        .isEqualTo(expression.chars().filter(c -> c == ')').count());
    String section = rule.path("alert").asText().toLowerCase(Locale.ROOT);
    assertThat(annotations.path("runbook_url").asText()).endsWith("/alerts.md#" + section);
    assertThat(headings(Path.of("../docs/alerts.md"))).contains(section);
  }

  /** Returns the headings of a page in the form that links use. */
  private static List<String> headings(Path page) {
    try {
      return Files.readAllLines(page).stream()
          .filter(line -> line.startsWith("#"))
          .map(line -> line.replaceAll("^#+ ", "").toLowerCase(Locale.ROOT))
          .map(line -> line.replaceAll("[^a-z0-9 -]", "").replace(' ', '-'))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
