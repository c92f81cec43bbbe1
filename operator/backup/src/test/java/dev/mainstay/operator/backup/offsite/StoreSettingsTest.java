package dev.mainstay.operator.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.protocol.backup.SendResult;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoreSettingsTest {
  private NodeFixture node;

  @BeforeEach
  void createNode(@TempDir Path folder) throws IOException {
    node = new NodeFixture(folder);
    node.useStore("https://127.0.0.1:1", "backups");
  }

  @ParameterizedTest
  @CsvSource({
    "endpoint, '', has no key endpoint",
    "endpoint, HUSH, endpoint of the off-site Secret is not valid",
    "endpoint, http://ann:HUSH@127.0.0.1:1, endpoint of the off-site Secret is not valid",
    "endpoint, https://2001:db8::9:9000, IPv6 address in brackets",
    "proxy, http://ann:HUSH@127.0.0.1:1, proxy of the off-site Secret is not valid",
    "proxy, https://127.0.0.1:1, proxy of the off-site Secret is not valid",
    "proxy, http://127.0.0.1, with a port",
    "bucket, a/HUSH, only the bucket's name",
    "region, HUSH HUSH, us-east-1",
    "prefix, a/../HUSH, without . or ..",
    "accessKey, HUSH HUSH, without spaces",
    "secretKey, ' ', has no key secretKey",
    "prefix, s3://backups/HUSH, no URL",
    "prefix, \"HUSH\", quotation marks",
    "secretKey, \"HUSH\", quotation marks",
    "folder, HUSH, Name it prefix",
    "PREFIX, HUSH, Name it prefix",
    "etcd-s3-folder, HUSH, Name it prefix",
    "bucket, s3://HUSH, only the bucket's name",
    "ca.crt, '', or the system bundle",
    "ca.crt, HUSH, PEM"
  })
  void badValueIsRefusedAndNotRepeated(String key, String value, String words) throws IOException {
    // Given
    node.secret(key, value);

    // When, Then
    assertThatThrownBy(() -> StoreSettings.read(node.store))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining(words)
        .hasMessageNotContaining("HUSH");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", "%s\n", "%s\r\n", "\uFEFF%s\r\n", "  %s\t\n\n"})
  void valuesAreReadHoweverAnEditorSavesThem(String form) throws Exception {
    // Given
    var values = List.of("http://s3.invalid/", "backups", "auto", "/a/b", "key", "se/cr+et");
    var keys = List.of("endpoint", "bucket", "region", "prefix", "accessKey", "secretKey");
    for (int i = 0; i < keys.size(); i++) {
      node.secret(keys.get(i), form.formatted(values.get(i)));
    }
    node.secret("AWS_ACCESS_KEY_ID", "for another program");

    // When, Then
    assertThat(StoreSettings.read(node.store))
        .isEqualTo(
            new StoreSettings(
                URI.create("http://s3.invalid"),
                "backups",
                "auto",
                "a/b/",
                "key",
                "se/cr+et",
                null,
                null));
  }

  @Test
  void outboxWithoutCompleteFilesNeedsNoSettings() throws IOException {
    // Given
    Files.createFile(node.outbox.resolve(".partial"));

    // When, Then
    assertThat(node.send()).isEqualTo(new SendResult(null, 0, null));
  }

  @Test
  void senderReportsBadSettings() throws Exception {
    // Given
    node.sealNewBackup(Instant.now(), 100);

    // When, Then
    assertThat(SenderTest.failure(node.send())).contains("ca.crt");
  }
}
