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
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads when the certificates of kubeadm's directory expire. Only kubeadm's own names count,
 * because people keep expired copies beside them.
 */
final class KubeadmCertificates {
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

  private KubeadmCertificates() {}

  /**
   * The certificate and the CA that expire first, and the first file that cannot be read. {@code
   * kubernetes}: the node's directory.
   */
  static List<NodeCertificate> read(Path kubernetes) {
    List<NodeCertificate> unreadable = new ArrayList<>();
    // A certificate is followed by its chain. In a file of CAs, the new one follows a rotation.
    var others = OTHERS.stream().flatMap(name -> in(kubernetes, name, unreadable).limit(1));
    var authorities =
        AUTHORITIES.stream()
            .flatMap(name -> in(kubernetes, name, unreadable).max(BY_EXPIRY).stream());
    var first = Stream.of(others, authorities).flatMap(all -> all.min(BY_EXPIRY).stream()).toList();
    return Stream.concat(first.stream(), unreadable.stream().limit(1)).toList();
  }

  private static Stream<NodeCertificate> in(
      Path kubernetes, String name, List<NodeCertificate> unreadable) {
    var file = kubernetes.resolve(name);
    String path = "/etc/kubernetes/" + name;
    if (!Files.isRegularFile(file)) {
      return Stream.empty();
    }
    try (var in = Files.newInputStream(file)) {
      var content = in.readNBytes(MAX_BYTES);
      if (name.endsWith(".conf") && content.length > 0) {
        var embedded = EMBEDDED.matcher(new String(content, ISO_8859_1));
        if (!embedded.find()) {
          return Stream.empty(); // it names a file, such as the kubelet's rotating certificate
        }
        content = Base64.getDecoder().decode(embedded.group(1));
      }
      var found =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(content));
      if (found.isEmpty()) {
        throw new CertificateException("empty");
      }
      return found.stream()
          .map(X509Certificate.class::cast)
          .map(
              one ->
                  new NodeCertificate(
                      path,
                      one.getNotBefore().toInstant().toString(),
                      one.getNotAfter().toInstant().toString()));
    } catch (IOException | CertificateException | IllegalArgumentException _) {
      unreadable.add(new NodeCertificate(path, "", ""));
      return Stream.empty();
    }
  }
}
