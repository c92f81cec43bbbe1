package dev.mainstay.e2e.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.mainstay.e2e.lab.Etcdctl;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;

/**
 * Fills etcd with copies of the cluster's own objects. Each copy has other ids, hashes and numbers,
 * and a Secret is random bytes, as it is with encryption at rest.
 */
final class RealisticObjects {
  /** Each stands for a tenth of the objects. */
  private static final List<String> KINDS =
      List.of(
          "pods",
          "pods",
          "events",
          "events",
          "events",
          "replicasets",
          "daemonsets",
          "configmaps",
          "endpointslices",
          "secrets");

  private static final int SECRET_BYTES = 2500;
  private static final int TRANSACTION_BYTES = 500_000;
  private static final String HEX = "0123456789abcdef";
  private static final String SEND =
      """
      cd /etc/kubernetes/pki/etcd
      for file in /root/objects/*; do
        curl -fsS --retry 3 --retry-all-errors --cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key \\
          -o /dev/null --data-binary "@$file" https://localhost:2379/v3/kv/txn || exit
      done
      rm -r /root/objects
      """;

  private final Random random = new Random(1);
  private final List<List<byte[]>> samples = new ArrayList<>();
  private final KubeadmCluster cluster;
  private final LabNode node;

  RealisticObjects(KubeadmCluster cluster) {
    this.cluster = cluster;
    this.node = cluster.nodes().getFirst();
    for (String kind : KINDS) {
      samples.add(
          Etcdctl.run(
                  cluster,
                  node,
                  "get",
                  "--prefix",
                  "/registry/" + kind + "/",
                  "--limit=100",
                  "-w",
                  "json")
              .json("the stored " + kind)
              .findValuesAsText("value")
              .stream()
              .map(Base64.getDecoder()::decode)
              .toList());
    }
  }

  /** Writes this many transactions, of about 100 objects each. */
  void add(int transactions) {
    var files = new HashMap<String, String>();
    for (int i = 0; i < transactions; i++) {
      files.put("/root/objects/" + i, transaction());
    }
    cluster.exec(node, "mkdir", "-p", "/root/objects").orThrow("mkdir");
    cluster.write(node, files);
    cluster.exec(node, Duration.ofMinutes(10), "bash", "-c", SEND).orThrow("filling etcd");
  }

  private String transaction() {
    var puts = new StringJoiner(",", "{\"success\":[", "]}");
    var base64 = Base64.getEncoder();
    for (int i = 0; i < 120 && puts.length() < TRANSACTION_BYTES; i++) {
      int kind = random.nextInt(KINDS.size());
      String key =
          "/bench/%s/namespace-%d/name-%x"
              .formatted(KINDS.get(kind), random.nextInt(200), random.nextLong());
      puts.add(
          "{\"requestPut\":{\"key\":\"%s\",\"value\":\"%s\"}}"
              .formatted(
                  base64.encodeToString(key.getBytes(ISO_8859_1)),
                  base64.encodeToString(value(kind))));
    }
    return puts.toString();
  }

  private byte[] value(int kind) {
    List<byte[]> own = samples.get(kind);
    if (KINDS.get(kind).equals("secrets") || own.isEmpty()) {
      var secret = new byte[SECRET_BYTES];
      random.nextBytes(secret);
      return secret;
    }
    byte[] copy = own.get(random.nextInt(own.size())).clone();
    // A run of at least four hexadecimal digits is a part of an id, a hash or a number.
    for (int end = 0, start = 0; end <= copy.length; end++) {
      if (end == copy.length || HEX.indexOf(copy[end]) < 0) {
        for (int i = start; end - start >= 4 && i < end; i++) {
          copy[i] = (byte) HEX.charAt(random.nextInt(HEX.length()));
        }
        start = end + 1;
      }
    }
    return copy;
  }
}
