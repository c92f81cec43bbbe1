package dev.mainstay.operator.backup.folder;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.mainstay.operator.backup.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The encryption configurations that a node's backups need, each under its SHA-256. They are not in
 * the backups' directory, which people copy.
 *
 * <p>NAME.for says which directory has last needed NAME, and only that one deletes it. So no key is
 * lost while the backups wait to be moved, or while their disk is not mounted.
 *
 * @param hostPath of the backups on the node
 */
public record KeptKeys(Path path, Path backups, String hostPath) {
  private static final String FOR = ".for";

  public void keep(byte[] content) throws IOException {
    var name = Digests.sha256(content);
    DurableFiles.chmod(path, DurableFiles.EXECUTABLE);
    claim(name);
    DurableFiles.write(path.resolve(name), content, DurableFiles.PRIVATE);
  }

  /** Deletes the keys that no backup needs any more. */
  public void prune() throws IOException {
    var needed = new BackupFolder(backups).neededKeys();
    for (var name : names(FOR).collect(Collectors.toSet())) {
      var file = path.resolve(name);
      if (needed.contains(name)) {
        claim(name);
      } else if (Files.readString(path.resolve(name + FOR), ISO_8859_1).equals(owner())) {
        Files.deleteIfExists(DurableFiles.draft(file));
        Files.deleteIfExists(file);
        Files.delete(path.resolve(name + FOR));
      }
    }
  }

  public Set<String> fingerprints() {
    return names("").collect(Collectors.toSet());
  }

  private void claim(String name) throws IOException {
    DurableFiles.write(
        path.resolve(name + FOR), owner().getBytes(ISO_8859_1), DurableFiles.PRIVATE);
  }

  /** The inode tells a disk from the directory on which it is mounted. */
  private String owner() throws IOException {
    return Files.getAttribute(backups, "unix:ino") + " " + SafeText.name(hostPath) + "\n";
  }

  private Stream<String> names(String suffix) {
    return Stream.ofNullable(path.toFile().list())
        .flatMap(Stream::of)
        .filter(file -> file.matches("[0-9a-f]{64}" + suffix))
        .map(file -> file.substring(0, 64));
  }
}
