package dev.mainstay.operator.backup.folder;

import dev.mainstay.operator.protocol.backup.ProvenBackup;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The file NAME.info: lines of key=value, which the restore script reads too. It is stored data, so
 * every later version must read format 1.
 *
 * @param members see {@link SafeText#members}
 * @param fingerprints SHA-256 of the cluster's key files, by the keys in {@link #FINGERPRINTS}
 * @param kubernetesVersion of the node's API server; empty if it is not known
 * @param requested whether somebody has asked for the backup
 * @param limitable false for the backups of versions without a limit on the history
 */
public record BackupInfo(
    ProvenBackup backup,
    String node,
    String clusterId,
    String etcdVersion,
    String members,
    Map<String, String> fingerprints,
    String kubernetesVersion,
    boolean requested,
    boolean limitable) {
  public static final String CA = "ca-sha256";
  public static final String SERVICE_ACCOUNT = "sa-sha256";
  public static final String ENCRYPTION = "encryption-sha256";

  /** Has the value "true" in place of a fingerprint if the API server has encrypted nothing. */
  public static final String UNENCRYPTED = "unencrypted";

  private static final List<String> FINGERPRINTS =
      List.of(CA, SERVICE_ACCOUNT, ENCRYPTION, UNENCRYPTED);

  /** The numbers go into a status, and readers of JSON round larger ones. */
  private static final long MAX_NUMBER = (1L << 53) - 1;

  public String text() {
    var lines =
        new ArrayList<>(
            List.of(
                "format=1",
                "name=" + backup.name(),
                "time=" + backup.time(),
                "node=" + SafeText.name(node),
                "member=" + SafeText.name(backup.member()),
                "cluster-id=" + SafeText.name(clusterId),
                "etcd-version=" + SafeText.name(etcdVersion),
                "revision=" + backup.revision(),
                "keys=" + backup.keys(),
                "bytes=" + backup.bytes(),
                "sha256=" + backup.sha256(),
                "save-millis=" + backup.saveMillis(),
                "restore-millis=" + backup.restoreMillis(),
                "prove-millis=" + backup.proveMillis(),
                "keys-compared=" + backup.keysCompared(),
                "members=" + members));
    FINGERPRINTS.stream()
        .filter(fingerprints::containsKey)
        .forEach(key -> lines.add(key + "=" + fingerprints.get(key)));
    if (!kubernetesVersion.isEmpty()) {
      lines.add("kubernetes-version=" + SafeText.name(kubernetesVersion));
    }
    if (requested) {
      lines.add("requested=true");
    }
    if (limitable) {
      lines.add("limitable=true");
    }
    return String.join("\n", lines) + "\n";
  }

  /** Returns nothing if the text is damaged or has a later format. Unknown keys are ignored. */
  public static Optional<BackupInfo> parse(String text) {
    var values = new HashMap<String, String>();
    text.lines()
        .map(line -> line.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> values.putIfAbsent(pair[0], pair[1]));
    if (!"1".equals(values.get("format"))) {
      return Optional.empty();
    }
    try {
      var time = matching(values, "time", "[0-9-]{10}T[0-9:]{8}Z");
      var backup =
          new ProvenBackup(
              matching(values, "name", BackupName.PATTERN),
              Instant.parse(time).toString(),
              SafeText.name(values.getOrDefault("member", "")),
              number(values, "revision"),
              number(values, "keys"),
              number(values, "bytes"),
              matching(values, "sha256", "[0-9a-f]{64}"),
              number(values, "save-millis"),
              number(values, "restore-millis"),
              number(values, "prove-millis"),
              number(values, "keys-compared"));
      var fingerprints = new HashMap<>(values);
      fingerprints.keySet().retainAll(FINGERPRINTS);
      return Optional.of(
          new BackupInfo(
              backup,
              values.getOrDefault("node", ""),
              values.getOrDefault("cluster-id", ""),
              values.getOrDefault("etcd-version", ""),
              values.getOrDefault("members", ""),
              Map.copyOf(fingerprints),
              values.getOrDefault("kubernetes-version", ""),
              "true".equals(values.get("requested")),
              "true".equals(values.get("limitable"))));
    } catch (IllegalArgumentException | DateTimeParseException _) {
      return Optional.empty();
    }
  }

  private static long number(Map<String, String> values, String key) {
    long number = Long.parseLong(matching(values, key, "[0-9]{1,16}"));
    if (number > MAX_NUMBER) {
      throw new IllegalArgumentException(key + " is too large");
    }
    return number;
  }

  private static String matching(Map<String, String> values, String key, String pattern) {
    var value = values.get(key);
    if (value == null || !value.matches(pattern)) {
      throw new IllegalArgumentException(key + " is missing or damaged");
    }
    return value;
  }
}
