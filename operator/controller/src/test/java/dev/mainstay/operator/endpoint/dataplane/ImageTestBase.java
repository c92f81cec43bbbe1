package dev.mainstay.operator.endpoint.dataplane;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A test that runs a script in {@link DataPlaneImage}. */
abstract class ImageTestBase {
  /** Has the files that the script finds in {@code /check}. */
  @TempDir Path directory;

  @BeforeEach
  void imageIsThere() {
    DataPlaneImage.assumeThere();
  }
}
