package dev.mainstay.e2e;

import dev.mainstay.e2e.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The checkout of Mainstay. Tests run in its folder e2e, main classes in any of its folders. */
public final class Checkout {
  private Checkout() {}

  public static Path root() {
    for (Path dir = Path.of("").toAbsolutePath(); dir != null; dir = dir.getParent()) {
      if (Files.exists(dir.resolve("helm/mainstay/Chart.yaml"))) {
        return dir;
      }
    }
    throw new LabException("not inside a checkout of Mainstay");
  }

  /** Returns the text of a file in {@code helm/mainstay/samples}. */
  public static String sample(String file) {
    return read("helm/mainstay/samples/" + file);
  }

  /** The version of the chart. */
  public static String version() {
    return read("helm/mainstay/Chart.yaml").replaceAll("(?s).*\nversion: (\\S+).*", "$1");
  }

  /** Returns the text of a file, by its path in the checkout. */
  public static String read(String file) {
    try {
      return Files.readString(root().resolve(file));
    } catch (IOException e) {
      throw new LabException("cannot read " + file, e);
    }
  }
}
