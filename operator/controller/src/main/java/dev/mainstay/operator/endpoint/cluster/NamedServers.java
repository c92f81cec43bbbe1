package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.operator.endpoint.facts.EndpointFacts.NamedServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads which API server the cluster's own ConfigMaps name. kubeadm made them, and every new
 * kubeconfig comes from them. They are read again after half a minute.
 */
public final class NamedServers {
  /** A little less than the time between two reconciles at rest. */
  private static final Duration KEPT = Duration.ofSeconds(25);

  private static final Logger LOG = LoggerFactory.getLogger(NamedServers.class);

  private static final List<Source> SOURCES =
      List.of(
          new Source(NamedServer.KUBEADM, "ClusterConfiguration", "controlPlaneEndpoint"),
          new Source("kube-system/kube-proxy", "kubeconfig.conf", "server"),
          new Source("kube-public/cluster-info", "kubeconfig", "server"));

  private final KubernetesClient client;
  private final LongSupplier nanos;
  private List<NamedServer> named = List.of();
  private Optional<Long> readAt = Optional.empty();

  public NamedServers(KubernetesClient client, LongSupplier nanos) {
    this.client = client;
    this.nanos = nanos;
  }

  /** {@code key}: key in the ConfigMap's data; {@code field}: field of the YAML text there. */
  private record Source(String configMap, String key, String field) {
    private String in(ConfigMap found) {
      Map<String, String> data = found.getData() == null ? Map.of() : found.getData();
      Matcher line =
          Pattern.compile("(?m)^ *" + field + ": *[\"']?([^\"'\\s]*)")
              .matcher(data.getOrDefault(key, ""));
      return line.find() ? line.group(1) : "";
    }
  }

  /**
   * One entry for each ConfigMap that exists. If they cannot be read, the last result. Throws
   * KubernetesClientException if the first read fails, unless the operator may not read them.
   */
  synchronized List<NamedServer> now() {
    long time = nanos.getAsLong();
    if (readAt.isEmpty() || time - readAt.get() > KEPT.toNanos()) {
      try {
        named = read();
      } catch (KubernetesClientException e) {
        if (readAt.isEmpty() && e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
          throw e; // a removal would take the address away from a cluster that uses it
        }
        LOG.warn("cannot read the API server address from the cluster's ConfigMaps", e);
      }
      readAt = Optional.of(time);
    }
    return named;
  }

  private List<NamedServer> read() {
    List<NamedServer> found = new ArrayList<>();
    for (Source source : SOURCES) {
      String[] name = source.configMap().split("/", -1);
      ConfigMap configMap = client.configMaps().inNamespace(name[0]).withName(name[1]).get();
      if (configMap != null) {
        found.add(new NamedServer(source.configMap(), source.in(configMap)));
      }
    }
    return List.copyOf(found);
  }
}
