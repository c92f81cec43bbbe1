package dev.mainstay.operator.backup.offsite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the files in a node's /etc/kubernetes that a cluster needs after losing all its nodes. */
public final class ClusterKeys {
  private static final Path ON_NODE = Path.of("/etc/kubernetes");
  private static final String API_SERVER = "manifests/kube-apiserver.yaml";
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

  private static final Pattern COMMENT = Pattern.compile("(?m)(^|[ \\t])#.*$");

  /** The value follows an equals sign, or is the next item of the list of arguments. */
  private static final Pattern FLAG =
      Pattern.compile(
          "--encryption-provider-config(?:=|[\"']?(?:\\s*,|\\s+-)?\\s+|[\"'],)[\"']?([^\\s\"',\\]]*)");

  private ClusterKeys() {}

  /**
   * The file that the API server's flag --encryption-provider-config names.
   *
   * @param kubernetes where the node's /etc/kubernetes is mounted
   * @return a path below {@code kubernetes}; empty if there is no such flag, or if the file lies
   *     outside /etc/kubernetes
   */
  public static Optional<Path> encryptionConfig(Path kubernetes) {
    try {
      return flag(kubernetes).flatMap(ClusterKeys::relative).map(kubernetes::resolve);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The keys, the encryption configuration and the manifests, relative to {@code kubernetes}. */
  static List<String> files(Path kubernetes) throws IOException {
    var files = new TreeSet<String>();
    for (var name : PKI) {
      // A cluster with an external CA has no ca.key. A file that we may not look at is an error.
      if (!Files.notExists(kubernetes.resolve(name), NOFOLLOW_LINKS)) {
        files.add(name);
      }
    }
    if (files.isEmpty()) {
      throw new IOException(ON_NODE + "/pki has no keys");
    }
    var config = flag(kubernetes);
    if (config.isPresent()) {
      files.add(relative(config.get()).orElseThrow(() -> outside(config.get())).toString());
    }
    var manifests = kubernetes.resolve("manifests");
    if (!Files.notExists(manifests)) {
      try (var entries = Files.list(manifests)) {
        entries
            .filter(Files::isRegularFile)
            .map(file -> kubernetes.relativize(file).toString())
            .filter(name -> !name.startsWith("manifests/.")) // the kubelet ignores these too
            .forEach(files::add);
      }
    }
    var root = kubernetes.toRealPath();
    for (var name : files) {
      // A link that leaves the folder would lead to a file of this container, not of the node.
      if (!kubernetes.resolve(name).toRealPath().startsWith(root)) {
        throw new IOException(ON_NODE + "/" + name + " is a link to a file outside " + ON_NODE);
      }
    }
    return List.copyOf(files);
  }

  private static IOException outside(String config) {
    return new IOException("the encryption configuration " + config + " is outside " + ON_NODE);
  }

  private static Optional<String> flag(Path kubernetes) throws IOException {
    var manifest = kubernetes.resolve(API_SERVER);
    if (Files.notExists(manifest)) {
      return Optional.empty();
    }
    var text = COMMENT.matcher(new String(Files.readAllBytes(manifest), UTF_8)).replaceAll("");
    // The API server uses the last value of a repeated flag.
    return FLAG.matcher(text)
        .results()
        .map(match -> match.group(1))
        .reduce((first, second) -> second)
        .filter(value -> !value.isEmpty());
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
