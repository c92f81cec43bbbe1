package dev.mainstay.operator.backup.offsite;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the files in a node's /etc/kubernetes that a cluster needs after losing all its nodes. */
public final class ClusterKeys {
  private static final Path ON_NODE = Path.of("/etc/kubernetes");
  public static final String API_SERVER = "manifests/kube-apiserver.yaml";
  private static final List<String> PKI =
      List.of(
          "pki/ca.crt",
          "pki/ca.key",
          "pki/front-proxy-ca.crt",
          "pki/front-proxy-ca.key",
          "pki/sa.key",
          "pki/sa.pub",
          "pki/etcd/ca.crt",
          "pki/etcd/ca.key");

  private static final List<String> MANIFESTS =
      List.of(
          API_SERVER, "manifests/kube-controller-manager.yaml", "manifests/kube-scheduler.yaml");

  /** kubeadm makes these for each node, and refuses those of another one. */
  private static final Pattern OF_ONE_NODE =
      Pattern.compile(
          "(admin|super-admin|kubelet|scheduler|controller-manager)\\.conf"
              + "|pki/(apiserver|(apiserver-(kubelet|etcd)|front-proxy)-client)\\.(crt|key)");

  private final Path kubernetes;
  private final Set<String> files = new TreeSet<>();
  private final Set<String> omitted = new TreeSet<>();

  private ClusterKeys(Path kubernetes) {
    this.kubernetes = kubernetes;
  }

  /**
   * The result of a search.
   *
   * @param files relative to the node's /etc/kubernetes
   * @param omitted for each file that cannot be sent, its path and the reason
   * @param omittedKeys those of them that nobody can write again: keys and the encryption
   *     configuration
   */
  record Found(List<String> files, List<String> omitted, List<String> omittedKeys) {}

  /**
   * The file that the API server's flag --encryption-provider-config names.
   *
   * @param kubernetes where the node's /etc/kubernetes is mounted
   * @return a path below {@code kubernetes}; empty if there is no such flag, or if the file lies
   *     outside /etc/kubernetes
   */
  public static Optional<Path> encryptionConfig(Path kubernetes) {
    try {
      return FileReferences.encryptionConfig(kubernetes.resolve(API_SERVER))
          .flatMap(ClusterKeys::relative)
          .map(kubernetes::resolve);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The keys, the manifests, and the configurations that the manifests name. */
  static Found find(Path kubernetes) throws IOException {
    var search = new ClusterKeys(kubernetes);
    search.addKeys();
    var omittedKeys = List.copyOf(search.omitted);
    search.addManifests();
    return new Found(List.copyOf(search.files), List.copyOf(search.omitted), omittedKeys);
  }

  private void addKeys() throws IOException {
    for (var name : PKI) {
      // A cluster with an external CA has no ca.key. A file that we may not look at is an error.
      if (!Files.notExists(kubernetes.resolve(name), NOFOLLOW_LINKS)) {
        add(ON_NODE + "/" + name);
      }
    }
    if (files.isEmpty() && omitted.isEmpty()) {
      throw new IOException(ON_NODE + "/pki has no keys");
    }
    var config = FileReferences.encryptionConfig(kubernetes.resolve(API_SERVER));
    if (config.isPresent()) {
      add(config.get());
    }
  }

  private void addManifests() throws IOException {
    var manifests = kubernetes.resolve("manifests");
    if (Files.notExists(manifests)) {
      return;
    }
    try (var entries = Files.list(manifests)) {
      for (var file : entries.filter(Files::isRegularFile).toList()) {
        var name = kubernetes.relativize(file).toString();
        // The kubelet ignores hidden files too.
        if (!name.startsWith("manifests/.")
            && add(ON_NODE + "/" + name)
            && MANIFESTS.contains(name)) {
          for (var config : FileReferences.inManifest(file)) {
            addConfig(config);
          }
        }
      }
    }
  }

  private void addConfig(String onNode) throws IOException {
    if (add(onNode)) {
      var folder = onNode.substring(0, onNode.lastIndexOf('/') + 1);
      for (var path : FileReferences.inConfig(kubernetes.resolve(relative(onNode).orElseThrow()))) {
        addConfig(path.startsWith("/") ? path : folder + path);
      }
    }
  }

  /** Returns whether the file can be sent and was not known yet. */
  private boolean add(String onNode) throws IOException {
    var name = relative(onNode).map(Path::toString).orElse("");
    var file = kubernetes.resolve(name);
    if (name.isEmpty()) {
      omitted.add(onNode + " is outside " + ON_NODE);
    } else if (Files.notExists(file, NOFOLLOW_LINKS)) {
      omitted.add(onNode + " is missing");
    } else if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      omitted.add(onNode + " cannot be read");
    } else if (!file.toRealPath().startsWith(kubernetes.toRealPath())) {
      // Such a link leads to a file of this container, not of the node.
      omitted.add(onNode + " is a link to a file outside " + ON_NODE);
    } else {
      return !OF_ONE_NODE.matcher(name).matches() && files.add(name);
    }
    return false;
  }

  private static Optional<Path> relative(String onNode) {
    try {
      return Optional.of(Path.of(onNode).normalize())
          .filter(path -> path.startsWith(ON_NODE) && !path.equals(ON_NODE))
          .map(ON_NODE::relativize);
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }
}
