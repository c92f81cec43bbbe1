package dev.mainstay.operator.backup.offsite;

import static dev.mainstay.operator.protocol.backup.BackupFailure.Cause.OFFSITE_FAILED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.mainstay.operator.backup.BackupException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The content of the off-site Secret. No message repeats a refused value, because it may be a
 * secret under the wrong key.
 *
 * @param prefix empty, or ends with a slash
 * @param proxy null for a direct connection
 * @param tls null for an http endpoint
 */
record StoreSettings(
    URI endpoint,
    String bucket,
    String region,
    String prefix,
    String accessKey,
    String secretKey,
    @Nullable URI proxy,
    @Nullable SSLSocketFactory tls) {
  private static final Map<String, String> SPELLINGS =
      Map.of(
          "endpoint", "endpoint(url)?",
          "bucket", "bucket(name)?",
          "accessKey", "accesskey(id)?",
          "secretKey", "secret(access)?key",
          "prefix", "prefix|folder|path|directory");

  static StoreSettings read(Path store) throws BackupException {
    requireKnownSpelling(store);
    var endpoint = endpoint(required(store, "endpoint"));
    var bucket = required(store, "bucket");
    if (!bucket.matches("[A-Za-z0-9][\\w.-]{0,254}")) {
      throw invalid(
          "bucket", "Give only the bucket's name, and put directories into the key prefix.");
    }
    var region = optional(store, "region");
    if (!region.matches("[A-Za-z0-9-]{0,63}")) {
      throw invalid("region", "Give a name such as us-east-1.");
    }
    var accessKey = required(store, "accessKey");
    if (!accessKey.matches("\\p{Graph}+")) {
      throw invalid("accessKey", "Give the key in one line, without spaces.");
    }
    return new StoreSettings(
        endpoint,
        bucket,
        region.isEmpty() ? "us-east-1" : region,
        prefix(optional(store, "prefix")),
        accessKey,
        required(store, "secretKey"),
        proxy(optional(store, "proxy")),
        endpoint.getScheme().equals("https") ? tls(optional(store, "ca.crt")) : null);
  }

  /** Names the store in messages, and leaves the keys out. */
  @Override
  public String toString() {
    return "bucket "
        + bucket
        + " at "
        + endpoint
        + (proxy == null ? "" : " through the proxy " + proxy);
  }

  /** Other keys are allowed, but a setting under a similar name must not be ignored. */
  private static void requireKnownSpelling(Path store) throws BackupException {
    for (var given : requireNonNullElse(store.toFile().list(), new String[0])) {
      for (var key : SPELLINGS.entrySet()) {
        if (given.replaceAll("[-_.]", "").matches("(?i)(aws|s3|etcds3)?(" + key.getValue() + ")")
            && Files.notExists(store.resolve(key.getKey()))) {
          throw new BackupException(
              OFFSITE_FAILED,
              "The off-site Secret has the key %s, which Mainstay does not read. Name it %s."
                  .formatted(given, key.getKey()));
        }
      }
    }
  }

  private static URI endpoint(String text) throws BackupException {
    var remedy =
        "Give a URL such as https://s3.example.com, without a user, password or query."
            + " Put an IPv6 address in brackets.";
    return url("endpoint", text, remedy);
  }

  private static @Nullable URI proxy(String text) throws BackupException {
    if (text.isEmpty()) {
      return null;
    }
    var remedy = "Give an http URL with a port and no user, such as http://proxy.example.com:3128.";
    var uri = url("proxy", text, remedy);
    if (!uri.getScheme().equals("http") || uri.getPort() < 1 || !uri.getRawPath().isEmpty()) {
      throw invalid("proxy", remedy);
    }
    return uri;
  }

  private static URI url(String key, String text, String remedy) throws BackupException {
    try {
      var uri = new URI(text.replaceFirst("/+$", ""));
      if (!("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))
          || uri.getHost() == null
          || uri.getPort() > 65535
          || uri.getRawUserInfo() != null
          || uri.getRawQuery() != null
          || uri.getRawFragment() != null) {
        throw invalid(key, remedy);
      }
      return uri;
    } catch (URISyntaxException e) {
      throw invalid(key, remedy);
    }
  }

  private static String prefix(String text) throws BackupException {
    List<String> folders = Arrays.stream(text.split("/")).filter(part -> !part.isEmpty()).toList();
    if (folders.contains(".")
        || folders.contains("..")
        || text.contains("://")
        || text.length() > 400
        || text.chars().anyMatch(Character::isISOControl)) {
      throw invalid(
          "prefix",
          "Give a short path such as clusters/berlin, without . or .. in it, and no URL.");
    }
    return folders.isEmpty() ? "" : String.join("/", folders) + "/";
  }

  private static SSLSocketFactory tls(String pem) throws BackupException {
    if (pem.isEmpty()) {
      throw new BackupException(
          OFFSITE_FAILED,
          "The off-site Secret has an https endpoint but no key ca.crt, and Mainstay's image trusts"
              + " no public CA. Add the store's CA as ca.crt, or the system bundle"
              + " /etc/ssl/certs/ca-certificates.crt.");
    }
    try {
      var trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, null);
      var in = new ByteArrayInputStream(pem.getBytes(UTF_8));
      for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        trusted.setCertificateEntry("ca-" + trusted.size(), certificate);
      }
      if (trusted.size() == 0) {
        throw new CertificateException("no certificate");
      }
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      var context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException | IOException e) {
      throw invalid("ca.crt", "Give one or more certificates in PEM format.");
    }
  }

  private static String required(Path store, String key) throws BackupException {
    var value = optional(store, key);
    if (value.isEmpty()) {
      throw new BackupException(
          OFFSITE_FAILED,
          "The off-site Secret is missing or has no key "
              + key
              + ". Create it in Mainstay's namespace with endpoint, bucket, accessKey, secretKey"
              + " and recipients.");
    }
    return value;
  }

  private static String optional(Path store, String key) throws BackupException {
    try {
      // Editors on Windows begin a file with a byte order mark.
      var text = new String(Files.readAllBytes(store.resolve(key)), UTF_8);
      var value = text.replace("\uFEFF", "").strip();
      if (value.matches("\".*\"|'.*'")) {
        throw invalid(key, "Remove the quotation marks: kubectl's --from-env-file keeps them.");
      }
      return value;
    } catch (NoSuchFileException e) {
      return "";
    } catch (IOException e) {
      throw new BackupException(
          OFFSITE_FAILED, "The key " + key + " of the off-site Secret cannot be read: " + e, e);
    }
  }

  private static BackupException invalid(String key, String remedy) {
    return new BackupException(
        OFFSITE_FAILED, "The key " + key + " of the off-site Secret is not valid. " + remedy);
  }
}
