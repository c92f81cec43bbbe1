package dev.mainstay.e2e.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A chart that has Mainstay's chart as its dependency. */
public final class ParentChart {
  private ParentChart() {}

  /**
   * Writes the chart into an empty folder, and returns the folder.
   *
   * @param alias the key under which the parent has Mainstay's values
   */
  public static Path write(Path folder, String alias) throws IOException {
    Files.writeString(
        folder.resolve("Chart.yaml"),
        """
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
        - {name: mainstay, version: ">=0.0.0", alias: %1$s, condition: %1$s.enabled}
        """
            .formatted(alias));
    Files.writeString(
        folder.resolve("values.yaml"),
        """
        global: {imageRegistry: null, imagePullSecrets: null, storageClass: fast}
        %s: {enabled: true, image: {repository: mainstay.invalid/mainstay, tag: dev}}
        """
            .formatted(alias));
    var _ = Chart.copyTo(Files.createDirectory(folder.resolve("charts")).resolve("mainstay"));
    return folder;
  }
}
