package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.operator.endpoint.service.Destination;
import dev.mainstay.operator.endpoint.service.KeptPort;
import dev.mainstay.operator.endpoint.service.ServiceObjects;
import dev.mainstay.operator.endpoint.service.ServiceWrite;
import dev.mainstay.operator.endpoint.service.Slice;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import io.fabric8.kubernetes.api.model.EndpointAddress;
import io.fabric8.kubernetes.api.model.EndpointAddressBuilder;
import io.fabric8.kubernetes.api.model.EndpointSubset;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.EndpointsBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the objects behind the Service {@code default/kubernetes}. Every method throws
 * KubernetesClientException if a request fails.
 *
 * @param namespace of the operands.
 */
public record ServiceStore(KubernetesClient client, String namespace) {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceStore.class);
  private static final String DEFAULT = "default";
  private static final String SERVICE_NAME = "kubernetes.io/service-name";

  /** kube-proxy matches the ports of the Service and of its slices by this name. */
  private static final String PORT_NAME = "https";

  /**
   * Selects by name, because anybody who may create a slice can give it the Service's label. It
   * lists, because the operator does not always have the right to get.
   */
  static Optional<Slice> named(KubernetesClient client, String name) {
    return client
        .discovery()
        .v1()
        .endpointSlices()
        .inNamespace(DEFAULT)
        .withLabel(SERVICE_NAME, Slice.MAIN)
        .withField("metadata.name", name)
        .list()
        .getItems()
        .stream()
        .findFirst()
        .map(Slice::of);
  }

  /** Needs only rights that the operator always has. */
  ServiceObjects read(Optional<KeptPort> kept) {
    return new ServiceObjects(
        named(client, Slice.MAIN).orElseGet(() -> Slice.missing(family())),
        named(client, Slice.BRIDGE).orElse(Slice.MISSING),
        kept);
  }

  /** The Service has one family, also in a dual-stack cluster. */
  private Family family() {
    Service service = client.services().inNamespace(DEFAULT).withName(Slice.MAIN).get();
    return service != null && service.getSpec().getIpFamilies().contains("IPv6")
        ? Family.IPV6
        : Family.IPV4;
  }

  /** Where the Endpoints lead. Needs the rights of the chart value kubernetesService.enabled. */
  Destination endpoints() {
    Endpoints found = client.endpoints().inNamespace(DEFAULT).withName(Slice.MAIN).get();
    if (found == null || found.getSubsets().size() != 1) {
      return Destination.NONE;
    }
    EndpointSubset subset = found.getSubsets().getFirst();
    return new Destination(
        IpAddress.parseAll(subset.getAddresses().stream().map(EndpointAddress::getIp).toList()),
        subset.getPorts().isEmpty() ? 0 : subset.getPorts().getFirst().getPort());
  }

  void write(String owner, ServiceWrite write) {
    switch (write) {
      case ServiceWrite.KeepPort w -> ServerSideApply.apply(client, w.port().configMap(namespace));
      case ServiceWrite.ForgetPort _ ->
          client.configMaps().inNamespace(namespace).withName(KeptPort.CONFIG_MAP).delete();
      case ServiceWrite.Lead w -> {
        // The slice comes first, because kube-proxy reads only slices.
        ServerSideApply.apply(client, slice(Slice.MAIN, owner, w.to(), w.virtual()));
        ServerSideApply.apply(client, endpoints(w.to()));
        log(owner, "Service default/kubernetes now points to " + w.to().text());
      }
      case ServiceWrite.Mark _ ->
          slice(Slice.MAIN)
              .patch(
                  PatchContext.of(PatchType.JSON_MERGE),
                  Serialization.asJson(
                      Map.of("metadata", Map.of("labels", Map.of(Labels.ENDPOINT, owner)))));
      case ServiceWrite.Bridge w -> {
        ServerSideApply.apply(client, slice(Slice.BRIDGE, owner, w.to(), true));
        log(owner, "Service default/kubernetes now also points to " + w.to().text());
      }
      case ServiceWrite.DropBridge _ -> slice(Slice.BRIDGE).delete();
    }
  }

  private Resource<EndpointSlice> slice(String name) {
    return client.discovery().v1().endpointSlices().inNamespace(DEFAULT).withName(name);
  }

  private static EndpointSlice slice(String name, String owner, Destination to, boolean virtual) {
    var slice =
        new EndpointSliceBuilder()
            .withNewMetadata()
            .withName(name)
            .withNamespace(DEFAULT)
            .addToLabels(SERVICE_NAME, Slice.MAIN)
            .addToLabels("endpointslice.kubernetes.io/managed-by", "mainstay.dev")
            .addToLabels(Labels.ENDPOINT, owner)
            .addToAnnotations(
                virtual ? Map.of(Labels.ADDRESSES, IpAddress.join(",", to.addresses())) : Map.of())
            .endMetadata()
            .withAddressType(
                to.addresses().stream().anyMatch(a -> a.family() == Family.IPV6) ? "IPv6" : "IPv4")
            .addNewPort()
            .withName(PORT_NAME)
            .withPort(to.port())
            .withProtocol("TCP")
            .endPort();
    for (IpAddress address : to.addresses()) {
      slice
          .addNewEndpoint()
          .withAddresses(address.toString())
          .withNewConditions()
          .withReady(true)
          .endConditions()
          .endEndpoint();
    }
    return slice.build();
  }

  private static Endpoints endpoints(Destination to) {
    return new EndpointsBuilder()
        .withNewMetadata()
        .withName(Slice.MAIN)
        .withNamespace(DEFAULT)
        // Otherwise kube-controller-manager would copy it into one more slice.
        .addToLabels("endpointslice.kubernetes.io/skip-mirror", "true")
        .endMetadata()
        .addNewSubset()
        .withAddresses(
            to.addresses().stream()
                .map(address -> new EndpointAddressBuilder().withIp(address.toString()).build())
                .toList())
        .addNewPort()
        .withName(PORT_NAME)
        .withPort(to.port())
        .withProtocol("TCP")
        .endPort()
        .endSubset()
        .build();
  }

  private static void log(String name, String text) {
    LOG.atInfo().addKeyValue("name", name).log(text);
  }
}
