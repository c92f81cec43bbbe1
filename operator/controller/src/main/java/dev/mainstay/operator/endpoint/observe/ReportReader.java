package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.report.NodeReport;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the answers of one node. Most answers differ from the one before only in the time, and
 * then nothing is parsed. For one thread.
 */
final class ReportReader {
  private static final Pattern TIME =
      Pattern.compile("\"agent\":\\{[^}]*\"time\":\"([^\"\\\\]*)\"");

  private final Fetcher fetcher;
  private String known = "";
  private Optional<NodeReport.Answer> answer = Optional.empty();

  ReportReader(Fetcher fetcher) {
    this.fetcher = fetcher;
  }

  /** Empty if the text is not a report. */
  Optional<NodeReport.Answer> read(String text) {
    Matcher time = TIME.matcher(text);
    if (!time.find()) {
      return fetcher.parsed(text, NodeReport.Answer.class);
    }
    String rest = text.substring(0, time.start(1)) + text.substring(time.end(1));
    if (!rest.equals(known)) {
      answer = fetcher.parsed(text, NodeReport.Answer.class);
      known = rest;
    }
    return answer.map(same -> same.at(time.group(1)));
  }
}
