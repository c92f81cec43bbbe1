package dev.mainstay.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeTest {
  /** kubeadm leaves the value of the label empty. k3s and RKE2 set it to "true". */
  @ParameterizedTest(name = "selector {0} and a node with {1}: {2}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          SELECTOR,                               NODE,                                       SELECTED
          '',                                     node-role.kubernetes.io/control-plane=,     true
          '',                                     node-role.kubernetes.io/control-plane=true, true
          '',                                     kubernetes.io/os=linux,                     false
          node-role.kubernetes.io/control-plane=, node-role.kubernetes.io/control-plane=,     true
          node-role.kubernetes.io/control-plane=, node-role.kubernetes.io/control-plane=true, false
          role=cp,                                role=cp zone=a,                             true
          role=cp zone=a,                         role=cp,                                    false
          """)
  void emptySelectorSelectsControlPlane(String selector, String node, boolean selected) {
    // Given
    var labelled = new Node("cp-1", map(node), List.of(), List.of(), List.of(), false, true, false);

    // When, Then
    assertThat(labelled.matches(map(selector))).isEqualTo(selected);
  }

  private static Map<String, String> map(String labels) {
    return Arrays.stream(labels.split(" ", -1))
        .filter(label -> !label.isEmpty())
        .map(label -> label.split("=", 2))
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
  }
}
