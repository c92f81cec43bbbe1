package dev.mainstay.operator.endpoint.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.PlannedMoves;
import dev.mainstay.operator.endpoint.rollout.EndPredecessor;
import dev.mainstay.operator.endpoint.rollout.PassLeases;
import dev.mainstay.operator.endpoint.rollout.Provider;
import dev.mainstay.operator.endpoint.rollout.WriteServers;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.dataplane.ConfigMaps;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.VacantAddresses;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out one step. It uses server-side apply with one field manager, so a step can be
 * repeated.
 */
public final class Applier {
  private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

  private final KubernetesClient client;
  private final String namespace;
  private final ObjectMapper json;
  private final PodNudges nudges;
  private final Leases leases;
  private final Provider.OfNode providers;

  public Applier(
      KubernetesClient client,
      String namespace,
      ObjectMapper json,
      Clock clock,
      Provider.OfNode providers) {
    this.providers = providers;
    this.nudges = new PodNudges(client, clock);
    this.client = client;
    this.namespace = namespace;
    this.leases = new Leases(client, namespace, clock);
    this.json = json;
  }

  private void deleteOldHolderPod(
      EndpointFacts facts, PlannedMoves moves, boolean planned, String node, @Nullable String pod) {
    if (planned) {
      moves.recordReplacement(node, facts.now());
    }
    log(facts, node, "pod %s deleted, another node has its Lease", String.valueOf(pod));
    client.pods().inNamespace(namespace).withName(pod).delete();
  }

  /**
   * Also deletes configurations that are not needed any more, if the step itself changes nothing.
   * Throws KubernetesClientException if the API server refuses; the same step is tried again.
   */
  public void apply(
      EndpointFacts facts,
      Drift drift,
      PlannedMoves moves,
      ChildSettings settings,
      Allocation allocation,
      Map<Component, Workload> wanted,
      RolloutStep step) {
    if (facts.keepsAddress()) {
      moves.recordProviderChange(facts.now());
    }
    switch (step) {
      case RolloutStep.Apply a ->
          applyComponent(facts, drift, settings, allocation, wanted, a.component());
      case RolloutStep.Remove r -> delete(facts, r.component());
      case EndPredecessor e -> {
        moves.recordProviderChange(facts.now());
        leases.take(facts.name(), e.components());
        e.components().forEach(component -> delete(facts, component));
      }
      case RolloutStep.ReplacePod r -> {
        if (!r.component().balances()) {
          moves.recordReplacement(r.node(), facts.now());
        }
        log(facts, r.node(), "pod %s deleted, its replacement uses the new template", r.pod());
        client.pods().inNamespace(namespace).withName(r.pod()).delete();
      }
      case RolloutStep.WriteConfig w -> {
        if (providers.of(facts.spec(), w.text()).getsLeasesBack()) {
          leases.giveBack(facts.name());
        }
        writeConfigs(facts, settings, allocation, Map.of(w.node(), w.text()));
      }
      case RolloutStep.RestoreConfigs r -> writeConfigs(facts, settings, allocation, r.texts());
      case RolloutStep.RemoveConfig r -> {
        Map<String, String> files = new TreeMap<>(facts.nodeConfigs().texts());
        files.remove(r.node());
        log(facts, r.node(), "keepalived configuration removed%s", "");
        String key = ConfigMaps.vipKey(r.node());
        applyIfUnchanged(facts, ConfigMaps.vip(settings, files, text(allocation)))
            .ifPresent(
                left -> {
                  if (left.getData() != null && left.getData().containsKey(key)) {
                    // Another field manager owns the key, so our apply did not remove it.
                    client
                        .resource(left)
                        .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"data\":{\"%s\":null}}".formatted(key));
                  }
                  nudges.agent(facts, r.node());
                });
      }
      case PassLeases p ->
          p.pods()
              .forEach(
                  (lease, pods) ->
                      leases
                          .pass(lease, pods.keySet(), p)
                          .ifPresent(
                              node ->
                                  deleteOldHolderPod(
                                      facts, moves, p.planned(), node, pods.get(node))));
      case VacantAddresses.Take t -> {
        LOG.atWarn().addKeyValue("name", facts.name()).log(t.text());
        writeConfigs(facts, settings, allocation, t.texts());
      }
      case WriteServers w -> {
        LOG.atInfo()
            .addKeyValue("name", facts.name())
            .log("list of API servers written: {}", String.join(", ", w.list().names()));
        if (applyAsRead(facts, w.list().configMap(settings)).isPresent()) {
          facts.nodes().keySet().forEach(node -> nudges.loadBalancers(facts, node));
        }
      }
      case RolloutStep.Other o ->
          throw new IllegalStateException("not a step of an endpoint: " + o);
      case RolloutStep.HandOver h -> {}
      case RolloutStep.Wait w -> prune(facts, wanted);
      case RolloutStep.Stop s -> prune(facts, wanted);
      case RolloutStep.Done d -> prune(facts, wanted);
    }
  }

  /**
   * Deletes configurations that nothing names. A configuration that is gone already causes no
   * error.
   */
  private void prune(EndpointFacts facts, Map<Component, Workload> wanted) {
    for (String name : OldConfigs.of(facts, wanted.values())) {
      LOG.atInfo()
          .addKeyValue("name", facts.name())
          .log("configuration {} deleted, no pod or template references it", name);
      client.configMaps().inNamespace(namespace).withName(name).delete();
    }
  }

  private void writeConfigs(
      EndpointFacts facts,
      ChildSettings settings,
      Allocation allocation,
      Map<String, String> texts) {
    Map<String, String> files = new TreeMap<>(facts.nodeConfigs().texts());
    files.putAll(texts);
    texts.forEach(
        (node, text) ->
            log(facts, node, "keepalived configuration %s written", ConfigHash.of(text)));
    if (applyIfUnchanged(facts, ConfigMaps.vip(settings, files, text(allocation))).isPresent()) {
      texts.keySet().forEach(node -> nudges.agent(facts, node));
    }
  }

  /**
   * Applies the ConfigMap with the texts of all nodes, but only if nobody changed it since it was
   * read. Otherwise a leader that was frozen for a while would remove a node that the next leader
   * added. Empty if somebody changed it.
   */
  private Optional<ConfigMap> applyIfUnchanged(EndpointFacts facts, ConfigMap vip) {
    int firstRouterId = facts.spec().haproxyKeepalived().virtualRouterId();
    vip.getMetadata().getAnnotations().put(Labels.FIRST_ROUTER_ID, String.valueOf(firstRouterId));
    return applyAsRead(facts, vip);
  }

  /** Empty if the ConfigMap has changed since the snapshot. */
  private Optional<ConfigMap> applyAsRead(EndpointFacts facts, ConfigMap map) {
    String name = map.getMetadata().getName();
    ConfigMap read = facts.configMaps().get(name);
    if (read != null) {
      map.getMetadata().setResourceVersion(read.getMetadata().getResourceVersion());
    }
    try {
      return Optional.of(apply(map));
    } catch (KubernetesClientException e) {
      if (!ServerSideApply.isConflict(e)) {
        throw e;
      }
      LOG.atInfo()
          .addKeyValue("name", facts.name())
          .log("{} changed since it was read; retrying in the next reconciliation", name);
      return Optional.empty();
    }
  }

  private void applyComponent(
      EndpointFacts facts,
      Drift drift,
      ChildSettings settings,
      Allocation allocation,
      Map<Component, Workload> wanted,
      Component component) {
    if (component.equals(Component.VIP)) {
      if (applyIfUnchanged(
              facts, ConfigMaps.vip(settings, facts.nodeConfigs().texts(), text(allocation)))
          .isEmpty()) {
        return;
      }
    }
    if (component.further() && !facts.runsFurther()) {
      // It may still have the name of a node from the time before another provider.
      leases.delete(facts.name());
    }
    Workload objects = wanted.get(component);
    if (objects == null) {
      throw new IllegalStateException("nothing planned for " + component);
    }
    LOG.atInfo()
        .addKeyValue("name", facts.name())
        .addKeyValue("step", component.text())
        .log("template applied");
    objects.configs().forEach(this::apply);
    drift.accept(apply(objects.daemonSet()));
  }

  /** Deletes the DaemonSet of this component, if it exists, and with it its pods. */
  void delete(EndpointFacts facts, Component component) {
    DaemonSet set = facts.daemonSets().get(component);
    if (set != null) {
      LOG.atInfo().addKeyValue("name", facts.name()).log("{} deleted", component.text());
      client
          .apps()
          .daemonSets()
          .inNamespace(namespace)
          .withName(set.getMetadata().getName())
          .delete();
    }
  }

  /** For an endpoint that is gone. */
  void deleteLeases(String endpoint) {
    leases.delete(endpoint);
  }

  <T extends HasMetadata> T apply(T object) {
    return ServerSideApply.apply(client, object);
  }

  public PodNudges nudges() {
    return nudges;
  }

  String text(Allocation allocation) {
    try {
      return json.writeValueAsString(allocation);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("an allocation is plain data", e);
    }
  }

  private static void log(EndpointFacts facts, String node, String text, String detail) {
    LOG.atInfo()
        .addKeyValue("name", facts.name())
        .addKeyValue("node", node)
        .log(text.formatted(detail));
  }
}
