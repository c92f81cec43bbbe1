package dev.mainstay.operator.testing;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the real programs, such as etcd, that {@code make lab} builds. */
public final class LabPrograms {
  private LabPrograms() {}

  /** The absolute path. If the program is missing, the test is skipped, or fails in CI. */
  public static Path path(String name) {
    var path = Path.of("../../e2e/target/bin", name).toAbsolutePath().normalize();
    if (Files.isExecutable(path)) {
      return path;
    }
    var reason = path + " is missing: run make lab";
    return "required".equals(System.getenv("MAINSTAY_E2E")) ? fail(reason) : abort(reason);
  }
}
