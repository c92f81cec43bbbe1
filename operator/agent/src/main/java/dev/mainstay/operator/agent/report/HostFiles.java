package dev.mainstay.operator.agent.report;

import dev.mainstay.operator.agent.node.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Two files that the agent passes on.
 *
 * @param tokens digests of the tokens that may read the status
 * @param kubelet the kubelet's own configuration
 */
public record HostFiles(Path tokens, Path kubelet) {
  private static final Pattern SERVER = Pattern.compile("^ *server: *(.*)$", Pattern.MULTILINE);
  private static final Pattern UNUSUAL = Pattern.compile("[^A-Za-z0-9.:/_\\[\\]-]");
  private static final Pattern SPACE = Pattern.compile("\\s+");
  private static final int LONGEST = 200;

  /** Without the file, nobody from another host may read the status. */
  public List<String> acceptedTokens() {
    return acceptedTokens(tokens);
  }

  public static List<String> acceptedTokens(Path tokens) {
    String text = RunFolder.read(tokens);
    return text == null || text.isBlank() ? List.of() : List.of(SPACE.split(text.strip(), -1));
  }

  /** The API server's URL in the kubelet's configuration; empty text if it is unknown. */
  public String kubeletServer() {
    try {
      // A file without a name was replaced. What is mounted here is then not what the kubelet
      // reads.
      if (!Files.isRegularFile(kubelet) || (int) Files.getAttribute(kubelet, "unix:nlink") == 0) {
        return "";
      }
    } catch (IOException e) {
      return "";
    }
    Matcher server = SERVER.matcher(String.valueOf(RunFolder.read(kubelet)));
    if (!server.find()) {
      return "";
    }
    String url = UNUSUAL.matcher(server.group(1)).replaceAll("");
    return url.substring(0, Math.min(LONGEST, url.length()));
  }
}
