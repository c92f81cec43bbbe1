package dev.mainstay.operator.backup.folder;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.StoreVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The newest version of the off-site Secret that a node has heard of. A restore rolls the Secret
 * back, and with it a recipient or a bucket that was retired since.
 */
public record StoreMemory(Path folder) {
  private static final String FILE = "offsite.seen";

  /** The version that this node or another one knows, if the order's is older. */
  public Optional<StoreVersion> newerThan(BackupOrder order) throws IOException {
    var present = order.store();
    var own =
        Files.exists(folder.resolve(FILE))
            ? Files.readString(folder.resolve(FILE), ISO_8859_1)
            : "";
    return Stream.concat(StoreVersion.parse(own).stream(), Stream.ofNullable(order.newerStore()))
        .filter(known -> present != null && known.supersedes(present))
        .max(Comparator.comparingLong(StoreVersion::revision));
  }

  public void remember(BackupOrder order) throws IOException {
    var newest = newerThan(order).orElse(order.store());
    if (newest != null) {
      DurableFiles.write(
          folder.resolve(FILE), (newest.line() + "\n").getBytes(ISO_8859_1), DurableFiles.PRIVATE);
    }
  }
}
