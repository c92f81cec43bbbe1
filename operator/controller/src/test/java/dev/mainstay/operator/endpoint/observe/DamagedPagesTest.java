package dev.mainstay.operator.endpoint.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.repair.io.NoSpaceRecoveryNotes;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged page counts as no answer. If it were kept, each reconcile would fail on it. */
class DamagedPagesTest {
  private static final Pattern TEXT = Pattern.compile("\"[^\"]*\"");

  @Test
  void wholePagesAreRead() {
    assertThat(JsonPages.read(JsonPages.STATUS)).isNotEmpty();
    assertThat(JsonPages.read(JsonPages.OBSERVATIONS))
        .hasAtLeastOneElementOfType(PeerTransitions.Observations.class);
    assertThat(JsonPages.read(JsonPages.CURES))
        .hasAtLeastOneElementOfType(NoSpaceRecoveryNotes.Page.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "\"\"", "\"+1000000000-12-31T23:59:59Z\"", "-99999999999"})
  void pageWithAnyKeyOrValueReplacedIsRefusedOrComplete(String damage)
      throws ReflectiveOperationException {
    for (String page :
        List.of(JsonPages.STATUS, JsonPages.OBSERVATIONS, JsonPages.CURES, JsonPages.COMPONENTS)) {
      for (Matcher text = TEXT.matcher(page); text.find(); ) {
        String damaged = page.substring(0, text.start()) + damage + page.substring(text.end());

        JsonPages.assertComplete(damaged, JsonPages.read(damaged));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"253, true", "254, false"})
  void holderHasTheNameOfANode(int length, boolean accepted) {
    assertThat(AnswerPort.firstWord("n".repeat(length) + " a\n").isPresent()).isEqualTo(accepted);
  }
}
