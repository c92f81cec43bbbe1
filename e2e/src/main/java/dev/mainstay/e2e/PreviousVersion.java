package dev.mainstay.e2e;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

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

  public String image() {
    return "mainstay.invalid/mainstay:" + tag();
  }

  public Path chart() {
    return FOLDER.resolve("helm/mainstay");
  }

  /** {@code values}: one {@code --set} argument each. */
  public Mainstay install(KubeadmCluster cluster, String... values) {
    return Mainstay.installFrom(
        chart(), cluster, Helm.withImage(image(), values).toArray(String[]::new));
  }

  public String tag() {
    return "previous-" + commit;
  }
}
