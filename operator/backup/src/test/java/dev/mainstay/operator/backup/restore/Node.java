package dev.mainstay.operator.backup.restore;

import static org.awaitility.Awaitility.await;

import dev.mainstay.operator.backup.Scripts;
import dev.mainstay.operator.protocol.restore.RestoreScript;
import dev.mainstay.operator.testing.LabPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The files of one control-plane node, below {@code root}, and the commands that run on it. */
record Node(String name, String address, Path root) {
  // The ports are below the range from which the kernel picks.
  static final int CLIENT_PORT = 12379;
  static final int PEER_PORT = 12380;
  static final int API_PORT = 16443;

  private static final String ETCD =
      """
      apiVersion: v1
      kind: Pod
      metadata:
        name: etcd
      spec:
        containers:
        - command:
          - etcd
          - --advertise-client-urls=CLIENT_URL
          - --cert-file=PKI/healthcheck-client.crt
          - --client-cert-auth=true
          - --data-dir=MOUNT
          - --election-timeout=500
          - --heartbeat-interval=50
          - --initial-advertise-peer-urls=PEER_URL
          - --initial-cluster=MEMBERS
          - --key-file=PKI/healthcheck-client.key
          - --listen-client-urls=CLIENT_URL
          - --listen-peer-urls=PEER_URL
          - --name=NAME
          - --peer-cert-file=PKI/healthcheck-client.crt
          - --peer-key-file=PKI/healthcheck-client.key
          - --peer-trusted-ca-file=PKI/ca.crt
          - --trusted-ca-file=PKI/ca.crt
          image: registry.example:5000/etcd:own
          name: etcd
          volumeMounts:
          - mountPath: MOUNT
            name: etcd-data
          - mountPath: PKI
            name: etcd-certs
        volumes:
        - hostPath:
            path: PKI
            type: DirectoryOrCreate
          name: etcd-certs
        - hostPath:
            path: DATA
            type: DirectoryOrCreate
          name: etcd-data
      """;

  private static final String API_SERVER =
      """
      apiVersion: v1
      kind: Pod
      metadata:
        name: kube-apiserver
      spec:
        containers:
        - name: kube-apiserver
          command:
          - kube-apiserver
          - --advertise-address=ADDRESS
          - --secure-port=PORT
      """;

  /** Kills the script at the point that KILL_AT names, such as "before 3" for the third call. */
  private static final String MV =
      """
      #!/bin/bash
      echo >>"$MV_CALLS"
      call=$(wc -l <"$MV_CALLS")
      [[ $KILL_AT != "before $call" ]] || exec kill -KILL $PPID
      PATH=${PATH#*:} mv "$@" || exit
      [[ $KILL_AT != "after $call" ]] || kill -KILL $PPID
      """;

  Path kubernetes() {
    return root.resolve("kubernetes");
  }

  Path manifest(String pod) {
    return kubernetes().resolve("manifests/" + pod + ".yaml");
  }

  Path data() {
    return root.resolve("data");
  }

  Path backups() {
    return root.resolve("backups");
  }

  /** The kubelet does nothing while this file exists. */
  Path kubeletStopped() {
    return root.resolve("kubelet.stopped");
  }

  /** The programs of the image in etcd's manifest. Without this folder, they are the lab's. */
  Path image() {
    return root.resolve("image");
  }

  /** Leaves only what the sidecar installs: the script, and the members in the recovery file. */
  void withoutBackups(String members) throws IOException {
    for (var file : List.of("bin/etcdctl", "bin/etcdutl", "cluster.info")) {
      Files.delete(backups().resolve(file));
    }
    Files.writeString(
        root.resolve("recovery.txt"), members.replaceAll("(\\S+)=(\\S+) ?", "#   $1  $2\n"));
  }

  String peerUrl() {
    return url(PEER_PORT);
  }

  private String url(int port) {
    return "https://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
  }

  void install(Path pki, String members) throws IOException {
    installWithoutTools(pki, members);
    useRealKubectl();
    for (var tool : List.of("etcdctl", "etcdutl")) {
      Scripts.write(
          backups().resolve("bin/" + tool),
          "#!/bin/sh\nexec '" + LabPrograms.path(tool) + "' \"$@\"\n");
    }
  }

  void useRealKubectl() throws IOException {
    shim("kubectl", "#!/bin/sh\nexec '" + LabPrograms.path("kubectl") + "' \"$@\"\n");
  }

  void installWithoutTools(Path pki, String members) throws IOException {
    Files.createDirectories(manifest("etcd").getParent());
    Files.createSymbolicLink(
        Files.createDirectories(kubernetes().resolve("pki")).resolve("etcd"), pki);
    Files.writeString(
        kubernetes().resolve("admin.conf"),
        "clusters:\n- cluster:\n    server: https://api\n  name: shop\nusers:\n- name: admin\n");
    Files.writeString(
        manifest("etcd"),
        ETCD.replace("CLIENT_URL", url(CLIENT_PORT))
            .replace("PEER_URL", peerUrl())
            .replace("MEMBERS", members.replace(' ', ','))
            .replace("NAME", name)
            .replace("MOUNT", FakeKubelet.MOUNT)
            .replace("PKI", pki.toString())
            .replace("DATA", data().toString()));
    Files.writeString(
        manifest("kube-apiserver"),
        API_SERVER.replace("ADDRESS", address).replace("PORT", "" + API_PORT));

    Files.createDirectories(backups().resolve("bin"));
    Files.writeString(backups().resolve("restore"), RestoreScript.text());
    Files.writeString(
        backups().resolve("cluster.info"), "format=1\nstacked=true\nmembers=" + members + "\n");
    shim("mv", MV);
    shim(
        "systemctl",
        "#!/bin/sh\ncase $1 in stop) touch '%1$s' ;; *start) rm -f '%1$s' ;; esac\n"
            .formatted(kubeletStopped()));
    // The fake kubelet is fast, so the script need not wait three seconds for it.
    shim("sleep", "#!/bin/sh\nPATH=${PATH#*:} exec sleep 0.15\n");
  }

  /** Replaces a program for the script. */
  void shim(String program, String text) throws IOException {
    Scripts.write(Files.createDirectories(root.resolve("shims")).resolve(program), text);
  }

  Result restore(String... arguments) throws Exception {
    return run("", Map.of(), arguments);
  }

  Result restoreAnswering(String answer, String... arguments) throws Exception {
    return run(answer + "\n", Map.of(), arguments);
  }

  void restoreKilledAt(String point, String... arguments) throws Exception {
    run("", Map.of("KILL_AT", point), arguments).killed();
  }

  Result restoreWith(Map<String, String> variables, String... arguments) throws Exception {
    return run("", variables, arguments);
  }

  private Result run(String input, Map<String, String> variables, String... arguments)
      throws Exception {
    var builder = new ProcessBuilder("bash", backups().resolve("restore").toString());
    builder.command().addAll(List.of(arguments));
    var environment = builder.environment();
    environment.put("PATH", root.resolve("shims") + ":" + System.getenv("PATH"));
    environment.put("KUBERNETES_DIR", kubernetes().toString());
    environment.put("RECOVERY_FILE", root.resolve("recovery.txt").toString());
    environment.putAll(variables);
    environment.put("MV_CALLS", Files.writeString(root.resolve("mv-calls"), "").toString());
    // etcdctl would refuse every call if the script left this variable set.
    environment.put("ETCDCTL_ENDPOINTS", url(1));
    return Result.of(builder.directory(root.toFile()), input);
  }

  /** Repeats the call until it succeeds, because etcd may be starting. */
  String etcdctl(String... arguments) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> etcdctlOnce(arguments), result -> result.status() == 0)
        .output()
        .strip();
  }

  Result etcdctlOnce(String... arguments) throws Exception {
    var pki = kubernetes().resolve("pki/etcd");
    var command = new ArrayList<>(List.of(LabPrograms.path("etcdctl").toString()));
    command.add("--endpoints=" + url(CLIENT_PORT));
    command.add("--cacert=" + pki.resolve("ca.crt"));
    command.add("--cert=" + pki.resolve("healthcheck-client.crt"));
    command.add("--key=" + pki.resolve("healthcheck-client.key"));
    command.addAll(List.of(arguments));
    return Result.of(new ProcessBuilder(command), "");
  }

  String get(String key) {
    return etcdctl("get", key, "--print-value-only");
  }

  long revision() {
    return Long.parseLong(
        etcdctl("get", "any", "-w", "fields").replaceAll("(?s).*\"Revision\" : (\\d+).*", "$1"));
  }

  /** The names in the data folder. */
  List<String> dataFolders() throws IOException {
    try (var folders = Files.list(data())) {
      return folders.map(folder -> folder.getFileName().toString()).sorted().toList();
    }
  }

  /** Each path in the folders that the script uses, with its time of change. */
  Map<Path, String> files() throws IOException {
    var result = new TreeMap<Path, String>();
    for (var folder : List.of(kubernetes(), backups(), data())) {
      if (Files.exists(folder)) {
        try (var paths = Files.walk(folder, folder.equals(data()) ? 1 : 3)) {
          for (var path : paths.toList()) {
            result.put(path, Files.getLastModifiedTime(path).toString());
          }
        }
      }
    }
    return result;
  }
}
