package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.DAEMON_SETS;
import static dev.mainstay.operator.runtime.OperatorLoop.ENDPOINTS;
import static dev.mainstay.operator.runtime.OperatorLoop.PODS;
import static dev.mainstay.operator.runtime.User.ADDRESS;
import static dev.mainstay.operator.runtime.User.NODES;
import static dev.mainstay.operator.runtime.User.SLICES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.token.TokenSecret;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Named;

/** Mistakes and faults while the address is served. Those of the Service depend on their order. */
final class LateMistakes {
  private static final String POD = "mainstay-main-lb-a-2";
  private static final String SERVICE_ON = "'kubernetesService': 'VirtualIP'";
  private static final String SERVICE_OFF = "'kubernetesService': null";

  private static final List<Mistake> ADDRESSES =
      List.of(
          Mistake.ofSpec(
              EndpointReason.CHANGE_WOULD_INTERRUPT,
              "'port': 8444",
              "served on port 8443, which its clients would lose. The data plane keeps"
                  + " running unchanged. Revert the field",
              "'port': 8443"),
          new Mistake(
              EndpointReason.CLUSTER_NEEDS_ADDRESS, "Put the address back", LateMistakes::typo),
          new Mistake(EndpointReason.NODE_USES_VIRTUAL_IP, "--node-ip", LateMistakes::nodeIp));

  private static final List<Mistake> NODES_AND_PODS =
      List.of(
          new Mistake(
              EndpointReason.CONFIGURATION_REFUSED, "free up space", LateMistakes::fullDisk),
          new Mistake(EndpointReason.POD_REFUSED, "Label namespace", LateMistakes::podSecurity),
          new Mistake(
              EndpointReason.POD_NOT_READY, "fix the spec or the node", LateMistakes::crash),
          new Mistake(EndpointReason.SWITCHOVER_FAILED, "uncordon cp-1", LateMistakes::cordon));

  private static final List<Mistake> SERVICE =
      List.of(
          new Mistake(EndpointReason.SERVICE_NOT_IPV4, "remove the field", LateMistakes::ipv6),
          new Mistake(EndpointReason.SERVICE_TAKEN, "Remove the field", LateMistakes::taken),
          new Mistake(
              EndpointReason.OPERATOR_NEEDS_SERVICE, "operator.apiServerPort=", LateMistakes::port),
          new Mistake(
              EndpointReason.API_SERVER_WRITES_SERVICE,
              "--endpoint-reconciler-type=none",
              LateMistakes::apiServerWrites),
          new Mistake(
              EndpointReason.SERVICE_WRITE_FORBIDDEN,
              "kubernetesService.enabled=true",
              user -> user.loop().refuse(Integer.MAX_VALUE, "GET", "endpoints", 403)::close));

  private static final List<Mistake> RIGHTS =
      List.of(
          new Mistake(
              EndpointReason.SECRET_WRITE_FORBIDDEN,
              "the verbs get and patch",
              LateMistakes::upgradeWithOldRole));

  /** Each group is followed in a cluster of its own. */
  static final List<Named<List<Mistake>>> GROUPS =
      List.of(
          named("the Service", SERVICE),
          named("addresses", ADDRESSES),
          named("rights", RIGHTS),
          named("nodes and pods", NODES_AND_PODS));

  private LateMistakes() {}

  private static Runnable typo(User user) {
    user.letKubeletUseTheAddress();
    user.chooseAddress("127.0.0.19");
    return () -> user.chooseAddress(ADDRESS);
  }

  private static Runnable nodeIp(User user) {
    nodeLists(user, ADDRESS);
    return () -> nodeLists(user, "cp-1");
  }

  private static void nodeLists(User user, String second) {
    user.patch(
        NODES,
        "cp-1",
        """
        {'status': {'addresses': [{'type': 'InternalIP', 'address': '127.0.0.1'},
                                  {'type': 'InternalIP', 'address': '%s'}]}}"""
            .formatted(second));
  }

  private static Runnable fullDisk(User user) {
    user.onNode("cp-2", r -> r.withObject("/config").put("refused", "it cannot be written"));
    return user::repairNodes;
  }

  private static Runnable podSecurity(User user) {
    var objects = user.loop().objects();
    JsonNode set = objects.get(DAEMON_SETS, "mainstay-main-lb-a").orElseThrow();
    user.put(
        "/api/v1/namespaces/mainstay-system/events",
        """
        {'apiVersion': 'v1', 'kind': 'Event', 'metadata': {'name': 'refused'},
         'involvedObject': {'uid': '%s'}, 'reason': 'FailedCreate', 'lastTimestamp': '%s',
         'message': 'Error creating: it is forbidden: violates PodSecurity'}"""
            .formatted(set.at("/metadata/uid").asText(), Instant.now()));
    String pod = objects.get(PODS, POD).orElseThrow().toString();
    objects.delete(PODS, POD);
    return () -> objects.put(PODS, pod);
  }

  /** A pod counts as overdue only after two minutes. */
  private static Runnable crash(User user) {
    podIsReady(user, "False");
    user.loop()
        .skip(Duration.ofMinutes(2), () -> user.assertCondition("Stalled", "True PodNotReady", ""));
    return () -> podIsReady(user, "True");
  }

  private static void podIsReady(User user, String status) {
    user.patch(
        PODS,
        POD,
        "{'status': {'conditions': [{'type': 'Ready', 'status': '%s'}]}}".formatted(status));
  }

  private static Runnable cordon(User user) {
    user.patch(NODES, "cp-1", "{'spec': {'unschedulable': true}}");
    Supplier<String> target = () -> user.endpoint().at("/status/switchover/run/to").asText();
    user.loop().eventually(() -> assertThat(target.get()).isNotEmpty());
    user.onNode(target.get(), report -> report.withObject("/vrrp/0").put("state", "FAULT"));
    return () -> {
      user.repairNodes();
      user.patch(NODES, "cp-1", "{'spec': {'unschedulable': false}}");
    };
  }

  private static Runnable ipv6(User user) {
    user.patch(SLICES, "kubernetes", "{'addressType': 'IPv6'}");
    user.edit(SERVICE_ON);
    return () -> user.edit(SERVICE_OFF);
  }

  private static Runnable taken(User user) {
    user.patch(SLICES, "kubernetes", "{'addressType': 'IPv4'}");
    user.patch(ENDPOINTS, "elder", "{'spec': {" + SERVICE_ON + "}}");
    user.edit(SERVICE_ON);
    return () -> {
      user.patch(ENDPOINTS, "elder", "{'spec': {" + SERVICE_OFF + "}}");
      user.skipQuietTime();
    };
  }

  /** The stand-in etcd has the wrong port, so no other program of the machine is asked. */
  private static Runnable port(User user) {
    JsonNode etcd = user.loop().objects().get(OperatorLoop.TOPOLOGIES, "main").orElseThrow();
    user.loop().restart(Map.of("MAINSTAY_API_PORT", etcd.at("/spec/stacked/clientPort").asText()));
    return () -> {
      user.loop().restart(Map.of());
      user.skipQuietTime();
    };
  }

  /** An API server writes again and again, and drops Mainstay's label each time. */
  private static Runnable apiServerWrites(User user) {
    user.loop()
        .eventually(
            () -> {
              sliceLeadsTo(user, "{'addresses': ['127.0.0.1']}");
              user.assertCondition("Stalled", "True APIServerWritesService", "");
            });
    return () -> {
      sliceLeadsTo(user, "");
      user.skipQuietTime();
    };
  }

  private static void sliceLeadsTo(User user, String endpoints) {
    JsonNode first = user.loop().versions(SLICES, "kubernetes").getFirst();
    user.patch(
        SLICES,
        "kubernetes",
        """
        {'metadata': {'labels': {'mainstay.dev/endpoint': null}, 'annotations': null},
         'endpoints': [%s], 'ports': %s}"""
            .formatted(endpoints, first.path("ports")));
  }

  /** The second restart spares the test the pause before the next attempt. */
  private static Runnable upgradeWithOldRole(User user) {
    OperatorLoop loop = user.loop();
    var before = loop.dataPlane();
    var role = loop.refuse(Integer.MAX_VALUE, "PATCH", "secrets", 403);
    loop.objects().delete(OperatorLoop.SECRETS, TokenSecret.DIGESTS);
    loop.restart(Map.of("MAINSTAY_DATAPLANE_IMAGE", "mainstay/dataplane:next"));
    return () -> {
      assertThat(loop.dataPlane()).isEqualTo(before);
      role.close();
      loop.restart(Map.of());
    };
  }
}
