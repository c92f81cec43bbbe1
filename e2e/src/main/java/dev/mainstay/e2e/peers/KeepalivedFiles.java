package dev.mainstay.e2e.peers;

import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The files of keepalived and HAProxy as static pods, with the settings from kubeadm's
 * documentation.
 */
public final class KeepalivedFiles {
  private static final String FOLDER = "/peers/kubeadm-document/";

  /** Contains both daemons. */
  public static final String IMAGE = "mainstay/lab-kubeadm-document:dev";

  /**
   * Resources by their path on a node. The pods are last, so that their configuration already
   * exists when they start.
   */
  private static final Map<String, String> PATHS = new LinkedHashMap<>();

  static {
    PATHS.put("/etc/keepalived/keepalived.conf", "keepalived.conf");
    PATHS.put("/etc/keepalived/check_apiserver.sh", "check_apiserver.sh");
    PATHS.put("/etc/haproxy/haproxy.cfg", "haproxy.cfg");
    PATHS.put("/etc/kubernetes/manifests/haproxy.yaml", "haproxy.yaml");
    PATHS.put("/etc/kubernetes/manifests/keepalived.yaml", "keepalived.yaml");
  }

  private KeepalivedFiles() {}

  /**
   * Returns the content of each file by its path. Pure.
   *
   * @param nodes those with an API server
   * @param first whether this machine starts as master
   */
  public static Map<String, String> of(
      List<LabNode> nodes, boolean first, String address, int port) {
    String servers =
        nodes.stream()
            .map(n -> "    server %s %s:6443 check verify none".formatted(n.name(), n.address()))
            .collect(Collectors.joining("\n"));
    Map<String, String> values =
        Map.of(
            "STATE",
            first ? "MASTER" : "BACKUP",
            "PRIORITY",
            first ? "101" : "100",
            "ADDRESS",
            address,
            "PORT",
            String.valueOf(port),
            "SERVERS",
            servers);
    Map<String, String> files = new LinkedHashMap<>();
    PATHS.forEach((path, resource) -> files.put(path, filled(read(resource), values)));
    return files;
  }

  /** Replaces each {@code @NAME@} by its value. */
  private static String filled(String text, Map<String, String> values) {
    String filled = text;
    for (Map.Entry<String, String> value : values.entrySet()) {
      filled = filled.replace("@" + value.getKey() + "@", value.getValue());
    }
    return filled;
  }

  private static String read(String resource) {
    try (InputStream in = KeepalivedFiles.class.getResourceAsStream(FOLDER + resource)) {
      if (in == null) {
        throw new LabException("no resource " + FOLDER + resource);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new LabException("cannot read " + FOLDER + resource, e);
    }
  }
}
