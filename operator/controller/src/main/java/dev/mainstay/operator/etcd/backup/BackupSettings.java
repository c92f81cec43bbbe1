package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import java.util.List;
import java.util.Optional;

/**
 * What the chart allows. A resource can choose among its Secrets, but names no path and no image.
 *
 * @param image Mainstay's own
 * @param etcdImage for nodes whose etcd is no static pod or cannot restore; empty if the chart
 *     names none
 * @param secrets that name an off-site store
 * @param keys whether the cluster's keys go off-site too
 * @param etcdSecrets with credentials for an external etcd
 * @param certificates of a stacked etcd, on the nodes
 * @param seLinuxType of the pods; empty for the default of the runtime
 */
public record BackupSettings(
    String image,
    String etcdImage,
    String hostPath,
    List<String> secrets,
    boolean keys,
    List<String> etcdSecrets,
    Certificates certificates,
    String seLinuxType) {

  private static final int USUAL_PORT = 2379;

  public BackupSettings {
    // The chart leaves it out unless it is set.
    seLinuxType = seLinuxType == null ? "" : seLinuxType;
  }

  /** The names may contain $(NODE_NAME). {@code anyOwner}: whether DAC_OVERRIDE is allowed. */
  public record Certificates(
      String hostPath, String ca, String certificate, String key, boolean anyOwner) {}

  /** Each etcd has a folder of its own, because a folder keeps only its newest backups. */
  public String folder(String topology, EtcdTopologySpec spec) {
    return hostPath + subfolder(topology, spec);
  }

  /** Where a node keeps the encryption configurations of the backups in {@link #folder}. */
  static String keptKeys(String topology, EtcdTopologySpec spec) {
    return "/etc/kubernetes/mainstay-keys" + subfolder(topology, spec);
  }

  private static String subfolder(String topology, EtcdTopologySpec spec) {
    return spec.external() == null && spec.stacked().clientPort() == USUAL_PORT
        ? ""
        : "/other/" + topology;
  }

  /** The image to use if a member's own cannot restore, as that of kubeadm 1.34.0 and 1.34.1. */
  public Optional<String> replacementOf(String image) {
    return Optional.of(
            etcdImage.isEmpty() ? image.replaceFirst(":3\\.6\\.4-0(@.*)?$", ":3.6.5-0") : etcdImage)
        .filter(other -> !other.equals(image));
  }

  /** The Secret of the off-site store; empty if there is none, or the chart does not allow it. */
  public Optional<String> store(BackupSpec spec) {
    return Optional.ofNullable(spec.offsite())
        .map(o -> o.secretRef().name())
        .filter(secrets::contains);
  }
}
