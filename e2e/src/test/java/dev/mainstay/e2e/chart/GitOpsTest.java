package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * The files for Argo CD and Flux name the parts that {@code InstallationE2E} installs. This cannot
 * show that the two tools accept the files; {@code GitOpsE2E} shows it for Flux.
 */
class GitOpsTest {
  @Test
  void argoCdInstallsOnePartInEachWave() throws IOException {
    assertThat(objects("argo-cd/applications.yaml", "Application"))
        .extracting(
            part -> part.at("/metadata/annotations/argocd.argoproj.io~1sync-wave").asText(),
            part -> part.at("/spec/source/path").asText())
        .containsExactly(
            tuple("0", "crds/generated"),
            tuple("1", "helm/mainstay"),
            tuple("2", "gitops/control-plane"));
  }

  @Test
  void fluxHoldsBackOperatorAndResourcesOnlyForTheCrds() throws IOException {
    assertThat(objects("flux/mainstay.yaml", "Kustomization"))
        .allMatch(part -> part.at("/spec/wait").asBoolean())
        .extracting(
            part -> part.at("/metadata/name").asText(),
            part -> part.at("/spec/dependsOn/0/name").asText(),
            part -> part.at("/spec/path").asText())
        .containsExactly(
            tuple("mainstay-crds", "", "./crds/generated"),
            tuple("mainstay", "mainstay-crds", "./gitops/flux/operator"),
            tuple("control-plane", "mainstay-crds", "./gitops/control-plane"));
  }

  @Test
  void chartAcceptsValuesOfBothTools() throws IOException {
    // Given
    JsonNode flux = objects("flux/operator/release.yaml", "HelmRelease").getFirst();
    JsonNode argo = objects("argo-cd/applications.yaml", "Application").get(1);
    JsonNode values = flux.at("/spec/values");

    // When
    List<JsonNode> rendered = Chart.render(settings("", values));

    // Then
    assertThat(argo.at("/spec/source/helm/valuesObject")).isEqualTo(values);
    assertThat(Chart.ofKind(rendered, "CustomResourceDefinition")).isEmpty();
    assertThat(Chart.podOf(rendered).at("/containers/0/image").asText())
        .isEqualTo("registry.example.com/mainstay/mainstay:v1");
  }

  /** The values as arguments for {@code --set}. */
  private static Map<String, Object> settings(String prefix, JsonNode values) {
    Map<String, Object> all = new TreeMap<>();
    values.forEachEntry(
        (name, value) ->
            all.putAll(
                value.isObject()
                    ? settings(prefix + name + ".", value)
                    : Map.of(prefix + name, value.asText())));
    return all;
  }

  private static List<JsonNode> objects(String file, String kind) throws IOException {
    String text = Files.readString(Checkout.root().resolve("gitops").resolve(file));
    return Chart.ofKind(Chart.documents(text), kind);
  }
}
