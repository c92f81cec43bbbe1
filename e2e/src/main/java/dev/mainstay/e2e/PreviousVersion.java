package dev.mainstay.e2e;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The version whose chart and image {@code e2e/lab/previous.sh} has made.
 *
 * @param version empty for a commit that {@code e2e/versions.txt} does not list
 */
public record PreviousVersion(String commit, String version) {
  private static final Path FOLDER = Checkout.root().resolve("e2e/target/lab/previous");

  public static PreviousVersion read() {
    try {
      return new PreviousVersion(
          Files.readString(FOLDER.resolve("commit")).strip(),
          Files.readString(FOLDER.resolve("version")).strip());
    } catch (IOException e) {
      throw new LabException("the previous version is missing. Run: bash e2e/lab/previous.sh", e);
    }
  }

  /** It has no pools, no backups and no lifetimes of addresses, and it redirects by NAT. */
  public boolean isFirst() {
    return version.equals("0.1.0");
  }

  public boolean poolCrashesOldNft() {
    return version.equals("0.2.0");
  }

  /** Version 0.6.0 has added {@code status.warnings}. */
  public boolean writesWarnings() {
    return !version.matches("0\\.[1-5]\\..+");
  }

  public String image() {
    return "mainstay/mainstay:" + tag();
  }

  public Path chart() {
    return FOLDER.resolve("helm/mainstay");
  }

  public Mainstay install(KubeadmCluster cluster) {
    return Mainstay.installFrom(
        chart(), cluster, values("operator.image.tag=" + tag(), "dataplane.image.tag=" + tag()));
  }

  /** Returns these chart values, and those that turn on the features that this version has. */
  public String[] values(String... others) {
    return isFirst()
        ? others
        : Stream.concat(
                Stream.of("addressPools.enabled=true", "backup.enabled=true"), Stream.of(others))
            .toArray(String[]::new);
  }

  public String tag() {
    return "previous-" + commit;
  }
}
