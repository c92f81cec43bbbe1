package dev.mainstay.operator.endpoint.dataplane;

import static dev.mainstay.operator.protocol.config.ConfigWord.address;
import static dev.mainstay.operator.protocol.config.ConfigWord.name;
import static dev.mainstay.operator.protocol.config.ConfigWord.port;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import dev.mainstay.operator.protocol.lines.Lines;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.dataplane.ConfigMaps;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The API servers of an endpoint's load balancers. The list has a ConfigMap of its own, which is
 * changed in place, and {@code servers.lua} applies it to the running processes.
 */
public record ServerList(List<Backend> servers) {
  public static final ServerList NONE = new ServerList(List.of());

  private static final String KEY = "servers";

  private static final Pattern SERVER =
      Pattern.compile("(?m)^server ([A-Za-z0-9][\\w.-]{0,252}) (\\S+) ([1-9]\\d{0,4})$");

  public ServerList {
    servers = servers.stream().sorted(Comparator.comparing(Backend::name)).toList();
  }

  /** The stored list; {@link #NONE} if it is missing, or somebody has edited it. */
  public static ServerList stored(String endpoint, Map<String, ConfigMap> configMaps) {
    String text =
        Optional.ofNullable(configMaps.get(Names.loadBalancerServers(endpoint)))
            .map(ConfigMap::getData)
            .map(data -> data.get(KEY))
            .orElse("");
    var list = new ServerList(SERVER.matcher(text).results().flatMap(ServerList::server).toList());
    return list.text().equals(text) ? list : NONE;
  }

  private static Stream<Backend> server(MatchResult line) {
    int port = Integer.parseInt(line.group(3));
    return IpAddress.parse(line.group(2)).stream()
        .filter(_ -> port <= 65_535)
        .map(address -> new Backend(line.group(1), address, port));
  }

  public List<String> names() {
    return servers.stream().map(Backend::name).toList();
  }

  /** A HAProxy appends this to the hash of its configuration once it uses the list. */
  public String id() {
    return servers.isEmpty() ? "" : ConfigHash.of(lines());
  }

  public boolean isUsedBy(NodeReport.LoadBalancer loadBalancer) {
    return String.valueOf(loadBalancer.configHash()).endsWith(id());
  }

  public String text() {
    return Lines.text("mainstay-servers 1", Lines.words("id", id()) + lines());
  }

  private String lines() {
    var file = new ConfigWriter();
    servers.forEach(
        one ->
            file.line(word("server"), name(one.name()), address(one.address()), port(one.port())));
    return file.text();
  }

  /** Throws IllegalArgumentException for an empty list. */
  public ConfigMap configMap(ChildSettings settings) {
    if (servers.isEmpty()) {
      throw new IllegalArgumentException("no API server for endpoint " + settings.endpoint());
    }
    return new ConfigMapBuilder()
        .withMetadata(
            ConfigMaps.metadata(settings, Names.loadBalancerServers(settings.endpoint()), "lb")
                .build())
        .withData(Map.of(KEY, text()))
        .build();
  }
}
