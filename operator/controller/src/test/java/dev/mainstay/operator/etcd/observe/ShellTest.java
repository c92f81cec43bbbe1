package dev.mainstay.operator.etcd.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.client.Member;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShellTest {
  @ParameterizedTest
  @CsvSource({
    "https://127.0.0.1:2379 https://192.0.2.11:2379, https://192.0.2.11:2379",
    "http://192.0.2.11:2379 https://[2001:db8::1]:2379, https://[2001:db8::1]:2379",
    "https://[::1]:2379 https://localhost:2379, ''"
  })
  void commandForOtherMachineUsesNoLoopbackAddress(String urls, String url) {
    // Given
    var member = new Member(1, "cp-1", false, List.of(), List.of(urls.split(" ")));

    // When, Then
    assertThat(Shell.clientUrl(member).orElse("")).isEqualTo(url);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "cp-1|cp-1",
        "a b|'a b'",
        "x; reboot|'x; reboot'",
        "$(reboot)|'$(reboot)'",
        "it's|'it'\\''s'"
      })
  void namesAreQuotedInCommands(String text, String word) {
    assertThat(Shell.word(text)).isEqualTo(word);
  }
}
