package dev.mainstay.operator.backup.offsite;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads which files a manifest or a configuration of the control plane names. */
final class FileReferences {
  private static final Pattern COMMENT = Pattern.compile("(?m)(^|[ \\t])#.*$");
  private static final String VALUE = "[\"']?([^\\s\"',}\\]]*)";
  private static final Pattern ENCRYPTION = flags("encryption-provider-config");

  /** Inputs that kubeadm does not make. A rule for all paths would also send the audit log. */
  private static final Pattern INPUTS =
      flags(
          "config",
          "[a-z-]+-config-file",
          "[a-z-]+-policy-file",
          "(?:authentication|authorization|cloud)-config",
          "oidc-ca-file",
          "token-auth-file",
          "service-account-[a-z-]*key-file");

  /** Of kubeconfigs, and of the configurations for admission, authorization and egress. */
  private static final Pattern FIELDS =
      Pattern.compile(
          "(?<![\\w-])(?:path|kubeConfigFile|certificate-authority|client-certificate|client-key"
              + "|tokenFile|caBundle|clientCert|clientKey)\"?:[ \\t]*"
              + VALUE);

  private FileReferences() {}

  /** The API server uses the last value of a repeated flag. */
  static Optional<String> encryptionConfig(Path manifest) throws IOException {
    return find(ENCRYPTION, manifest).reversed().stream().findFirst().filter(v -> !v.isEmpty());
  }

  static List<String> inManifest(Path manifest) throws IOException {
    return find(INPUTS, manifest).stream().filter(value -> !value.isEmpty()).toList();
  }

  /** A relative path begins at the folder of {@code config}. */
  static List<String> inConfig(Path config) throws IOException {
    return find(FIELDS, config).stream().filter(value -> !value.isEmpty()).toList();
  }

  /** The value follows an equals sign, or is the next item of the list of arguments. */
  private static Pattern flags(String... names) {
    return Pattern.compile(
        "--(?:" + String.join("|", names) + ")(?:=|[\"']?(?:\\s*,|\\s+-)?\\s+|[\"'],)" + VALUE);
  }

  private static List<String> find(Pattern pattern, Path file) throws IOException {
    if (Files.notExists(file)) {
      return List.of();
    }
    var text = COMMENT.matcher(new String(Files.readAllBytes(file), UTF_8)).replaceAll("");
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}
