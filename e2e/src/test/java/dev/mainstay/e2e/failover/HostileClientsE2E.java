package dev.mainstay.e2e.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.lab.HostileClients;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.RealTime;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client opens a thousand useless connections to one port of the holder. */
@RequiresDocker
@Tag("whole")
class HostileClientsE2E {
  /**
   * Long enough for three liveness probes of the kubelet to fail, and for the five seconds after
   * which a node without a report counts as silent.
   */
  private static final Duration ATTACK = Duration.ofSeconds(30);

  /** Port 6443 leads to the API servers. With the short pause, two cores cannot run all three. */
  @ParameterizedTest
  @CsvSource({"9443, PT0.5S", "9444, PT0.5S", "9430, PT0.5S", "6443, PT2S"})
  void otherClientsAreNotAffected(int port, Duration pause) {
    List<String> effects = new ArrayList<>();

    // When
    OutageReport seen = attacked(port, pause, effects);

    // Then
    assertThat(effects).as(seen.summary()).isEmpty();
    assertThat(seen.failed()).as(seen.summary()).isZero();
  }

  @Test
  void closedRedirectPortIsNoSecondWayToTheApi() {
    try (Scene scene = Scene.lightlyProbed(OutageProbe.Builder::patient)) {
      // Given
      List<String> addresses = new ArrayList<>(List.of(scene.mainstay().virtualIp()));
      scene.cluster().controlPlaneNodes().forEach(node -> addresses.add(node.address()));
      assertThat(addresses).noneMatch(HostileClientsE2E::acceptsOnRedirectPort);

      try {
        // When
        scene.mainstay().change("{\"loadBalancer\":{\"closeRedirectPort\":false}}");

        // Then
        await(
            "port 9440 is open",
            () ->
                scene.mainstay().rolledOut()
                    && addresses.stream().allMatch(HostileClientsE2E::acceptsOnRedirectPort));
        scene.awaitServed("with an open redirect port");
      } finally {
        scene.mainstay().change("{\"loadBalancer\":{\"closeRedirectPort\":null}}");
      }
      await(
          "port 9440 is closed",
          () ->
              scene.mainstay().rolledOut()
                  && addresses.stream().noneMatch(HostileClientsE2E::acceptsOnRedirectPort));
      OutageReport seen = scene.whole("the redirect port was opened and closed");
      assertThat(seen.failed()).as(seen.summary()).isZero();
      scene.assertAddressStayed();
    }
  }

  private static void await(String what, BooleanSupplier reached) {
    Waiting.until(what, SharedCluster.LONG, Duration.ofSeconds(1), reached);
  }

  private static boolean acceptsOnRedirectPort(String address) {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, 9440), 2000);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns what the clients of the virtual IP noticed, and adds all other effects to the list. */
  private static OutageReport attacked(int port, Duration pause, List<String> effects) {
    try (Scene scene = Scene.lightlyProbed(OutageProbe.Builder::patient)) {
      awaitLivenessProbes(scene);
      String restarts = restarts(scene);
      String interruptions = interruptions(scene);
      long moves = Failovers.total(scene.mainstay().endpoint());
      // On the node's own address, the API's port would bypass HAProxy.
      String address =
          port == Mainstay.PORT ? scene.mainstay().virtualIp() : scene.holder().address();
      try (var _ = RealTime.haproxy(scene.cluster(), scene.holder());
          var _ = HostileClients.begin(address, port, 500, pause)) {
        for (int second = 0; second < ATTACK.toSeconds(); second++) {
          Waiting.sleep(Duration.ofSeconds(1));
          ControlPlaneEndpoint now = scene.mainstay().endpoint();
          if (!Conditions.status(now, "Available").equals("True")) {
            effects.add("the virtual IP is not Available");
          }
          Objects.requireNonNull(now.getStatus().nodes()).stream()
              .filter(node -> node.lastSeen() != null)
              .forEach(node -> effects.add(node.name() + " gives no status"));
        }
      }
      OutageReport seen = scene.whole("hostile clients of port " + port);
      expectSame(effects, "restarts", restarts, restarts(scene));
      expectSame(effects, "interruptions", interruptions, interruptions(scene));
      expectSame(effects, "moves", moves, Failovers.total(scene.mainstay().endpoint()));
      return seen;
    }
  }

  /** The kubelet does not probe an agent in its first minute. */
  private static void awaitLivenessProbes(Scene scene) {
    var pod = new Pods(scene.cluster(), "vip", scene.holder());
    String agent = "[?(@.name==\"agent\")]";
    Instant started =
        Instant.parse(
            pod.get("{.items[0].status.containerStatuses" + agent + ".state.running.startedAt}"));
    long delay =
        Long.parseLong(
            pod.get("{.items[0].spec.containers" + agent + ".livenessProbe.initialDelaySeconds}"));
    Waiting.sleep(Duration.between(Instant.now(), started.plusSeconds(delay)));
  }

  private static void expectSame(List<String> effects, String what, Object before, Object after) {
    if (!before.equals(after)) {
      effects.add("%s: %s, then %s".formatted(what, before, after));
    }
  }

  private static String restarts(Scene scene) {
    return Pods.all(
        scene.cluster(),
        "{range .items[*]}{.metadata.name}{range .status.containerStatuses[*]}"
            + " {.restartCount}{end}{\"\\n\"}{end}",
        "--sort-by=.metadata.name");
  }

  /** Returns the metrics of all replicas about outages of the address. */
  private static String interruptions(Scene scene) {
    List<String> all =
        scene.cluster().controlPlaneNodes().stream()
            .map((LabNode node) -> scene.mainstay().replicas().page(node, "/metrics"))
            .flatMap(String::lines)
            .filter(line -> line.startsWith("mainstay_endpoint_interruptions"))
            .toList();
    return String.join("\n", all);
  }
}
