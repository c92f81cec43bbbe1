package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests from which registry the images come, and which pull Secrets are used. */
class ChartImagesTest {
  @ParameterizedTest(name = "{0} from {1}: {2}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          REPOSITORY,                        REGISTRY,              IMAGE
          mainstay/mainstay,                 '',                    mainstay/mainstay:dev
          mainstay/mainstay,                 mirror.example.com,    mirror.example.com/mainstay/mainstay:dev
          registry.example.com/ha/operator,  mirror.example.com/k8s, mirror.example.com/k8s/ha/operator:dev
          localhost/operator,                mirror.example.com,    mirror.example.com/operator:dev
          registry:5000/operator,            mirror.example.com,    mirror.example.com/operator:dev
          """)
  void globalRegistryReplacesRegistryOfBothImages(
      String repository, String registry, String image) {
    // Given
    Map<String, Object> values =
        Map.of(
            "global.imageRegistry", registry,
            "operator.image.repository", repository,
            "dataplane.image.repository", repository);

    // When
    JsonNode pod = Chart.podOf(Chart.render(values));

    // Then
    assertThat(pod.at("/containers/0/image").asText()).isEqualTo(image);
    assertThat(pod.at("/initContainers/0/image").asText()).isEqualTo(image);
    assertThat(Chart.environment(pod.at("/containers/0")))
        .containsEntry("MAINSTAY_DATAPLANE_IMAGE", image);
  }

  @Test
  void globalRegistryAlsoHoldsKubeVip() {
    // When
    JsonNode pod =
        Chart.podOf(Chart.render(Map.of("global.imageRegistry", "mirror.example.com/k8s")));

    // Then
    assertThat(Chart.environment(pod.at("/containers/0")).get("MAINSTAY_KUBE_VIP_IMAGE"))
        .startsWith("mirror.example.com/k8s/kube-vip/kube-vip:");
  }

  /** A global entry may be a name or an object with a name, because charts use both forms. */
  @Test
  void globalPullSecretsAreAddedToOwnPullSecrets() {
    // Given
    Map<String, Object> values =
        Map.of(
            "global.imagePullSecrets[0]", "one",
            "global.imagePullSecrets[1].name", "two",
            "imagePullSecrets[0].name", "two",
            "imagePullSecrets[1].name", "three");

    // When
    JsonNode pod = Chart.podOf(Chart.render(values));

    // Then
    assertThat(pod.path("imagePullSecrets").toString())
        .isEqualTo("[{\"name\":\"one\"},{\"name\":\"two\"},{\"name\":\"three\"}]");
    assertThat(Chart.environment(pod.at("/containers/0")))
        .containsEntry("MAINSTAY_IMAGE_PULL_SECRETS", "one,two,three");
  }

  @Test
  void pullSecretsApplyToOperatorAndDataPlane() {
    // When
    JsonNode pod =
        Chart.podOf(
            Chart.render(
                Map.of("imagePullSecrets[0].name", "one", "imagePullSecrets[1].name", "two")));

    // Then
    assertThat(pod.path("imagePullSecrets").toString())
        .isEqualTo("[{\"name\":\"one\"},{\"name\":\"two\"}]");
    assertThat(Chart.environment(pod.at("/containers/0")))
        .containsEntry("MAINSTAY_IMAGE_PULL_SECRETS", "one,two");
    assertThat(Chart.podOf(Chart.render(Map.of())).toString())
        .doesNotContain("MAINSTAY_IMAGE_PULL_SECRETS");
  }

  @Test
  void digestWinsOverTag() {
    // Given
    String digest = "sha256:" + "0a".repeat(32);

    // When
    JsonNode pod = Chart.podOf(Chart.render(Map.of("operator.image.digest", digest)));

    // Then
    assertThat(pod.at("/containers/0/image").asText())
        .isEqualTo("mainstay.invalid/mainstay@" + digest);
  }

  @ParameterizedTest(name = "repository {0}, tag {1}, registry {2}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          REPOSITORY,    TAG, REGISTRY,  OPERATOR,        DATA_PLANE
          '',            '',  '',        own/op:a,        own/dp:b
          host:5000/one, v1,  '',        host:5000/one:v1, host:5000/one:v1
          one,           '',  '',        one:a,           one:b
          '',            v1,  '',        own/op:v1,       own/dp:v1
          host:5000/one, v1,  localhost, localhost/one:v1, localhost/one:v1
          """)
  void sharedValuesWinWhereTheyAreSet(
      String repository, String tag, String registry, String operator, String dataPlane) {
    // When
    JsonNode pod =
        Chart.podOf(
            Chart.render(
                Map.of(
                    "image.repository",
                    repository,
                    "image.tag",
                    tag,
                    "global.imageRegistry",
                    registry,
                    "operator.image.repository",
                    "own/op",
                    "operator.image.tag",
                    "a",
                    "dataplane.image.repository",
                    "own/dp",
                    "dataplane.image.tag",
                    "b",
                    "backup.enabled",
                    true)));

    // Then
    Map<String, String> environment = Chart.environment(pod.at("/containers/0"));
    assertThat(pod.at("/containers/0/image").asText()).isEqualTo(operator);
    assertThat(pod.findValuesAsText("image")).containsOnly(operator, dataPlane);
    assertThat(environment).containsEntry("MAINSTAY_DATAPLANE_IMAGE", dataPlane);
    assertThat(environment.get("MAINSTAY_BACKUP")).contains('"' + operator + '"');
    assertThat(environment.get("MAINSTAY_KUBE_VIP_IMAGE")).contains("/kube-vip:v1.");
  }

  @Test
  void digestWinsOverTheSharedTag() {
    // Given
    String digest = "sha256:" + "0a".repeat(32);

    // When
    JsonNode pod =
        Chart.podOf(
            Chart.render(
                Map.of(
                    "operator.image.digest",
                    digest,
                    "image.repository",
                    "one",
                    "image.tag",
                    "v1")));

    // Then
    assertThat(pod.findValuesAsText("image")).containsOnly("one@" + digest, "one:v1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"host:5000/mainstay:1", "https://host/mainstay", "host/", "host:5000"})
  void mistypedRepositoryIsRefusedWithARemedy(String repository) {
    assertThatThrownBy(() -> Chart.render(Map.of("image.repository", repository)))
        .hasMessageContainingAll(repository, "put the tag into image.tag");
  }
}
