package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.CertificateFile;
import dev.mainstay.api.v1alpha1.BackupStatus.NodeBackups;
import dev.mainstay.operator.protocol.backup.NodeCertificate;
import dev.mainstay.operator.status.CertificateDate;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Timestamps;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The certificates that the backup pods have seen. No other pod may read that directory. */
public final class NodeCertificates {
  private NodeCertificates() {}

  static List<CertificateFile> forStatus(List<NodeCertificate> read) {
    return read.stream()
        .limit(3)
        .map(
            one ->
                new CertificateFile(
                    Excerpt.cut(one.path(), 128),
                    Excerpt.cut(one.notBefore(), 40),
                    Excerpt.cut(one.notAfter(), 40)))
        .toList();
  }

  public static List<CertificateDate> dates(@Nullable BackupStatus status) {
    return Stream.ofNullable(status)
        .flatMap(known -> known.nodes().stream())
        .flatMap(NodeCertificates::dates)
        .toList();
  }

  static Stream<CertificateDate> dates(NodeBackups node) {
    return Stream.ofNullable(node.certificates())
        .flatMap(List::stream)
        .map(file -> date(node.name(), file));
  }

  private static CertificateDate date(String node, CertificateFile file) {
    return Timestamps.parse(file.notBefore())
        .flatMap(
            from ->
                Timestamps.parse(file.notAfter())
                    .map(until -> CertificateDate.inFile(file.path(), node, from, until)))
        .orElseGet(() -> CertificateDate.unreadable(file.path(), node));
  }
}
