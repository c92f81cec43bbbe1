package dev.mainstay.e2e.gitops;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** A pod on the first node that serves the user's repository. Its files are on that node. */
public record GitServer(KubeadmCluster cluster) {
  /** The node's folder that the pod has as /work. */
  static final String FOLDER = "/etc/lab/gitops";

  /** Starts the server with an empty repository. */
  public void start() {
    cluster.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: git, namespace: default}
        spec:
          nodeName: %s
          hostNetwork: true
          securityContext: {runAsUser: 0}
          containers:
          - name: git
            image: %s
            imagePullPolicy: Never
            command: [lighttpd, -D, -f, /etc/git-server.conf]
            volumeMounts: [{name: work, mountPath: /work}]
          volumes: [{name: work, hostPath: {path: %s, type: DirectoryOrCreate}}]
        """
            .formatted(node().name(), Flux.IMAGE, FOLDER));
    String[] wait = {"kubectl", "wait", "pod/git", "--for=condition=Ready", "--timeout=2m"};
    cluster.exec(node(), Duration.ofMinutes(3), wait).orThrow("start of the Git server");
    var _ = run("git init --initial-branch=main /work/mainstay");
  }

  public String url() {
    return "http://" + node().address() + ":8000/git/mainstay";
  }

  /** Copies folders of this checkout to the same paths of the repository. */
  public void copy(String... folders) throws IOException {
    Map<String, String> files = new HashMap<>();
    for (String folder : folders) {
      try (Stream<Path> all = Files.walk(Checkout.root().resolve(folder))) {
        for (Path file : all.filter(Files::isRegularFile).toList()) {
          files.put(path(Checkout.root().relativize(file).toString()), Files.readString(file));
        }
      }
    }
    cluster.write(node(), files);
  }

  public String read(String file) {
    return cluster.exec(node(), "cat", path(file)).orThrow("reading " + file) + "\n";
  }

  /** Replaces a text wherever the file has it. Throws if it has none. */
  public void replace(String file, String text, String replacement) {
    String content = read(file);
    if (!content.contains(text)) {
      throw new LabException(file + " does not contain \"" + text + "\"");
    }
    cluster.write(node(), path(file), content.replace(text, replacement));
  }

  public void append(String file, String line) {
    cluster.write(node(), path(file), read(file) + line + "\n");
  }

  /** Commits all changes, and returns the commit's hash. */
  public String commit() {
    return run("cd /work/mainstay; git add -A; git commit -qm change; git rev-parse HEAD");
  }

  /** Reverts the last commit, and returns the new commit's hash. */
  public String revert() {
    var _ = run("git -C /work/mainstay revert --no-commit HEAD");
    return commit();
  }

  /** Runs shell commands in the pod. */
  String run(String script) {
    return cluster.kubectl("exec", "git", "--", "sh", "-ec", script).orThrow(script);
  }

  LabNode node() {
    return cluster.nodes().getFirst();
  }

  private static String path(String file) {
    return FOLDER + "/mainstay/" + file;
  }
}
