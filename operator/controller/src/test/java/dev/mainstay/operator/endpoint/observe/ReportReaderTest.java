package dev.mainstay.operator.endpoint.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.protocol.report.NodeReport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportReaderTest {
  private static final String REPORT =
      "{\"node\":\"%s\",\"slot\":2,\"agent\":{\"version\":\"1\",\"time\":\"%s\"},\"listening\":[22]}";

  private final ReportReader reader =
      new ReportReader(new Fetcher(new ObjectMapper(), () -> "", System::nanoTime));

  @Test
  void unchangedReportIsParsedOnlyOnce() {
    // Given
    NodeReport first = reader.read(REPORT.formatted("cp-1", "10:00:00")).orElseThrow().report();

    // When
    NodeReport.Answer second = reader.read(REPORT.formatted("cp-1", "10:00:01")).orElseThrow();

    // Then
    assertThat(second.time()).isEqualTo("10:00:01");
    assertThat(second.report()).isSameAs(first);
  }

  @Test
  void changedReportIsParsed() {
    // Given
    assertThat(reader.read(REPORT.formatted("cp-1", "10:00:00"))).isPresent();

    // When
    NodeReport.Answer second = reader.read(REPORT.formatted("cp-2", "10:00:00")).orElseThrow();

    // Then
    assertThat(second.report().node()).isEqualTo("cp-2");
    assertThat(second.time()).isEqualTo("10:00:00");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "{\"agent\":{\"time\":\"10:00:00\"}", "[\"time\"]"})
  void textThatIsNoReportIsIgnored(String text) {
    assertThat(reader.read(text)).isEmpty();
    assertThat(reader.read(text)).isEmpty();
  }
}
