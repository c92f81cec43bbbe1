package dev.mainstay.e2e.etcd.external;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.CertificateAuthority;
import dev.mainstay.e2e.lab.CertificateAuthority.Pair;
import dev.mainstay.e2e.lab.EtcdMember;
import dev.mainstay.e2e.lab.ExternalEtcd;
import dev.mainstay.e2e.lab.ExternalEtcdBuilder;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.support.SharedCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One certificate authority for all external etcds of the tests, and Secrets with right and wrong
 * credentials. The Secrets exist before the operator's pods start, because a running pod sees a
 * changed Secret only after minutes.
 */
public final class ExternalStage {
  /** Longer than the hold time of every state. */
  static final Duration SETTLED = Duration.ofSeconds(20);

  /** Secret with credentials that all external etcds of the tests accept. */
  public static final String OURS = "etcd-ours";

  /** Secret with the CA and a client certificate of another cluster. */
  static final String OF_ANOTHER_CLUSTER = "etcd-of-another-cluster";

  /** Secret with the right CA, but with a client certificate of another CA. */
  static final String REFUSED_CLIENT = "etcd-refused-client";

  private static @Nullable ExternalStage shared;

  private final KubeadmCluster cluster;
  private final CertificateAuthority authority = CertificateAuthority.create("lab-etcd");
  private final CertificateAuthority foreign = CertificateAuthority.create("another-etcd");
  private final Pair client = authority.client("mainstay");
  private final Pair stranger = foreign.client("mainstay");

  private ExternalStage(KubeadmCluster cluster) {
    this.cluster = cluster;
  }

  /** Waits for a healthy cluster and installs an operator that mounts the Secrets. */
  public static synchronized ExternalStage ready() {
    KubeadmCluster cluster = SharedCluster.settled().cluster();
    ExternalStage stage = shared == null ? new ExternalStage(cluster) : shared;
    shared = stage;
    cluster.apply(
        secret(OURS, stage.authority, stage.client)
            + secret(OF_ANOTHER_CLUSTER, stage.foreign, stage.stranger)
            + secret(REFUSED_CLIENT, stage.authority, stage.stranger));
    var _ =
        Mainstay.install(
            cluster,
            "etcd.secrets={" + String.join(",", OURS, OF_ANOTHER_CLUSTER, REFUSED_CLIENT) + "}");
    var _ = SharedCluster.settled();
    return stage;
  }

  /** Starts the description of an etcd. Its name must be unique in the cluster. */
  public ExternalEtcdBuilder describe(String name) {
    return cluster.externalEtcd(name);
  }

  /** Starts an etcd that accepts {@link #OURS}. */
  public ExternalEtcd start(ExternalEtcdBuilder etcd) {
    return etcd.start(authority, client);
  }

  /** Starts an etcd with default settings that accepts {@link #OURS}. */
  public ExternalEtcd start(String name, int members) {
    return start(describe(name).members(members));
  }

  /** Creates an EtcdTopology for this etcd, with the right credentials. */
  public ExternalTopology watch(String name, ExternalEtcd etcd) {
    return watch(name, OURS, etcd.members());
  }

  /** Creates an EtcdTopology for these members. Its name must be new. */
  public ExternalTopology watch(String name, String secret, List<EtcdMember> members) {
    var topology = new ExternalTopology(cluster, "ext-" + name);
    topology.apply(secret, members);
    return topology;
  }

  private static String secret(String name, CertificateAuthority authority, Pair client) {
    return """
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: %s, namespace: %s}
        data:
          ca.crt: %s
          tls.crt: %s
          tls.key: %s
        """
        .formatted(
            name,
            Mainstay.NAMESPACE,
            base64(authority.certificate()),
            base64(client.certificate()),
            base64(client.key()));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
