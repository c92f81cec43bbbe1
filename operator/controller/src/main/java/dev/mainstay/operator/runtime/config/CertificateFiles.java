package dev.mainstay.operator.runtime.config;

import dev.mainstay.operator.etcd.client.TlsFiles;
import dev.mainstay.operator.status.CertificateDate;
import dev.mainstay.operator.status.CertificateDate.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads the dates of the certificates that are mounted into this replica.
 *
 * @param clusterCa the file with the API servers' CA; null outside a cluster
 * @param secrets for each EtcdTopology, the name of its Secret; empty text for the node's files
 */
public record CertificateFiles(
    Settings settings, @Nullable String clusterCa, List<String> secrets) {
  /** Leaves out what cannot be read. {@code served}: the API servers' certificates. */
  public List<CertificateDate> dates(List<X509Certificate> served) {
    List<CertificateDate> dates = new ArrayList<>();
    Optional.ofNullable(clusterCa)
        .flatMap(file -> authority(Path.of(file), served))
        .ifPresent(ca -> dates.add(CertificateDate.of(Kind.CLUSTER_CA, settings.node(), ca)));
    for (String secret : secrets.isEmpty() ? List.of("") : new TreeSet<>(secrets)) {
      TlsFiles files = settings.etcdCredentials(secret);
      boolean own = secret.isEmpty();
      String place = own ? settings.node() : files.title();
      List<X509Certificate> chain = read(files.folder().resolve(files.certificate()));
      authority(files.folder().resolve(files.ca()), chain)
          .map(ca -> CertificateDate.of(own ? Kind.ETCD_CA : Kind.ETCD_CA_IN_SECRET, place, ca))
          .ifPresent(dates::add);
      if (!chain.isEmpty()) {
        Kind kind = own ? Kind.ETCD_CLIENT : Kind.ETCD_CLIENT_IN_SECRET;
        dates.add(CertificateDate.of(kind, place, chain.getFirst()));
      }
    }
    return dates;
  }

  /** The CAs of the API servers; none if they cannot be read. */
  public List<X509Certificate> clusterAuthorities() {
    return clusterCa == null ? List.of() : read(Path.of(clusterCa));
  }

  /** A file may also have unrelated and replaced CAs, so the issuer that lasts longest counts. */
  private static Optional<X509Certificate> authority(Path file, List<X509Certificate> issued) {
    var issuers = issued.stream().map(X509Certificate::getIssuerX500Principal).toList();
    return read(file).stream()
        .max(
            Comparator.comparing(
                    (X509Certificate ca) -> issuers.contains(ca.getSubjectX500Principal()))
                .thenComparing(ca -> ca.getNotAfter().toInstant()));
  }

  private static List<X509Certificate> read(Path file) {
    try (InputStream pem = Files.newInputStream(file)) {
      return List.of(TlsFiles.parse(pem.readNBytes(TlsFiles.MAX_BYTES)));
    } catch (IOException | CertificateException e) {
      return List.of(); // the client that needs the file reports what is wrong with it
    }
  }
}
