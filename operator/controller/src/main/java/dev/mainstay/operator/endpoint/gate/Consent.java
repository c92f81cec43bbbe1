package dev.mainstay.operator.endpoint.gate;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An annotation with which the user overrules a check. It lists values and is no switch, so that a
 * forgotten one does not let the next mistake through.
 */
public record Consent(String endpoint, String annotation, List<String> values) {
  private static final int MOST = 16;

  /** Keeps only words that are safe in the shell, because {@link #command} repeats them. */
  public static Consent of(EndpointFacts facts, String annotation) {
    return new Consent(
        facts.name(),
        annotation,
        Stream.ofNullable(Labels.annotation(facts.endpoint(), annotation))
            .flatMap(text -> Stream.of(text.split("[,\\s]+", -1)))
            .map(
                word ->
                    word.contains(":")
                        ? IpAddress.parse(word).map(IpAddress::toString).orElse("")
                        : word)
            .filter(word -> word.matches("[A-Za-z0-9._=-]{1,32}|[0-9a-f:]{2,39}"))
            .toList());
  }

  public boolean covers(String value) {
    return values.contains(value);
  }

  /** The command that adds this value. It keeps the others, because one edit may need several. */
  String command(String value) {
    return "kubectl annotate cpep %s %s=%s --overwrite"
        .formatted(
            endpoint,
            annotation,
            Stream.concat(values.stream().limit(MOST), Stream.of(value))
                .collect(Collectors.joining(",")));
  }
}
