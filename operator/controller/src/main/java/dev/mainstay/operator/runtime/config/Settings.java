package dev.mainstay.operator.runtime.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.endpoint.gate.DataPlaneImages;
import dev.mainstay.operator.etcd.backup.BackupSettings;
import dev.mainstay.operator.etcd.client.TlsFiles;
import dev.mainstay.operator.etcd.drain.GuardSettings;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.pool.cluster.PoolSettings;
import dev.mainstay.operator.pool.dataplane.OperandSettings;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ControlPlaneComponent;
import dev.mainstay.operator.status.Layout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of this replica, from environment variables that the chart's DaemonSet sets.
 *
 * @param pod name of this pod, its identity in the leader election
 * @param namespace of this pod and of every operand
 * @param node that this pod runs on
 * @param hostAddress of that node; its IPv4 address if it has one
 * @param hostAddresses of that node, one of each family, beginning with its primary one
 * @param images that the operands may run
 * @param pullSecrets names of the Secrets of that namespace with which the operands' images are
 *     pulled
 * @param seLinuxType of the pods that use host directories or nftables; empty for the default of
 *     the runtime
 * @param httpPort of the pages, on the node's network
 * @param apiPort of the API servers on the nodes; used only to find a server for the operator
 *     itself
 * @param stateDir where the last topology is kept for a restart without API server
 * @param recoveryReport where the sidecar says why it cannot copy the recovery file
 * @param etcdCertificates folder with ca.crt, client.crt and client.key
 * @param etcdSecrets folder with one folder for each Secret that the chart names
 * @param etcdMetricsPort on which etcd serves its metrics without TLS
 * @param componentPorts on which scheduler and controller manager answer health checks
 * @param backup null unless the chart allows backups
 * @param addressPools which Services get addresses
 * @param maintenance whether the chart allows changes of etcd: the drain guard and repairs
 */
public record Settings(
    String pod,
    String namespace,
    String node,
    IpAddress hostAddress,
    List<IpAddress> hostAddresses,
    DataPlaneImages images,
    List<String> pullSecrets,
    String seLinuxType,
    int httpPort,
    int apiPort,
    Path stateDir,
    Path recoveryReport,
    Path etcdCertificates,
    Path etcdSecrets,
    int etcdMetricsPort,
    Map<ControlPlaneComponent, Integer> componentPorts,
    @Nullable BackupSettings backup,
    AddressPools addressPools,
    boolean maintenance) {

  /** Which Services of type LoadBalancer get addresses. */
  public enum AddressPools {
    OFF,
    /** Those with Mainstay's class. */
    CLASS,
    /** Also those without a class. */
    ALL
  }

  /**
   * Throws IllegalArgumentException with a message that names all missing and malformed variables.
   */
  public static Settings from(Map<String, String> env) {
    var reader = new Reader(env);
    var settings =
        new Settings(
            reader.text("POD_NAME"),
            reader.text("POD_NAMESPACE"),
            reader.text("NODE_NAME"),
            reader.hostAddress(),
            reader.hostAddresses(),
            new DataPlaneImages(
                reader.text("MAINSTAY_DATAPLANE_IMAGE"),
                reader.list("MAINSTAY_DATAPLANE_REPOSITORIES"),
                reader.text("MAINSTAY_KUBE_VIP_IMAGE")),
            reader.list("MAINSTAY_IMAGE_PULL_SECRETS"),
            env.getOrDefault("MAINSTAY_SELINUX_TYPE", ""),
            reader.port("MAINSTAY_HTTP_PORT", 9430),
            reader.port("MAINSTAY_API_PORT", 6443),
            Path.of(env.getOrDefault("MAINSTAY_STATE_DIR", "/var/lib/mainstay")),
            Path.of(env.getOrDefault("MAINSTAY_RECOVERY_REPORT", "/run/mainstay/recovery/problem")),
            Path.of(env.getOrDefault("MAINSTAY_ETCD_CERT_DIR", "/run/mainstay/etcd")),
            Path.of(env.getOrDefault("MAINSTAY_ETCD_SECRETS_DIR", "/run/mainstay/etcd-secrets")),
            reader.port("MAINSTAY_ETCD_METRICS_PORT", 2381),
            Map.of(
                ControlPlaneComponent.SCHEDULER,
                reader.port("MAINSTAY_SCHEDULER_PORT", 10259),
                ControlPlaneComponent.CONTROLLER_MANAGER,
                reader.port("MAINSTAY_CONTROLLER_MANAGER_PORT", 10257)),
            reader.backup(),
            reader.addressPools(),
            Boolean.parseBoolean(env.get("MAINSTAY_MAINTENANCE")));
    reader.complain();
    return settings;
  }

  /**
   * The files with the credentials for etcd. An empty {@code secret} means the files of the host.
   */
  public TlsFiles etcdCredentials(String secret) {
    return secret.isEmpty()
        ? TlsFiles.ofHost(etcdCertificates)
        : TlsFiles.ofSecret(etcdSecrets.resolve(secret), namespace, secret);
  }

  /** Empty while the chart has address pools turned off. */
  public Optional<PoolSettings> pools() {
    var operands = new OperandSettings(namespace, images.standard(), pullSecrets, seLinuxType);
    return Optional.of(
            new PoolSettings(addressPools == AddressPools.ALL, operands, apiPort, httpPort))
        .filter(_ -> addressPools != AddressPools.OFF);
  }

  /** Empty while the chart has maintenance turned off. */
  public Optional<GuardSettings> guard() {
    return Optional.of(new GuardSettings(namespace, images.standard(), pullSecrets))
        .filter(_ -> maintenance);
  }

  /** Whose certificates for etcd are on this node now. */
  public Layout layout() {
    return TlsFiles.ofHost(etcdCertificates).layout();
  }

  private static final class Reader {
    private final Map<String, String> env;
    private final StringBuilder wrong = new StringBuilder();

    Reader(Map<String, String> env) {
      this.env = env;
    }

    String text(String name) {
      String value = env.getOrDefault(name, "");
      if (value.isBlank()) {
        wrong.append(' ').append(name).append(" is not set;");
      }
      return value;
    }

    IpAddress hostAddress() {
      String first = text("HOST_IP");
      Optional<IpAddress> address = Node.hostAddress(list("HOST_IPS"), first);
      if (address.isEmpty() && !first.isBlank()) {
        wrong.append(" HOST_IP is not an IP address: ").append(first).append(';');
      }
      return address.orElse(IpAddress.of("0.0.0.0"));
    }

    List<IpAddress> hostAddresses() {
      return Stream.of("HOST_IP", "HOST_IPS")
          .flatMap(name -> IpAddress.parseAll(list(name)).stream())
          .distinct()
          .toList();
    }

    /** Values are separated by commas. The list is empty if the variable is not set. */
    List<String> list(String name) {
      return Stream.of(env.getOrDefault(name, "").split(",", -1))
          .map(String::strip)
          .filter(part -> !part.isEmpty())
          .toList();
    }

    @Nullable BackupSettings backup() {
      String name = "MAINSTAY_BACKUP";
      try {
        return env.containsKey(name)
            ? new ObjectMapper().readValue(env.get(name), BackupSettings.class)
            : null;
      } catch (JsonProcessingException e) {
        wrong.append(' ').append(name).append(" is not the JSON of this version;");
        return null;
      }
    }

    AddressPools addressPools() {
      String name = "MAINSTAY_ADDRESS_POOLS";
      return switch (env.getOrDefault(name, "")) {
        case "" -> AddressPools.OFF;
        case "class" -> AddressPools.CLASS;
        case "all" -> AddressPools.ALL;
        default -> {
          wrong.append(' ').append(name).append(" is neither class nor all;");
          yield AddressPools.OFF;
        }
      };
    }

    int port(String name, int fallback) {
      String value = env.getOrDefault(name, String.valueOf(fallback));
      try {
        int port = Integer.parseInt(value);
        if (port > 0 && port < 65536) {
          return port;
        }
      } catch (NumberFormatException e) {
        // Reported below, with every other mistake.
      }
      wrong.append(' ').append(name).append(" is not a port: ").append(value).append(';');
      return fallback;
    }

    void complain() {
      if (!wrong.isEmpty()) {
        throw new IllegalArgumentException(
            "Environment:" + wrong + " the chart's DaemonSet sets all of them.");
      }
    }
  }
}
