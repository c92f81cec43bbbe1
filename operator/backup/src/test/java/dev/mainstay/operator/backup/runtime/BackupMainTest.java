package dev.mainstay.operator.backup.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;
import dev.mainstay.operator.protocol.backup.KeyChange;
import dev.mainstay.operator.protocol.backup.PodLayout;
import dev.mainstay.operator.protocol.backup.ProvenBackup;
import dev.mainstay.operator.protocol.backup.TakeResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupMainTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"take,SAVE_FAILED", "send,OFFSITE_FAILED"})
  void writesAResultIfTheOrderIsUnreadable(String command, String cause) throws IOException {
    // Given
    var file = folder.resolve("result");

    // When
    int status = BackupMain.run(List.of(command), Map.of(PodLayout.ORDER, "{"), file);

    // Then
    assertThat(status).isZero();
    assertThat(file).content().contains(cause, PodLayout.ORDER);
  }

  @Test
  void ignoresFieldsOfALaterVersion() throws IOException {
    assertThat(Messages.order("{\"node\":\"cp-1\",\"later\":true}").node()).isEqualTo("cp-1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "\"", "\1", "€", "😀"})
  void shortensMessagesUntilTheResultFits(String character) throws IOException {
    // Given
    var failure = new BackupFailure(Cause.SAVE_FAILED, "a" + character.repeat(1000));
    var backup =
        new ProvenBackup(
            "n".repeat(222), "time", "m".repeat(200), 1, 1, 1, "0".repeat(64), 1, 1, 1, 1);
    var time = "2026-12-27T09:15:00Z";
    var oldData = "/" + "d".repeat(199) + "/member.before-20261227T091500Z";
    var changes =
        Stream.of(KeyChange.Key.values()).map(key -> new KeyChange(key, 100, time, time)).toList();

    // When
    var json =
        Messages.encode(
            new TakeResult(
                failure, backup, 1, null, null, failure, null, null, false, true, changes, oldData,
                false, null, null, null));

    // Then
    assertThat(json).hasSizeLessThan(3 * 1024);
    var result = new ObjectMapper().readValue(json, TakeResult.class);
    assertThat(result.newest()).isEqualTo(backup);
    assertThat(result.historyShortened()).isTrue();
    assertThat(result.keyChanges()).isEqualTo(changes);
    assertThat(result.oldData()).isEqualTo(oldData);
    assertThat(result.failure().message()).hasSizeGreaterThanOrEqualTo(100);
  }
}
