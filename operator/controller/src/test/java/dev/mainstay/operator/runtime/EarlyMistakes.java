package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.CONFIG_MAPS;
import static dev.mainstay.operator.runtime.OperatorLoop.ENDPOINTS;
import static dev.mainstay.operator.runtime.User.ADDRESS;
import static dev.mainstay.operator.runtime.User.NODES;
import static org.junit.jupiter.api.Named.named;

import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.status.EndpointReason;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Named;

/** Mistakes that show before the first roll-out. All addresses are on loopback. */
final class EarlyMistakes {
  private static final String FREE = vip(ADDRESS, "");

  private static final List<Mistake> ADDRESSES =
      List.of(
          address(EndpointReason.ADDRESS_BELONGS_TO_NODE, "127.0.0.2", "Choose a free address"),
          address(EndpointReason.ADDRESS_IN_POD_RANGE, "127.1.0.7", "Choose a free address"),
          address(EndpointReason.ADDRESS_IN_SERVICE_RANGE, "127.2.0.7", "Choose a free address"),
          address(EndpointReason.ADDRESS_TAKEN, "127.0.0.10", "Choose another address"),
          new Mistake(EndpointReason.ADDRESS_IN_USE, "mainstay.dev/adopt=", EarlyMistakes::kubeVip),
          inSmallSubnet(EndpointReason.ADDRESS_NOT_USABLE, "127.0.0.255", "Choose a free address"),
          inSmallSubnet(EndpointReason.NO_INTERFACE_FOR_ADDRESS, "127.3.0.9", "Choose an address"),
          Mistake.ofSpec(
              EndpointReason.INTERFACE_MISSING,
              vip(ADDRESS, ", 'interface': 'ens192'"),
              "(it has eth0). Correct it",
              vip(ADDRESS, ", 'interface': 'eth0'")),
          Mistake.ofSpec(
              EndpointReason.PREFERRED_NODE_MISSING,
              vip("127.0.0.11", ", 'preferredNode': 'cp-9'"),
              "leave it out",
              FREE));

  private static final List<Mistake> OTHERS =
      List.of(
          Mistake.ofSpec(
              EndpointReason.PORT_TAKEN, "'port': 7443", "Choose another port", "'port': 8443"),
          Mistake.ofSpec(
              EndpointReason.NO_NODES_SELECTED,
              "'nodeSelector': {'matchLabels': {'role': 'master'}}",
              "correct the selector",
              "'nodeSelector': null"),
          Mistake.ofSpec(
              EndpointReason.MALFORMED_FIELD,
              "'healthCheck': {'path': 'readyz'}",
              "Correct it",
              "'healthCheck': {'path': '/readyz'}"),
          Mistake.ofSpec(
              EndpointReason.IMAGE_NOT_ALLOWED,
              "'haproxyKeepalived': {'images': {'haproxy': 'haproxy:3'}}",
              "(mainstay/dataplane). Choose a tag",
              "'haproxyKeepalived': {'images': {'haproxy': 'mainstay/dataplane:dev'}}"),
          Mistake.ofSpec(
              EndpointReason.NOT_SUPPORTED_BY_PROVIDER,
              "'provider': 'KubeVip', 'failover': {'preempt': true}",
              "Set it to false",
              "'failover': {'preempt': false}"),
          new Mistake(
              EndpointReason.PORT_IN_USE_ON_NODE, "for example 8444", EarlyMistakes::portInUse),
          new Mistake(EndpointReason.TOO_MANY_NODES, "Correct the labels", EarlyMistakes::workers),
          new Mistake(EndpointReason.NODES_SHARE_ADDRESS, "delete the Node", EarlyMistakes::twin),
          new Mistake(
              EndpointReason.TOO_MANY_ENDPOINTS, "delete ds,cm -l", EarlyMistakes::leftovers));

  /** Each group is followed in a cluster of its own. */
  static final List<Named<List<Mistake>>> GROUPS =
      List.of(named("addresses", ADDRESSES), named("other fields and nodes", OTHERS));

  /** Not in a group, because a paused resource does not stall for it. */
  static final Mistake ONLY_IPV6 =
      new Mistake(EndpointReason.SERVICE_NOT_IPV6, "remove the field", EarlyMistakes::onlyIpv6);

  private EarlyMistakes() {}

  /** Makes an older resource, and ranges of pods and Services. Call it before the start. */
  static void prepare(User user) {
    user.patch(NODES, "cp-1", "{'spec': {'podCIDRs': ['127.1.0.0/24']}}");
    user.patch(
        "/apis/networking.k8s.io/v1/servicecidrs",
        "kubernetes",
        "{'spec': {'cidrs': ['127.2.0.0/16']}}");
    user.loop().objects().delete(ENDPOINTS, "main");
    user.create("elder", "'paused': true, 'port': 7443, " + vip("127.0.0.10", ""));
    user.create("main", "'paused': true, 'port': 8443, " + FREE);
  }

  /** Loopback always answers on ::1, so the nodes must report that address as theirs. */
  private static Runnable onlyIpv6(User user) {
    user.loop()
        .editReports(
            report -> {
              String own = report.path("node").asText().replace("cp-", "fd00::");
              report.withArray("/interfaces/0/addresses").add(own + "/64");
              report.withObject("/vrrp/0").put("address", "::1");
            });
    user.edit("'kubernetesService': 'VirtualIP', " + vip("::1", ", 'interface': 'eth0'"));
    return () -> user.edit("'kubernetesService': null");
  }

  private static String vip(String address, String more) {
    return "'virtualIPs': [{'address': '%s'%s}]".formatted(address, more);
  }

  private static Mistake address(EndpointReason reason, String address, String advice) {
    return Mistake.ofSpec(reason, vip(address, ""), advice, FREE);
  }

  private static Mistake inSmallSubnet(EndpointReason reason, String address, String advice) {
    return new Mistake(
        reason,
        advice,
        user -> {
          user.onNode(
              "cp-1", r -> r.withArray("/interfaces/0/addresses").removeAll().add("127.0.0.1/24"));
          user.chooseAddress(address);
          return () -> user.chooseAddress(ADDRESS);
        });
  }

  /** The address was added by hand, and a kube-vip serves only Services. */
  private static Runnable kubeVip(User user) {
    user.loop()
        .editReports(
            report -> {
              report.putArray("vrrp");
              report.putArray("listening").add(2112);
              if (report.path("node").asText().equals("cp-1")) {
                report.withArray("/interfaces/0/addresses").add(ADDRESS + "/32");
              }
            });
    return () ->
        user.patch(
            ENDPOINTS,
            "main",
            "{'metadata': {'annotations': {'mainstay.dev/adopt': '%s'}}}".formatted(ADDRESS));
  }

  private static Runnable portInUse(User user) {
    user.onNode("cp-2", report -> report.putArray("listening").add(8443));
    return () -> user.edit("'port': 8444");
  }

  private static Runnable workers(User user) {
    List<String> names = IntStream.range(0, 62).mapToObj(i -> "worker-" + i).toList();
    names.forEach(name -> user.put(NODES, node(name, "")));
    return () -> names.forEach(name -> user.patch(NODES, name, "{'metadata': {'labels': null}}"));
  }

  private static Runnable twin(User user) {
    user.put(NODES, node("left-over", "{'type': 'InternalIP', 'address': '127.0.0.3'}"));
    return () -> user.loop().objects().delete(NODES, "left-over");
  }

  private static String node(String name, String addresses) {
    return """
    {'apiVersion': 'v1', 'kind': 'Node', 'spec': {}, 'status': {'addresses': [%s]},
     'metadata': {'name': '%s', 'labels': {'node-role.kubernetes.io/control-plane': ''}}}"""
        .formatted(addresses, name);
  }

  /** The stand-in agents cannot change their ports, so the endpoint gets its old slot back. */
  private static Runnable leftovers(User user) {
    var objects = user.loop().objects();
    String own = objects.get(CONFIG_MAPS, "mainstay-main-vip").orElseThrow().toString();
    objects.delete(CONFIG_MAPS, "mainstay-main-vip");
    for (int slot = 0; slot < PortSlot.COUNT; slot++) {
      user.put(
          CONFIG_MAPS,
          """
          {'apiVersion': 'v1', 'kind': 'ConfigMap',
           'metadata': {'name': 'mainstay-old-%1$d-vip', 'namespace': 'mainstay-system',
             'labels': {'app.kubernetes.io/name': 'mainstay', 'mainstay.dev/endpoint': 'old-%1$d'},
             'annotations': {'mainstay.dev/allocation': '{\\'slot\\':%1$d,\\'instances\\':{}}'}}}"""
              .formatted(slot));
    }
    return () -> {
      IntStream.range(0, PortSlot.COUNT)
          .forEach(slot -> objects.delete(CONFIG_MAPS, "mainstay-old-" + slot + "-vip"));
      user.await("Stalled", "False NotStalled", "");
      objects.put(CONFIG_MAPS, own);
    };
  }
}
