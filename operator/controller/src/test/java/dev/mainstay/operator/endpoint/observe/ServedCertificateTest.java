package dev.mainstay.operator.endpoint.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.client.TlsFiles;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServedCertificateTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final IpAddress VIP = IpAddress.of("192.0.2.100");
  private static final String NAME = "api.example.com";

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          # CERTIFICATES                   | REFUSED
          good good good                   | {}
          good no-ip good                  | {cp-2=lacks virtual IP 192.0.2.100}
          good good expired                | {cp-3=has expired}
          early good good                  | {cp-1=is not valid yet}
          good other-ca good               | {cp-2=is not signed by the cluster's CA}
          good no-name good                | {cp-2=lacks the name api.example.com}
          good no-name+wildcard good       | {}
          good no-alias good               | {}
          no-ip no-ip no-ip                | {}
          no-ip no-ip+expired no-ip        | {cp-2=has expired}
          good no-ip no-ip                 | {}
          expired expired expired          | {}
          good expired no-ip               | {}
          good expired unknown             | {}
          good expired                     | {}
          good expired good other-ca good  | {cp-2=has expired, cp-4=is not signed by the cluster's CA}
          """)
  void onlyAMinorityIsRefused(String certificates, String refused) {
    // Given
    String[] each = certificates.split(" ", -1);
    Map<String, ServedCertificate> served = new HashMap<>();
    for (int i = 0; i < each.length; i++) {
      if (!each[i].equals("unknown")) {
        served.put("cp-" + (i + 1), certificate(each[i]));
      }
    }

    // When, Then
    assertThat(ServedCertificate.refused(served, each.length, List.of(VIP), NAME::equals, NOW))
        .hasToString(refused);
  }

  @Test
  void noNameIsResolvedWhileAllHaveTheSame() {
    // Given
    var served = Map.of("cp-1", certificate("good"), "cp-2", certificate("good"));
    List<String> asked = new ArrayList<>();

    // When
    var _ = ServedCertificate.refused(served, 2, List.of(VIP), asked::add, NOW);

    // Then
    assertThat(asked).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"ca, true", "other-ca, false"})
  void signatureIsVerified(String authority, boolean signed) throws Exception {
    var seen = new CertificateReader.Seen(Set.of(), Set.of(), read("server"));

    assertThat(seen.isSignedBy(read(authority))).isEqualTo(signed);
  }

  private static List<X509Certificate> read(String name) throws Exception {
    return List.of(
        TlsFiles.parse(Files.readAllBytes(Path.of("src/test/resources/etcd-tls", name + ".crt"))));
  }

  private static ServedCertificate certificate(String flaws) {
    return new ServedCertificate(
        flaws.contains("no-ip") ? Set.of() : Set.of(VIP),
        Set.of(
            flaws.contains("wildcard")
                ? "*.example.com"
                : flaws.contains("no-name") ? "node" : NAME,
            flaws.contains("no-alias") ? "kubernetes" : "unused.example.org"),
        NOW.plusSeconds(flaws.contains("early") ? 1 : -100),
        NOW.plusSeconds(flaws.contains("expired") ? -1 : 100),
        !flaws.contains("other-ca"));
  }
}
