package dev.mainstay.operator.etcd.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keys and certificates. An input is tried as a file, and as the content of each kind of block. */
public final class PemFuzzer {
  private static final TlsFiles FILES = TlsFiles.ofHost(TestTls.SOURCE);
  private static final Map<String, String> VALID = new HashMap<>();

  private PemFuzzer() {}

  public static void fuzzerInitialize() throws IOException {
    for (String name :
        List.of(
            "client.crt",
            "client.key",
            "client-pkcs1.key",
            "client-ec.crt",
            "client-ec.key",
            "client-ec-pkcs8.key")) {
      String pem = Files.readString(TestTls.SOURCE.resolve(name));
      VALID.put(name, pem);
      Seeds.add(pem);
      String lastBlock = pem.substring(pem.lastIndexOf("-----BEGIN"));
      Seeds.add(Base64.getMimeDecoder().decode(lastBlock.replaceAll("-----.*", "")));
    }
  }

  public static void fuzzerTestOneInput(byte[] input) {
    String text = new String(input, ISO_8859_1);
    use(text, VALID.get("client-ec.key"));
    useKey(text);
    String content = Base64.getEncoder().encodeToString(input);
    for (String kind : List.of("PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY")) {
      useKey("-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(kind, content, kind));
    }
  }

  private static void useKey(String key) {
    try {
      boolean rsa = PemKeys.parse(key).getAlgorithm().equals("RSA");
      use(VALID.get(rsa ? "client.crt" : "client-ec.crt"), key);
    } catch (GeneralSecurityException e) {
      // It is no key.
    }
  }

  private static void use(String certificate, String key) {
    try {
      var _ =
          FILES.credentials(
              new TlsFiles.Content(certificate, certificate, key), new ServedCertificates());
    } catch (EtcdCallException e) {
      assertThat(e.failure()).isEqualTo(Failure.CREDENTIALS_MISSING);
    }
  }
}
