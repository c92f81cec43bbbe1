package dev.mainstay.operator.agent.config;

import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The volume with the keepalived configurations of all nodes, which the kubelet updates. */
public record ConfigFolder(Path folder, String node) {
  private Path own() {
    return folder.resolve(node + ".conf");
  }

  /** This node's text; null if there is none, or if it cannot be read now. */
  public @Nullable String text() {
    return RunFolder.read(own());
  }

  /**
   * Whether this node is no longer part of the endpoint. An empty folder says nothing about that,
   * because somebody may have deleted the ConfigMap. When the last node leaves, the operator writes
   * the file {@code removed}.
   */
  public boolean leftOut() {
    // A file that exists but cannot be read now is not missing.
    return Files.notExists(own())
        && (Files.exists(folder.resolve("removed")) || !others().isEmpty());
  }

  /** What the operator wrote when it removed the endpoint; empty text if it did not. */
  public String removed() {
    String text = RunFolder.read(folder.resolve("removed"));
    return text == null ? "" : text;
  }

  /**
   * Whether the keepalived of another node has been told to manage the address. The operator tells
   * the others only when the node that has the address is its holder.
   */
  public boolean servedElsewhere(Vip vip) {
    return others().stream()
        .map(NodeConfig::read)
        .anyMatch(other -> other.awaitedPort().isEmpty() && other.has(vip.address()));
  }

  /** The configurations of all nodes. */
  public List<NodeConfig> all() {
    return Stream.concat(Stream.ofNullable(text()), others().stream())
        .map(NodeConfig::read)
        .toList();
  }

  private List<String> others() {
    List<String> texts = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.conf")) {
      for (Path file : files) {
        String text = file.equals(own()) ? null : RunFolder.read(file);
        if (text != null) {
          texts.add(text);
        }
      }
    } catch (IOException e) {
      return texts; // the folder is mounted later, or not at all
    }
    return texts;
  }
}
