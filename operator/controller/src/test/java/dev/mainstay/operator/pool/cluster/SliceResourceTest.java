package dev.mainstay.operator.pool.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.pool.plan.ServicePods;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SliceResourceTest {
  @Test
  void keepsRealNodesAndFewInventedOnes() {
    var endpoints =
        IntStream.range(0, 1000)
            .mapToObj(i -> new ServicePods.Endpoint("node-" + i, null))
            .toList();
    var slice = new SliceResource(new SliceResource.Metadata("shop", "a", "1", null), endpoints);

    ServicePods pods = slice.on("node-999"::equals).pods();

    assertThat(pods.ready()).hasSize(9).contains("node-999");
    assertThat(pods.serving()).hasSize(9).contains("node-999");
  }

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
    var slice =
        Serialization.unmarshal("metadata: {}\nendpoints: " + endpoints, SliceResource.class);

    ServicePods pods = slice.pods();

    assertThat(pods.ready()).hasToString(ready);
    assertThat(pods.serving()).hasToString(serving);
  }
}
