package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What is wrong with the backups on one node. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupProblem(
    @Required
        @JsonPropertyDescription(
            "Whether lack of space has cost the node a backup within the last day.")
        boolean historyShortened,
    @Required
        @Size(max = 16)
        @JsonPropertyDescription(
            "Keys that have changed since some of the node's backups were taken.")
        List<ChangedKey> changedKeys,
    @Size(max = 1024)
        @JsonPropertyDescription("Why the node's last pod failed; absent if it succeeded.")
        @Nullable String failure) {
  public BackupProblem {
    changedKeys = changedKeys == null ? List.of() : List.copyOf(changedKeys);
  }

  /** The backups that may need an older version of one key. */
  public record ChangedKey(
      @Required
          @Size(max = 64)
          @JsonPropertyDescription("EncryptionConfiguration, CA or ServiceAccountKey.")
          String key,
      @Required
          @Min(0)
          @Max(1000000)
          @JsonPropertyDescription("Number of backups that may need the older key.")
          int backups,
      @Required @Size(max = 40) @JsonPropertyDescription("When the oldest of them was taken.")
          String oldestTime,
      @Required @Size(max = 40) @JsonPropertyDescription("When the newest of them was taken.")
          String newestTime) {}
}
