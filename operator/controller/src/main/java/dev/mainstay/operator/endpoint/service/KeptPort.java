package dev.mainstay.operator.endpoint.service;

import dev.mainstay.operator.kube.Labels;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The API servers' port, kept in a ConfigMap for as long as the Service's slice does not tell it.
 *
 * @param owner the ControlPlaneEndpoint that writes the Service
 * @param virtualPort its {@code spec.port}
 */
public record KeptPort(String owner, int apiPort, int virtualPort) {
  public static final String CONFIG_MAP = "mainstay-kubernetes-service";
  private static final String API_PORT = "apiServerPort";
  private static final String VIRTUAL_PORT = "virtualIPPort";

  /** Empty if the ConfigMap is damaged. It is then written again. */
  public static Optional<KeptPort> of(ConfigMap map) {
    String owner = map.getMetadata().getLabels().get(Labels.ENDPOINT);
    int api = port(map.getData().get(API_PORT));
    int virtual = port(map.getData().get(VIRTUAL_PORT));
    return owner == null || api == 0 || virtual == 0
        ? Optional.empty()
        : Optional.of(new KeptPort(owner, api, virtual));
  }

  private static int port(@Nullable String text) {
    int port = text != null && text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
    return port <= 65535 ? port : 0;
  }

  /** It has the labels of the owner's operands, so it is removed with them. */
  public ConfigMap configMap(String namespace) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(CONFIG_MAP)
        .withNamespace(namespace)
        .withLabels(Labels.operand(owner, "kubernetes-service"))
        .endMetadata()
        .withData(Map.of(API_PORT, "" + apiPort, VIRTUAL_PORT, "" + virtualPort))
        .build();
  }

  /**
   * Whether this is the port that Mainstay wrote, and not that of the API servers. An API server
   * that takes the Service back replaces the addresses, but corrects the port only when it stops.
   */
  public boolean isLeftOver(int port) {
    return port == virtualPort && port != apiPort;
  }

  /** The API servers' port; empty if neither their slice nor the ConfigMap has it. */
  public static Optional<Integer> apiPort(Slice main, Optional<KeptPort> kept) {
    return Optional.of(main)
        .filter(slice -> slice.owner() == null && slice.to().port() != 0)
        .map(slice -> slice.to().port())
        .filter(port -> kept.filter(k -> k.isLeftOver(port)).isEmpty())
        .or(() -> kept.map(KeptPort::apiPort));
  }
}
