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
        @JsonPropertyDescription(
            "Minutes between backups. A restore usually loses at most one interval of writes,"
                + " but can lose more: backups can fail, stop without a quorum, and are at least an"
                + " hour apart while a voter is missing. See docs/backup.md#schedule-and-retention.")
        int intervalMinutes,
    @Default("8")
        @Min(2)
        @Max(100)
        @JsonPropertyDescription("Number of recent backups to retain on each control-plane node.")
        int keep,
    @JsonPropertyDescription(
            "Uploads an encrypted copy of the backups to a store outside the cluster. Disabled if"
                + " unset.")
        @Nullable Offsite offsite,
    // A default of the CRD is stored. Version 0.6.0 deletes the history if the field is missing.
    @Default("7")
        @Min(1)
        @Max(31)
        @JsonPropertyDescription(
            "Retention of older backups on each node, in days. They are kept at increasing"
                + " intervals, as disk space allows.")
        int keepDays,
    @Min(1)
        @Max(100)
        @JsonPropertyDescription(
            "Share of a disk, in percent, at which a node's backup history stops growing if the"
                + " kubelet or etcd use that disk too. 10 if unset. The newest two backups, and"
                + " requested and restored ones, are not deleted for it.")
        @Nullable Integer maxDiskPercent,
    @JsonPropertyDescription(
            "False turns backups off. Those on the nodes and in the store are not deleted.")
        @Nullable Boolean enabled) {
  /** What a resource without spec.backup gets. */
  public static final BackupSpec DEFAULT = new BackupSpec(0, 0, null, 0, null, null);

  public BackupSpec {
    intervalMinutes = intervalMinutes <= 0 ? 15 : intervalMinutes;
    keep = keep <= 0 ? 8 : keep;
    keepDays = keepDays <= 0 ? 7 : keepDays;
  }

  /** One of the stores that the chart names. */
  public record Offsite(
      @Required
          @JsonPropertyDescription(
              "Secret in the operator's namespace with the store's settings and the public"
                  + " keys. The chart's value backup.secrets must list it.")
          EtcdTopologySpec.SecretRef secretRef) {
    public Offsite {
      secretRef = secretRef == null ? new EtcdTopologySpec.SecretRef("") : secretRef;
    }
  }
}
