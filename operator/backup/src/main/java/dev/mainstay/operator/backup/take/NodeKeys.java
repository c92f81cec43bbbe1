package dev.mainstay.operator.backup.take;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.mainstay.operator.backup.Digests;
import dev.mainstay.operator.backup.folder.BackupInfo;
import dev.mainstay.operator.backup.offsite.ClusterKeys;
import dev.mainstay.operator.protocol.backup.KeyChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The files of a node that the data in etcd depends on. Backups are compared only with their own
 * node, because equivalent files of two nodes need not have the same bytes.
 *
 * @param fingerprints see {@link BackupInfo#fingerprints}
 * @param hasManifest whether the API server's manifest, which names the encryption configuration,
 *     is there
 * @param readsPlainText whether the API server accepts data that is not encrypted
 * @param encryptionConfig its bytes as ISO 8859-1; null if there is none, or it cannot be read
 */
record NodeKeys(
    Map<String, String> fingerprints,
    boolean hasManifest,
    boolean readsPlainText,
    @Nullable String encryptionConfig) {
  /** For an external etcd. */
  static final NodeKeys NONE = new NodeKeys(Map.of(), false, true, null);

  private static final int MAX_FILE_BYTES = 1 << 20;

  /** {@code kubernetes}: where the node's /etc/kubernetes is mounted. */
  static NodeKeys read(Path kubernetes, Consumer<String> log) {
    var files = new HashMap<String, Path>();
    files.put(BackupInfo.CA, kubernetes.resolve("pki/ca.crt"));
    files.put(BackupInfo.SERVICE_ACCOUNT, kubernetes.resolve("pki/sa.pub"));
    ClusterKeys.encryptionConfig(kubernetes)
        .ifPresent(file -> files.put(BackupInfo.ENCRYPTION, file));
    var fingerprints = new HashMap<String, String>();
    String config = null;
    for (var file : files.entrySet()) {
      // One reading, so that the kept file is the one that the backup names.
      try (var in = Files.newInputStream(file.getValue())) {
        var content = in.readNBytes(MAX_FILE_BYTES);
        if (in.read() >= 0) {
          throw new IOException("the file is larger than 1 MiB");
        }
        fingerprints.put(file.getKey(), Digests.sha256(content));
        if (file.getKey().equals(BackupInfo.ENCRYPTION)) {
          config = new String(content, ISO_8859_1);
        }
      } catch (IOException e) {
        log.accept("The node has no " + file.getKey() + ": " + e);
      }
    }
    boolean hasManifest = true;
    try {
      var manifest = Files.readString(kubernetes.resolve(ClusterKeys.API_SERVER), ISO_8859_1);
      if (manifest.contains("etcd-servers") && !manifest.contains("encryption-provider-config")) {
        fingerprints.put(BackupInfo.UNENCRYPTED, "true");
      }
    } catch (IOException _) {
      hasManifest = false;
    }
    return new NodeKeys(
        Map.copyOf(fingerprints),
        hasManifest,
        config == null || eachResourceHasIdentity(config),
        config);
  }

  /** Without the keys. */
  @Override
  public String toString() {
    return fingerprints.toString();
  }

  /** Changes with any of the files; null while the manifest is moved away. */
  @Nullable String digest() {
    var text = new TreeMap<>(fingerprints).toString();
    return hasManifest ? Digests.sha256(text.getBytes(UTF_8)).substring(0, 16) : null;
  }

  /**
   * The backups that may need a file which the node has lost. Empty if that cannot be told now:
   * people move a manifest away to restart the API server.
   *
   * @param kept fingerprints of the encryption configurations that the node has kept
   */
  Optional<List<KeyChange>> changesSince(List<BackupInfo> backups, Set<String> kept) {
    if (!hasManifest && backups.stream().anyMatch(NodeKeys::hadManifest)) {
      return Optional.empty();
    }
    var changes = new ArrayList<KeyChange>();
    for (KeyChange.Key key : KeyChange.Key.values()) {
      var times =
          backups.stream()
              .filter(info -> changed(key, info.fingerprints(), kept))
              .map(info -> info.backup().time())
              .sorted()
              .toList();
      if (!times.isEmpty()) {
        changes.add(new KeyChange(key, times.size(), times.getFirst(), times.getLast()));
      }
    }
    return Optional.of(changes);
  }

  private static boolean hadManifest(BackupInfo info) {
    return !info.kubernetesVersion().isEmpty()
        || info.fingerprints().containsKey(BackupInfo.ENCRYPTION);
  }

  private boolean changed(KeyChange.Key key, Map<String, String> then, Set<String> kept) {
    String name =
        switch (key) {
          case ENCRYPTION -> BackupInfo.ENCRYPTION;
          case CA -> BackupInfo.CA;
          case SERVICE_ACCOUNT -> BackupInfo.SERVICE_ACCOUNT;
        };
    String old = then.get(name);
    if (old != null) {
      return !old.equals(fingerprints.get(name)) && !kept.contains(old);
    }
    // A backup from before encryption was enabled needs the provider identity. The script
    // sees to that if the backup has the mark.
    return key == KeyChange.Key.ENCRYPTION
        && !then.isEmpty()
        && !then.containsKey(BackupInfo.UNENCRYPTED)
        && !readsPlainText;
  }

  private static boolean eachResourceHasIdentity(String config) {
    var text = config.replaceAll("#[^\r\n]*", "");
    return fields("identity", text) >= fields("providers", text);
  }

  private static long fields(String name, String yaml) {
    return Pattern.compile("\\b" + name + "[\"']? *:").matcher(yaml).results().count();
  }
}
