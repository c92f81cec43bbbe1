package dev.mainstay.operator.pool.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.AddressPoolSpec;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.kube.Unreadable;
import dev.mainstay.operator.pool.dataplane.PoolDaemonSet;
import dev.mainstay.operator.pool.plan.Ledger;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.status.RootCause;
import dev.mainstay.operator.vrrp.plan.PoolClaims;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ConfigMap of each pool, with its ledger and its nodes' configuration. They are read anew in
 * each round, because an old ledger must never decide.
 */
public final class PoolConfigMaps {
  private static final Logger LOG = LoggerFactory.getLogger(PoolConfigMaps.class);

  private final KubernetesClient client;
  private final String namespace;
  private final ObjectMapper json;
  private Map<String, ConfigMap> byPool = Map.of();

  /** Replaces a lost configuration. A new one could have other router ids than the nodes use. */
  private final Map<String, PoolConfig> lastRead = new HashMap<>();

  public PoolConfigMaps(KubernetesClient client, String namespace, ObjectMapper json) {
    this.client = client;
    this.namespace = namespace;
    // Fields that only a newer version knows are ignored, so that a downgrade works.
    this.json = json.copy().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  }

  /** Returns these pools in their order, and after them those of which only a ConfigMap is left. */
  public List<Pool> read(List<AddressPool> resources) {
    byPool =
        client.configMaps().inNamespace(namespace).withLabel(Labels.POOL).list().getItems().stream()
            .filter(map -> map.getMetadata().getName().equals(Names.pool(pool(map))))
            .collect(Collectors.toMap(PoolConfigMaps::pool, map -> map));
    Map<String, Pool> pools = new LinkedHashMap<>();
    for (AddressPool resource : resources) {
      String name = resource.getMetadata().getName();
      Ledger ledger =
          ledger(name, Optional.of(resource.getSpec()))
              .orElse(new Ledger(resource.getSpec(), List.of(), List.of()));
      pools.put(
          name,
          new Pool(
              name,
              resource.getSpec(),
              resource.isMarkedForDeletion(),
              Optional.ofNullable(resource.getStatus()),
              config(name),
              ledger,
              Unreadable.message(resource)));
    }
    for (String name : new TreeSet<>(byPool.keySet())) {
      if (!pools.containsKey(name)) {
        ledger(name, Optional.empty())
            .map(
                ledger ->
                    new Pool(name, ledger.spec(), true, Optional.empty(), config(name), ledger))
            .ifPresent(pool -> pools.put(name, pool));
      }
    }
    lastRead.keySet().retainAll(pools.keySet());
    return List.copyOf(pools.values());
  }

  /** Throws KubernetesClientException if somebody else has written it since {@link #read}. */
  public void write(Pool pool, PoolConfig config, Ledger ledger) {
    Map<String, String> data = Map.of(PoolConfig.KEY, config.text(), Ledger.KEY, text(ledger));
    ConfigMap read = byPool.get(pool.name());
    if (read != null && data.equals(read.getData())) {
      return;
    }
    ConfigMap next =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName(Names.pool(pool.name()))
            .withNamespace(namespace)
            .withResourceVersion(read == null ? null : read.getMetadata().getResourceVersion())
            // With this name the endpoints see it, and leave its router ids and addresses alone.
            .withLabels(PoolDaemonSet.labels(pool.name(), Labels.MAINSTAY))
            .endMetadata()
            .withData(data)
            .build();
    var _ = read == null ? client.resource(next).create() : ServerSideApply.apply(client, next);
  }

  public void delete(Pool pool) {
    lastRead.remove(pool.name());
    ConfigMap read = byPool.get(pool.name());
    if (read != null) {
      client.resource(read).lockResourceVersion(read.getMetadata().getResourceVersion()).delete();
    }
  }

  private static String pool(ConfigMap map) {
    return map.getMetadata().getLabels().getOrDefault(Labels.POOL, "");
  }

  private Optional<PoolConfig> config(String pool) {
    Optional.ofNullable(byPool.get(pool))
        .flatMap(PoolClaims::config)
        .ifPresent(config -> lastRead.put(pool, config));
    return Optional.ofNullable(lastRead.get(pool));
  }

  /**
   * A damaged ledger is like a lost one: the status of the Services tells what it had.
   *
   * @param spec replaces the stored one, which may have values of a later release
   */
  private Optional<Ledger> ledger(String pool, Optional<AddressPoolSpec> spec) {
    String text =
        Optional.ofNullable(byPool.get(pool))
            .map(map -> map.getData().get(Ledger.KEY))
            .orElse("null");
    try {
      JsonNode stored = json.readValue(text, JsonNode.class);
      if (stored instanceof ObjectNode fields) {
        spec.ifPresent(current -> fields.set("spec", json.valueToTree(current)));
      }
      return Optional.ofNullable(json.treeToValue(stored, Ledger.class));
    } catch (JsonProcessingException e) {
      LOG.atWarn()
          .addKeyValue("name", pool)
          .addKeyValue("error", RootCause.of(e))
          .log("the allocation ledger is damaged; rebuilding it");
      return Optional.empty();
    }
  }

  private String text(Ledger ledger) {
    try {
      return json.writeValueAsString(ledger);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a ledger is plain data", e);
    }
  }
}
