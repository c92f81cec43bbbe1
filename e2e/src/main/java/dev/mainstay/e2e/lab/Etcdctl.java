package dev.mainstay.e2e.lab;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Runs etcdctl on a control-plane node with kubeadm's client certificate. */
public final class Etcdctl {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final String PKI = "/etc/kubernetes/pki/etcd/";

  private Etcdctl() {}

  /** Runs a command against the member on this node, for at most 30 s. */
  public static ExecResult run(KubeadmCluster cluster, LabNode node, String... command) {
    return cluster.exec(node, LIMIT, commandLine(command).toArray(String[]::new));
  }

  /** The words of such a command, for a script on a node. */
  public static List<String> commandLine(String... command) {
    return Stream.concat(
            Stream.of(
                "etcdctl",
                // With IPv6 only, kubeadm lets etcd listen on ::1 and not on 127.0.0.1.
                "--endpoints=https://localhost:2379",
                "--cacert=" + PKI + "ca.crt",
                "--cert=" + PKI + "healthcheck-client.crt",
                "--key=" + PKI + "healthcheck-client.key"),
            Arrays.stream(command))
        .toList();
  }
}
