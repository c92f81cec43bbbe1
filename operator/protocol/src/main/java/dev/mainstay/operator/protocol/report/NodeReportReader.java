package dev.mainstay.operator.protocol.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Optional;

/** Reads what {@link NodeReportWriter} writes. Only the operator has Jackson, and may use this. */
public record NodeReportReader(ObjectMapper json) {
  /** Empty if the text is not a report. */
  public Optional<NodeReport.Answer> read(String text) {
    try {
      return Optional.ofNullable(
          json.readerFor(NodeReport.Answer.class)
              .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
              .readValue(text));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }
}
