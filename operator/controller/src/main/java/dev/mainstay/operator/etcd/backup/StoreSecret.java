package dev.mainstay.operator.etcd.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.mainstay.operator.protocol.backup.StoreVersion;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Base64;
import java.util.Comparator;
import java.util.Objects;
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

  public static StoreVersion version(Secret secret) {
    String time =
        Stream.concat(
                Stream.of(secret.getMetadata().getCreationTimestamp()),
                secret.getMetadata().getManagedFields().stream().map(ManagedFieldsEntry::getTime))
            .filter(Objects::nonNull)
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
        Long.parseLong(secret.getMetadata().getResourceVersion()),
        Stream.concat(Stream.of(place), recipients)
            .map(text -> UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, 8))
            .toList());
  }

  private static String value(Secret secret, String key) {
    return new String(Base64.getDecoder().decode(secret.getData().getOrDefault(key, "")), UTF_8);
  }
}
