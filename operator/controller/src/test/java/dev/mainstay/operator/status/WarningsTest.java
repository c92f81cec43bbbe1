package dev.mainstay.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.Warning;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WarningsTest {
  private static final Warning LOST = lost("cp-1", "Member cp-1 is lost. Remove it.");

  @Test
  void listIsSearchedByReasonAndSubjectAndNotByText() {
    assertThat(Warnings.has(List.of(lost("cp-1", "Other words.")), LOST)).isTrue();
    assertThat(Warnings.has(List.of(lost("cp-2", LOST.message())), LOST)).isFalse();
    assertThat(Warnings.has(List.of(), LOST)).isFalse();
  }

  @Test
  void listFitsTheSchema() {
    String huge = "x".repeat(5000);

    assertThat(Warnings.listed(Stream.generate(() -> lost(huge, huge)).limit(70)))
        .hasSize(16)
        .allMatch(one -> one.subject().length() <= 512 && one.message().length() <= 2048);
  }

  private static Warning lost(String member, String message) {
    return Warnings.of(EtcdReason.MEMBER_BLOCKS_JOIN, member, message);
  }
}
