package dev.mainstay.e2e.chart;

import static dev.mainstay.e2e.Checkout.read;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Manual;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All places that describe the production set-up agree with those that the lab runs. */
class ProductionFilesTest {
  @ParameterizedTest
  @ValueSource(strings = {"README.md", "helm/mainstay/README.md"})
  void pageHasTheCommandsOfProductionAndNoOtherSample(String page) {
    // Given
    List<String> commands =
        Stream.of("Install the chart", "Apply the sample")
            .flatMap(name -> Manual.block(name).text().lines().skip(1))
            .takeWhile(line -> !line.startsWith("kubectl wait"))
            .toList();

    // Then
    assertThat(read(page).lines()).containsSubsequence(commands);
    assertThat(read(page)).containsOnlyOnce("kubectl apply");
  }

  /** kubectl would create a hook like any other object, and replace a generated value. */
  @Test
  void chartSuitsPlainManifests() {
    // When
    List<JsonNode> objects = Chart.render(Map.of());

    // Then
    assertThat(objects)
        .isEqualTo(Chart.render(Map.of()))
        .noneMatch(object -> object.at("/metadata/annotations").has("helm.sh/hook"));
    assertThat(Chart.ofKind(objects, "Secret"))
        .isNotEmpty()
        .noneMatch(secret -> secret.has("data") || secret.has("stringData"));
  }

  @Test
  void readmeShowsTheResourcesOfTheSample() {
    // When
    String shown = read("README.md").replaceFirst("(?s).*## Install.*?```yaml\n(.*?)```.*", "$1");

    // Then
    assertThat(Chart.documents(shown.replace("172.30.0.100", "VIRTUAL_IP")))
        .isEqualTo(Chart.documents(Checkout.sample("mainstay.yaml")));
  }

  @Test
  void readmeBeginsWithTheSmallestSample() {
    // When
    String shown = read("README.md").replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");

    // Then
    assertThat(Chart.documents(shown)).isEqualTo(Chart.documents(Checkout.sample("endpoint.yaml")));
  }

  @Test
  void gitOpsHasTheResourcesOfTheSample() {
    // When
    String both =
        read("gitops/production/control-plane/endpoint.yaml")
            + "---\n"
            + read("gitops/production/control-plane/etcd.yaml");

    // Then
    assertThat(Chart.documents(both))
        .isEqualTo(Chart.documents(Checkout.sample("production.yaml")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"flux/mainstay.yaml", "flux/operator/release.yaml", "argo-cd/applications.yaml"})
  void gitOpsFilesDifferOnlyInPathsAndValues(String file) {
    // Given
    String values = "(?m)^.*(image: |values-production\\.yaml).*\n";

    // When
    String basic = read("gitops/" + file).replace("gitops/", "gitops/production/");

    // Then
    assertThat(Chart.documents(read("gitops/production/" + file).replaceAll(values, "")))
        .isEqualTo(Chart.documents(basic.replaceAll(values, "")));
  }

  @Test
  void argoCdGetsTheValuesOfFlux() {
    // When
    JsonNode argo =
        Chart.documents(read("gitops/production/argo-cd/applications.yaml"))
            .get(1)
            .at("/spec/source/helm");
    JsonNode flux = Chart.documents(read("gitops/production/flux/operator/release.yaml")).getLast();

    // Then
    assertThat(argo.path("valuesObject")).isNotEmpty().isEqualTo(flux.at("/spec/values"));
    assertThat(Chart.texts(argo.path("valueFiles"))).containsExactly("values-production.yaml");
  }
}
