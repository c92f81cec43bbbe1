package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** Whether backups and the drain guard work. The condition Ready follows from it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ProtectionStatus(
    @Required
        @Size(max = 16)
        @JsonPropertyDescription(
            "Working, Failing, Off, Starting before the first backup, or Unknown while no"
                + " operator checks.")
        String backups,
    @Size(max = 2048) @JsonPropertyDescription("Why backups are off or fail, and what to do.")
        @Nullable String backupsMessage,
    @Size(max = 40)
        @JsonPropertyDescription("Since when backups have been on without a verified one.")
        @Nullable String noBackupSince,
    @Size(max = 40) @JsonPropertyDescription("Since when the drain guard has not worked.")
        @Nullable String guardFailingSince,
    @JsonPropertyDescription(
            "Whether etcd has had three voters. From then on, the drain guard is on by default.")
        boolean hadThreeVoters) {
  public static final String WORKING = "Working";
  public static final String FAILING = "Failing";
  public static final String OFF = "Off";
  public static final String STARTING = "Starting";
  public static final String UNKNOWN = "Unknown";
}
