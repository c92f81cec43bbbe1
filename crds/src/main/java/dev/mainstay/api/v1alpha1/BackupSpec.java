package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** How often etcd is backed up, and where the copies go. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupSpec(
    @Default("15")
        @Min(5)
        @Max(1440)
        @JsonPropertyDescription("Minutes from one backup to the next: the most that is lost.")
        int intervalMinutes,
    @Default("8")
        @Min(2)
        @Max(100)
        @JsonPropertyDescription("Backups that stay on each control-plane node.")
        int keep,
    @JsonPropertyDescription("An encrypted copy outside the cluster. Without it, there is none.")
        @Nullable Offsite offsite,
    @Min(1)
        @Max(31)
        @JsonPropertyDescription(
            "Days for which each node also keeps older backups, in growing steps, while its disk has"
                + " room. Without it, only the newest backups stay.")
        @Nullable Integer keepDays) {

  public BackupSpec {
    intervalMinutes = intervalMinutes <= 0 ? 15 : intervalMinutes;
    keep = keep <= 0 ? 8 : keep;
  }

  /** Without older backups. */
  public BackupSpec(int intervalMinutes, int keep, @Nullable Offsite offsite) {
    this(intervalMinutes, keep, offsite, null);
  }

  /** One of the stores that the chart names. */
  public record Offsite(
      @Required
          @JsonPropertyDescription(
              "Secret in the operator's namespace with the store and the public keys. The chart's"
                  + " value backup.secrets must name it.")
          EtcdTopologySpec.SecretRef secretRef) {
    public Offsite {
      secretRef = secretRef == null ? new EtcdTopologySpec.SecretRef("") : secretRef;
    }
  }
}
