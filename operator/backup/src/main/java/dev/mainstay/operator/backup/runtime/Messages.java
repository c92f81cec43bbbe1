package dev.mainstay.operator.backup.runtime;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.SendResult;
import dev.mainstay.operator.protocol.backup.TakeResult;
import java.io.IOException;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The JSON that a backup pod reads and writes. */
final class Messages {
  /** Kubernetes cuts a longer termination message off, and the rest is no JSON. */
  static final int MAX_BYTES = 3 * 1024 - 1;

  /** A newer operator may send fields that this image does not know. */
  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  private Messages() {}

  static BackupOrder order(String json) throws IOException {
    return JSON.readValue(json, BackupOrder.class);
  }

  static byte[] encode(TakeResult result) throws IOException {
    return fit(
        length ->
            new TakeResult(
                cut(result.failure(), length),
                result.newest(),
                result.count(),
                result.hash(),
                result.membersAgree(),
                cut(result.sealFailure(), length),
                result.oldestTime(),
                result.provenTools(),
                result.cannotRestore(),
                result.historyShortened(),
                result.keyChanges(),
                result.oldData(),
                result.historyLimited(),
                result.keysDigest(),
                result.newerStore(),
                result.certificates()));
  }

  static byte[] encode(SendResult result) throws IOException {
    return fit(
        length -> new SendResult(result.backup(), result.millis(), cut(result.failure(), length)));
  }

  /** A character takes up to six bytes in JSON, so the messages are shortened until all fits. */
  private static byte[] fit(IntFunction<Object> withMessageLength) throws IOException {
    for (int length = BackupFailure.MAX_MESSAGE; ; length /= 2) {
      var json = JSON.writeValueAsBytes(withMessageLength.apply(length));
      if (json.length <= MAX_BYTES || length == 0) {
        return json;
      }
    }
  }

  private static @Nullable BackupFailure cut(@Nullable BackupFailure failure, int length) {
    if (failure == null) {
      return null;
    }
    var message = failure.message();
    var start = message.substring(0, Math.min(length, message.length()));
    // Removes control characters, and the half of a character that the cut may have left.
    return new BackupFailure(failure.cause(), start.replaceAll("[\\p{Cc}\\p{Cs}]", " "));
  }
}
