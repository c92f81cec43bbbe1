package dev.mainstay.operator.etcd.client;

import dev.mainstay.operator.status.Layout;
import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * A folder with a client certificate, its key and a CA certificate. The folder contains either
 * copies of the host's files, made by a sidecar, or a mounted Secret. The names of the files
 * differ.
 *
 * @param title name of the folder or Secret for messages
 * @param remedy a sentence that says what to do if a file is missing or unusable
 */
public record TlsFiles(
    Path folder, String ca, String certificate, String key, String title, String remedy) {
  // Enough for 500 certificates, but not for a core dump.
  public static final int MAX_BYTES = 1 << 20;

  // Notes of the sidecar. No key of a Secret can have such a name.
  private static final String LAYOUT = "..layout";
  private static final String PROBLEM = "..problem";

  /**
   * The files that the sidecar has copied: {@code ca.crt}, {@code client.crt} and {@code
   * client.key}.
   */
  public static TlsFiles ofHost(Path folder) {
    return new TlsFiles(
        folder,
        "ca.crt",
        "client.crt",
        "client.key",
        folder.toString(),
        "Check the log of the container etcd-certificates, and the chart's value"
            + " etcd.certificates.");
  }

  /**
   * A Secret of type kubernetes.io/tls that the chart mounts at {@code folder}. The folder exists
   * if the chart names the Secret. It is empty while the Secret does not exist.
   */
  public static TlsFiles ofSecret(Path folder, String namespace, String name) {
    return new TlsFiles(
        folder,
        "ca.crt",
        "tls.crt",
        "tls.key",
        "Secret " + namespace + "/" + name,
        "It needs ca.crt (etcd's CA), tls.crt and tls.key (a client certificate and its key), and"
            + " the chart's value etcd.secrets must name it. Changes take effect within two"
            + " minutes.");
  }

  /**
   * The text of the three files. Comparing the text shows every change, which timestamps do not.
   */
  record Content(String ca, String certificate, String key) {
    @Override
    public String toString() {
      // The key must not appear in logs.
      return "Content[" + key.length() + " characters of key]";
    }
  }

  Content read() throws EtcdCallException {
    if (!Files.isDirectory(folder)) {
      throw missing("is not mounted", null);
    }
    return new Content(text(ca), text(certificate), text(key));
  }

  private String text(String name) throws EtcdCallException {
    Path file = folder.resolve(name);
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw missing(name + " is larger than 1 MiB", null);
      }
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException e) {
      throw note(PROBLEM)
          .map(problem -> notCopied(problem, e))
          .orElseGet(() -> missing(name + " does not exist", e));
    } catch (AccessDeniedException e) {
      throw missing(name + " cannot be read: permission denied", e);
    } catch (IOException e) {
      throw missing(name + " cannot be read", e);
    }
  }

  /** Whose certificates the sidecar has copied. This can change while the operator runs. */
  public Layout layout() {
    String found = note(LAYOUT).orElse("");
    return Stream.of(Layout.values())
        .filter(layout -> layout.name().equals(found))
        .findFirst()
        .orElse(Layout.OTHER);
  }

  private Optional<String> note(String name) {
    try {
      return Optional.of(Files.readString(folder.resolve(name)).strip());
    } catch (IOException e) {
      return Optional.empty(); // the sidecar has nothing to say, or does not run
    }
  }

  private static EtcdCallException notCopied(String problem, IOException cause) {
    String remedy =
        problem.endsWith("permission denied")
            ? "Set the chart's value etcd.certificates.anyOwner to true. If it is, SELinux or"
                + " AppArmor on that node blocks the container etcd-certificates. For SELinux,"
                + " set seLinuxType to spc_t."
            : "Set the directory and the files in the chart's value etcd.certificates:"
                + " docs/ports.md#distributions.";
    return new EtcdCallException(
        Failure.CREDENTIALS_MISSING, "cannot read " + problem + ". " + remedy, cause);
  }

  /** The same certificates in the form that each of the two protocols needs. */
  record Credentials(ChannelCredentials grpc, SSLContext https) {}

  /** Throws if the files do not fit together. This can happen while they are being replaced. */
  Credentials credentials(Content content, ServedCertificates served) throws EtcdCallException {
    X509Certificate[] chain = certificates(certificate, content.certificate());
    X509Certificate[] roots = certificates(ca, content.ca());
    try {
      PrivateKey own = PemKeys.parse(content.key());
      if (!matches(own, chain[0])) {
        throw missing(key + " does not belong to " + certificate, null);
      }
      KeyManager[] keys = keyManagers(own, chain).getKeyManagers();
      TrustManager[] trust = served.watching(trustManagers(List.of(roots)).getTrustManagers());
      SSLContext https = SSLContext.getInstance("TLS");
      https.init(keys, trust, null);
      return new Credentials(
          TlsChannelCredentials.newBuilder().keyManager(keys).trustManager(trust).build(), https);
    } catch (GeneralSecurityException | IOException e) {
      throw missing(key + " cannot be used: " + e.getMessage(), e);
    }
  }

  /** The certificates of a PEM file, in its order. */
  public static X509Certificate[] parse(byte[] pem) throws CertificateException {
    if (PemKeys.hasOversizedBlock(new String(pem, StandardCharsets.ISO_8859_1))) {
      throw new CertificateException(PemKeys.OVERSIZED);
    }
    return CertificateFactory.getInstance("X.509")
        .generateCertificates(new ByteArrayInputStream(pem))
        .stream()
        .map(X509Certificate.class::cast)
        .toArray(X509Certificate[]::new);
  }

  /** Returns at least one certificate. */
  private X509Certificate[] certificates(String name, String pem) throws EtcdCallException {
    try {
      X509Certificate[] all = parse(pem.getBytes(StandardCharsets.ISO_8859_1));
      if (all.length == 0) {
        throw missing(name + " holds no certificate", null);
      }
      return all;
    } catch (GeneralSecurityException e) {
      throw missing(name + " holds no certificate: " + e.getMessage(), e);
    }
  }

  private static boolean matches(PrivateKey key, X509Certificate certificate)
      throws GeneralSecurityException {
    String algorithm =
        switch (key.getAlgorithm().toUpperCase(Locale.ROOT)) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> "Ed25519";
        };
    if (!certificate.getPublicKey().getAlgorithm().equals(key.getAlgorithm())) {
      return false;
    }
    byte[] sample = {1, 2, 3};
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update(sample);
    byte[] signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    signature.update(sample);
    return signature.verify(signed);
  }

  private static KeyManagerFactory keyManagers(PrivateKey key, X509Certificate[] chain)
      throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    store.setKeyEntry("client", key, new char[0], chain);
    var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, new char[0]);
    return factory;
  }

  private static TrustManagerFactory trustManagers(Collection<? extends Certificate> roots)
      throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    int i = 0;
    for (Certificate root : roots) {
      store.setCertificateEntry("ca" + i++, root);
    }
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory;
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private EtcdCallException missing(String problem, @Nullable Throwable cause) {
    return new EtcdCallException(
        Failure.CREDENTIALS_MISSING, title + ": " + problem + ". " + remedy, cause);
  }
}
