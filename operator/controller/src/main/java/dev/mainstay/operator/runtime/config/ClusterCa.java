package dev.mainstay.operator.runtime.config;

import dev.mainstay.operator.protocol.config.ConfigHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hash of the certificate authorities of the API servers. HAProxy reads them only when it starts,
 * so its pods must be replaced when they change. The file of the operator and that of HAProxy come
 * from the same ConfigMap.
 */
public final class ClusterCa implements Supplier<String> {
  private final @Nullable Path file;
  private volatile String last = "";

  /** {@code file}: a PEM file; null outside a cluster. */
  public ClusterCa(@Nullable String file) {
    this.file = file == null ? null : Path.of(file);
  }

  /** The hash of the last version that could be read; empty if there was none. */
  @Override
  public String get() {
    if (file != null) {
      try {
        last = ConfigHash.of(Files.readString(file));
      } catch (IOException e) {
        return last; // the kubelet is replacing the file, or this is not a pod
      }
    }
    return last;
  }
}
