package dev.mainstay.operator.backup.take;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.mainstay.operator.protocol.backup.NodeCertificate;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads when the certificates of kubeadm's directory expire. Only kubeadm's own names count,
 * because people keep expired copies beside them.
 */
final class NodeCertificates {
  private static final List<String> AUTHORITIES =
      List.of("pki/ca.crt", "pki/front-proxy-ca.crt", "pki/etcd/ca.crt");
  private static final List<String> OTHERS =
      List.of(
          "pki/apiserver-etcd-client.crt",
          "pki/apiserver-kubelet-client.crt",
          "pki/front-proxy-client.crt",
          "pki/apiserver.crt",
          "pki/etcd/server.crt",
          "pki/etcd/peer.crt",
          "pki/etcd/healthcheck-client.crt",
          "controller-manager.conf",
          "scheduler.conf",
          "kubelet.conf",
          "admin.conf",
          "super-admin.conf");
  private static final Pattern EMBEDDED =
      Pattern.compile(
          "(?m)^[^#\\r\\n]*?client-certificate-data[\"']?\\s*:\\s*[\"']?([A-Za-z0-9+/=]+)");
  private static final int MAX_BYTES = 64 << 10;
  private static final Comparator<NodeCertificate> BY_EXPIRY =
      Comparator.comparing(NodeCertificate::notAfter);

  private NodeCertificates() {}

  /** The certificate and the CA that expire first. {@code kubernetes}: the node's directory. */
  static List<NodeCertificate> read(Path kubernetes, Consumer<String> log) {
    // A certificate is followed by its chain. In a file of CAs, the new one follows a rotation.
    var others = OTHERS.stream().flatMap(name -> in(kubernetes, name, log).limit(1));
    var authorities =
        AUTHORITIES.stream().flatMap(name -> in(kubernetes, name, log).max(BY_EXPIRY).stream());
    return Stream.of(others, authorities).flatMap(all -> all.min(BY_EXPIRY).stream()).toList();
  }

  private static Stream<NodeCertificate> in(Path kubernetes, String name, Consumer<String> log) {
    var file = kubernetes.resolve(name);
    if (!Files.isRegularFile(file)) {
      return Stream.empty();
    }
    try (var in = Files.newInputStream(file)) {
      var content = in.readNBytes(MAX_BYTES);
      if (name.endsWith(".conf")) {
        var embedded = EMBEDDED.matcher(new String(content, ISO_8859_1));
        content = Base64.getDecoder().decode(embedded.find() ? embedded.group(1) : "");
      }
      return CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(content))
          .stream()
          .map(X509Certificate.class::cast)
          .map(
              one ->
                  new NodeCertificate(
                      "/etc/kubernetes/" + name,
                      one.getNotBefore().toInstant().toString(),
                      one.getNotAfter().toInstant().toString()));
    } catch (IOException | CertificateException | IllegalArgumentException e) {
      log.accept("The certificate in " + name + " cannot be read: " + e.getClass().getSimpleName());
      return Stream.empty();
    }
  }
}
