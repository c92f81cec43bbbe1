package dev.mainstay.operator.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.testing.FreePorts;
import dev.mainstay.operator.testing.LabPrograms;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** A real S3 server on loopback. It checks signatures, and keeps each object as a plain file. */
final class Versitygw implements AutoCloseable {
  final Path data;
  final String endpoint;
  private final Process process;

  private Versitygw(Path folder, String scheme, IpAddress address, String... options)
      throws IOException {
    var program = LabPrograms.path("versitygw").toString();
    data = Files.createDirectories(folder.resolve("data"));
    int port = FreePorts.next();
    endpoint = scheme + "://" + address.withPort(port);
    var command = new ArrayList<>(List.of(program, "--port", address.withPort(port)));
    command.addAll(List.of("--access", NodeFixture.ACCESS_KEY, "--secret", NodeFixture.SECRET_KEY));
    command.addAll(List.of(options));
    command.addAll(List.of("posix", data.toString()));
    var log = folder.resolve("log");
    process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .failFast(() -> assertThat(process.isAlive()).as(Files.readString(log)).isTrue())
          .untilAsserted(() -> new Socket(address.inet(), port).close());
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  static Versitygw start(Path folder) throws IOException {
    return new Versitygw(folder, "http", IpAddress.of("127.0.0.1"));
  }

  /** The certificate is in the file tls.crt of {@code folder}. */
  static Versitygw startWithTls(Path folder, IpAddress address) throws Exception {
    var certificate = newCertificate(folder).toString();
    var key = folder.resolve("tls.key").toString();
    return new Versitygw(folder, "https", address, "--cert", certificate, "--key", key);
  }

  /** Writes the self-signed tls.crt for 127.0.0.1 and ::1, and tls.key. */
  static Path newCertificate(Path folder) throws Exception {
    var file = Files.createDirectories(folder).resolve("tls.p12");
    var password = "password";
    var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    NodeFixture.run(
        keytool,
        "-genkeypair",
        "-alias",
        "tls",
        "-keyalg",
        "EC",
        "-dname",
        "CN=store",
        "-ext",
        "san=ip:127.0.0.1,ip:::1",
        "-keystore",
        file.toString(),
        "-storepass",
        password);
    var keys = KeyStore.getInstance(file.toFile(), password.toCharArray());
    var key = keys.getKey("tls", password.toCharArray());
    Files.writeString(folder.resolve("tls.key"), pem("PRIVATE KEY", key.getEncoded()));
    return Files.writeString(
        folder.resolve("tls.crt"), pem("CERTIFICATE", keys.getCertificate("tls").getEncoded()));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  private static String pem(String type, byte[] bytes) {
    var text = Base64.getMimeEncoder().encodeToString(bytes);
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(type, text, type);
  }
}
