package dev.mainstay.operator.endpoint.kubevip;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionsTest {
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "example.com/kube-vip:v1.2.1, ''",
    "example.com/kube-vip:v1.2.3, ''",
    "example.com/kube-vip:v2.0.0, ''",
    "example.com:5000/kube-vip:v1.0.4, issue 1590",
    "example.com/kube-vip:v1.2.2@sha256:0123, issue 1654",
    "example.com/kube-vip@sha256:0123, ''",
    "example.com/kube-vip:dev, ''"
  })
  void versionsWithKnownDefectsAreRefused(String image, String defect) {
    assertThat(Versions.defect(image).orElse("")).contains(defect);
    assertThat(Versions.defect(image).isEmpty()).isEqualTo(defect.isEmpty());
  }
}
