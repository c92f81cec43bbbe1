package dev.mainstay.e2e.peers;

import dev.mainstay.e2e.lab.Images;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** MetalLB, as {@code e2e/lab/setup.sh service-peers} builds it. */
public final class MetalLb {
  public static final String IMAGE = "mainstay/lab-metallb:dev";

  private MetalLb() {}

  /** Returns those of its release. Its webhook only checks the configuration, and is left out. */
  public static String manifests() {
    var _ = Images.id(IMAGE); // says so if the image is missing
    String released =
        Images.run(IMAGE, Duration.ofMinutes(3), List.of())
            .orThrow("reading manifests from " + IMAGE);
    return Stream.of(released.split("\n---\n", -1))
        .filter(document -> !document.contains("\nkind: ValidatingWebhookConfiguration\n"))
        .collect(Collectors.joining("\n---\n"))
        .replaceAll(
            "( +)image: \\S+/(controller|speaker):\\S+", "$1image: " + IMAGE + "\n$1command: [/$2]")
        .replace("[/controller]", "[/controller, --webhook-mode=disabled]");
  }
}
