package dev.mainstay.operator.endpoint.dataplane;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A test that runs a script in {@link DataPlaneImage}. */
@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
abstract class ImageTestBase {
  /** Has the files that the script finds in {@code /check}. */
  @TempDir Path directory;

  @BeforeEach
  void imageIsThere() {
    DataPlaneImage.assumeThere();
  }
}
