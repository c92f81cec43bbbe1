package dev.mainstay.operator.endpoint.kubevip;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Versions of kube-vip that must not run, because their defects are known. */
final class Versions {
  private static final Pattern TAG = Pattern.compile(":v(\\d+)\\.(\\d+)\\.(\\d+)(@|$)");

  private Versions() {}

  /** Why this image must not run. Empty if nothing is known against it, or if it has no version. */
  static Optional<String> defect(String image) {
    Matcher tag = TAG.matcher(image);
    if (!tag.find()) {
      return Optional.empty();
    }
    int version =
        Integer.parseInt(tag.group(1)) * 10_000
            + Integer.parseInt(tag.group(2)) * 100
            + Integer.parseInt(tag.group(3));
    if (version < 1_02_01) {
      return Optional.of(
          "a kube-vip before v1.2.1 may hang after its election, and then no node holds the address"
              + " (kube-vip issue 1590)");
    }
    return version == 1_02_02
        ? Optional.of(
            "kube-vip v1.2.2 may wait for ever for an API server that needs the address (kube-vip"
                + " issue 1654)")
        : Optional.empty();
  }
}
