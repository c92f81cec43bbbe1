package dev.mainstay.operator.pool.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServicePodsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [{nodeName: a, conditions: {ready: true, serving: true}}]   | [a] | [a]
          [{nodeName: a, conditions: {ready: false, serving: true}}]  | []  | [a]
          [{nodeName: a, conditions: {ready: false, serving: false}}] | []  | []
          [{nodeName: a, conditions: {ready: false}}]                 | []  | []
          [{nodeName: a}, {nodeName: a, conditions: {}}]              | [a] | [a]
          [{conditions: {ready: true}}]                               | []  | []
          null                                                        | []  | []
          """)
  void readsTheNodesOfEndpoints(String endpoints, String ready, String serving) {
    var slice = Serialization.unmarshal("endpoints: " + endpoints, EndpointSlice.class);

    ServicePods pods = ServicePods.of(List.of(slice));

    assertThat(pods.ready()).hasToString(ready);
    assertThat(pods.serving()).hasToString(serving);
  }
}
