package dev.mainstay.e2e.chaos;

import java.util.List;

/** What a check has found wrong. It has passed if there is no line. */
record Findings(List<String> lines) {
  void orThrow() {
    if (!lines.isEmpty()) {
      throw new AssertionError(String.join("\n", lines));
    }
  }
}
