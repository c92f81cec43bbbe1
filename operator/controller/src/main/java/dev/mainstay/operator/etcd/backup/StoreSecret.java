package dev.mainstay.operator.etcd.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.operator.protocol.backup.StoreVersion;
import java.util.Base64;
import java.util.Comparator;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads from the off-site Secret when it was written, and for whom and where the copies are. */
public final class StoreSecret {
  private static final Pattern RECIPIENT = Pattern.compile("age1[a-z0-9]{58}");
  private static final int MAX_RECIPIENTS = 64;

  private StoreSecret() {}

  public static StoreVersion version(JsonNode secret) {
    String time =
        Stream.concat(
                Stream.of(secret.at("/metadata/creationTimestamp").asText()),
                secret
                    .at("/metadata/managedFields")
                    .valueStream()
                    .map(entry -> entry.path("time").asText("")))
            .max(Comparator.naturalOrder())
            .orElse("");
    String place =
        Stream.of("endpoint", "bucket", "prefix")
            .map(key -> value(secret, key).strip().replaceAll("^/+|/+$", ""))
            .collect(Collectors.joining(" "));
    Stream<String> recipients =
        RECIPIENT
            .matcher(value(secret, "recipients").replaceAll("#.*", ""))
            .results()
            .limit(MAX_RECIPIENTS)
            .map(MatchResult::group);
    // The order is in the pod, which more people may read than the Secret.
    return new StoreVersion(
        time,
        secret.at("/metadata/resourceVersion").asLong(),
        Stream.concat(Stream.of(place), recipients)
            .map(text -> UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, 8))
            .toList());
  }

  private static String value(JsonNode secret, String key) {
    return new String(Base64.getDecoder().decode(secret.path("data").path(key).asText("")), UTF_8);
  }
}
