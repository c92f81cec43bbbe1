package dev.mainstay.operator.agent.pool;

import static dev.mainstay.operator.agent.pool.PoolNetwork.NAMES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.http.HttpConnection.Answer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who holds an address with the policy Local. At the start only the node a has a pod. */
class LocalPolicyTest {
  private PoolNetwork net;

  @BeforeEach
  void createNodes(@TempDir Path root) throws IOException {
    net = new PoolNetwork(root);
    net.use = PoolNode.use(31000);
    NAMES.forEach(name -> readyPods(name, 0));
    startPod("a");
    net.start();
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void terminatingPodKeepsTheAddressUntilAnotherIsReady(boolean portOpen) throws IOException {
    // Given
    net.portOpen = portOpen;

    // When
    readyPods("a", 0);
    net.run(10_000);

    // Then
    assertThat(net.history).containsExactly("a");
    assertThat(net.holders).containsExactly("a");

    // When
    startPod("b");
    net.run(3000);

    // Then
    assertThat(net.history).containsExactly("a", "b");
    assertThat(net.holders).containsExactly("b");
  }

  @Test
  void addressGoesWhenThePodNoLongerServes() throws IOException {
    // Given
    readyPods("a", 0);
    net.run(2000);

    // When
    net.serving.clear();
    net.run(1000);

    // Then
    assertThat(net.holders).isEmpty();
  }

  @Test
  void readyPodOnACordonedNodeComesBeforeATerminatingOne() throws IOException {
    // Given
    net.cordoned.add("b");
    startPod("b");
    net.run(3000);

    // When
    readyPods("a", 0);
    net.run(1000);

    // Then
    assertThat(net.history).containsExactly("a", "b");
    assertThat(net.holders).containsExactly("b");
  }

  @Test
  void unhealthyProxyGivesWayOnlyToANodeWithAPod() throws IOException {
    // When
    net.node("a").proxyAnswers.put(10256, new Answer(503, ""));
    net.run(10_000);

    // Then
    assertThat(net.history).containsExactly("a");
    assertThat(net.holders).containsExactly("a");

    // When
    startPod("c");
    net.run(7000);

    // Then
    assertThat(net.history).containsExactly("a", "c");
    assertThat(net.holders).containsExactly("c");
  }

  @Test
  void kubeProxyThatIsDownEverywhereMovesNothing() throws IOException {
    // Given
    startPod("b");
    net.run(3000);

    // When
    NAMES.forEach(name -> net.node(name).proxyAnswers.clear());
    net.run(130_000);

    // Then
    assertThat(net.history).containsExactly("a");
    assertThat(net.holders).containsExactly("a");
  }

  private void startPod(String name) {
    net.serving.add(name);
    readyPods(name, 1);
  }

  private void readyPods(String name, int count) {
    net.node(name)
        .proxyAnswers
        .put(31000, new Answer(count == 0 ? 503 : 200, "{\"localEndpoints\": " + count + "}"));
  }
}
