package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the backup pods have reported. The files on the nodes are the truth, and renew it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record BackupStatus(
    @Required
        @Size(max = 600)
        @JsonPropertyDescription(
            "Directory on each control-plane node that contains the backups and the restore"
                + " script.")
        String folder,
    @Required @Min(0) @Max(1000000) @JsonPropertyDescription("Minutes between two backups.")
        int intervalMinutes,
    @JsonPropertyDescription("The newest verified backup.") @Nullable Backup last,
    @JsonPropertyDescription("The newest backup in the off-site store.") @Nullable Upload offsite,
    @Required @Size(max = 64) @JsonPropertyDescription("Backup status of each control-plane node.")
        List<NodeBackups> nodes,
    @Size(max = 253) @JsonPropertyDescription("Node on which a backup is being taken.")
        @Nullable String runningOn,
    @JsonPropertyDescription("Why the last backup failed; absent after a success.")
        @Nullable Failure failure,
    @JsonPropertyDescription("Why the last upload failed; absent after a success.")
        @Nullable Failure offsiteFailure,
    @JsonPropertyDescription("The last comparison of backups from two members.")
        @Nullable Comparison comparison,
    @Size(max = 253)
        @JsonPropertyDescription(
            "The last value of the annotation mainstay.dev/backup whose backup has completed"
                + " or failed.")
        @Nullable String request,
    @Size(max = 40) @JsonPropertyDescription("When the oldest backup on any node was taken.")
        @Nullable String oldestTime,
    @Size(max = 40)
        @JsonPropertyDescription("When the pod of a slow upload was created; absent if none runs.")
        @Nullable String uploadingSince,
    @Size(max = 40)
        @JsonPropertyDescription(
            "When the last extra backup began that made up for one on a node that was down.")
        @Nullable String extraTime) {

  public BackupStatus {
    nodes = nodes == null ? List.of() : List.copyOf(nodes);
  }

  public BackupStatus withExtraTime(@Nullable String time) {
    return BackupStatusBuilder.builder(this).extraTime(time).build();
  }

  /** A backup that was restored and compared with the live cluster. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Backup(
      @Required
          @Size(max = 300)
          @JsonPropertyDescription("Name of the backup's files, without the extension.")
          String name,
      @Required @Size(max = 40) @JsonPropertyDescription("When the backup was taken.") String time,
      @Required @Size(max = 253) @JsonPropertyDescription("Node that stores the files.")
          String node,
      @Required
          @Size(max = 253)
          @JsonPropertyDescription("Member that the snapshot was taken from.")
          String member,
      @Required
          @Min(0)
          @Max(9007199254740991L)
          @JsonPropertyDescription("etcd revision of the snapshot.")
          long revision,
      @Required
          @Min(0)
          @Max(9007199254740991L)
          @JsonPropertyDescription("Number of keys in the snapshot.")
          long keys,
      @Required @Min(0) @Max(9007199254740991L) @JsonPropertyDescription("Size of the snapshot.")
          long bytes,
      @Required @Size(max = 64) @JsonPropertyDescription("SHA-256 of the snapshot.") String sha256,
      @Required
          @Min(0)
          @Max(9007199254740991L)
          @JsonPropertyDescription("Time taken to save the snapshot.")
          long saveMillis,
      @Required
          @Min(0)
          @Max(9007199254740991L)
          @JsonPropertyDescription(
              "Duration of the test restore, up to the first linearizable read.")
          long restoreMillis,
      @Required
          @Min(0)
          @Max(9007199254740991L)
          @JsonPropertyDescription("Time taken to verify the backup against the live cluster.")
          long proveMillis,
      @Required
          @Min(0)
          @Max(9007199254740991L)
          @JsonPropertyDescription("Number of keys whose values were compared.")
          long keysCompared) {}

  /** A backup that was stored off-site and read back. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Upload(
      @Required @Size(max = 300) @JsonPropertyDescription("Name of the backup.") String name,
      @Required @Size(max = 40) @JsonPropertyDescription("When the backup was taken.") String time,
      @Required @Size(max = 253) @JsonPropertyDescription("Secret that configures the store.")
          String secret,
      @Required
          @Min(0)
          @Max(9007199254740991L)
          @JsonPropertyDescription("Time taken to upload the backup and read it back.")
          long uploadMillis) {}

  /** The backups on one node. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record NodeBackups(
      @Required @Size(max = 253) @JsonPropertyDescription("Name of the node.") String name,
      @Required
          @Size(max = 40)
          @JsonPropertyDescription("When a pod last checked the node's backup directory.")
          String checkedTime,
      @Size(max = 40) @JsonPropertyDescription("When a backup was last attempted on the node.")
          @Nullable String attemptTime,
      @Required
          @Min(0)
          @Max(1000000)
          @JsonPropertyDescription("Number of verified backups on the node.")
          int count,
      @JsonPropertyDescription("The newest verified backup on the node.") @Nullable Backup newest,
      @Size(max = 1024)
          @JsonPropertyDescription(
              "Problem on the node: a failed pod, a shortened backup history or changed keys.")
          @Nullable String problem,
      @Size(max = 40) @JsonPropertyDescription("When the node's oldest backup was taken.")
          @Nullable String oldestTime,
      @Size(max = 64)
          @JsonPropertyDescription("Checksum of the tools that last restored a backup on the node.")
          @Nullable String provenTools,
      @Size(max = 1024)
          @JsonPropertyDescription(
              "Image of the node's etcd member, if it lacks the tools for a restore.")
          @Nullable String unusableImage,
      @JsonPropertyDescription("What problem says, for programs; absent without a problem.")
          @Nullable BackupProblem problemDetails,
      @JsonProperty("clusterID")
          @Pattern("^[0-9a-f]{16}$")
          @JsonPropertyDescription(
              "etcd cluster ID at the last check; absent if the node's member did not"
                  + " participate then. A restore changes the ID, and the node is checked again.")
          @Nullable String clusterId,
      @Size(max = 512)
          @JsonPropertyDescription(
              "Path of the oldest directory member.before-* or member.undone-* that the restore"
                  + " script has left in etcd's data directory; absent if none was found.")
          @Nullable String oldData,
      @JsonPropertyDescription(
              "True if the node keeps fewer backups than the retention asks for, because of"
                  + " spec.backup.maxDiskPercent.")
          @Nullable Boolean historyLimited,
      @JsonPropertyDescription("The node's key files. A change starts a backup.")
          @Nullable Keys keys,
      @Size(max = 1024)
          @JsonPropertyDescription(
              "Time, resourceVersion and digests of a later off-site Secret than the present one, if"
                  + " the node knows one. A restore brings an earlier Secret back.")
          @Nullable String newerSecret,
      @Size(max = 3)
          @JsonPropertyDescription(
              "The certificate and the CA in the node's /etc/kubernetes that expire first, and a"
                  + " file that cannot be read, with empty times. Absent if none was read.")
          @Nullable List<CertificateFile> certificates) {}

  /** A certificate on a node. */
  public record CertificateFile(
      @Required @Size(max = 128) @JsonPropertyDescription("Path of the file.") String path,
      @Required @Size(max = 40) @JsonPropertyDescription("When it became valid.") String notBefore,
      @Required @Size(max = 40) @JsonPropertyDescription("When it expires.") String notAfter) {}

  /** The CA, the service account key and the encryption configuration of a node. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Keys(
      @Required @Size(max = 64) @JsonPropertyDescription("Digest of the files' fingerprints.")
          String digest,
      @Size(max = 40) @JsonPropertyDescription("When a pod last found another digest.")
          @Nullable String changedTime) {}

  /** A step that has failed. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Failure(
      @Required @Size(max = 40) @JsonPropertyDescription("When the failed pod was created.")
          String time,
      @Required @Size(max = 64) @JsonPropertyDescription("Reason of the condition.") String reason,
      @Required @Size(max = 1024) @JsonPropertyDescription("The cause, and what to do.")
          String message,
      @Required @Min(0) @Max(1000000) @JsonPropertyDescription("Number of consecutive failures.")
          int count) {}

  /** Compares the hashes of two backups in a row, if they come from different members. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Comparison(
      @JsonPropertyDescription("Hash of the last backup.") @Nullable Hash hash,
      @Size(max = 40)
          @JsonPropertyDescription("When a backup was last taken only for a comparison.")
          @Nullable String time,
      @Size(max = 2) @JsonPropertyDescription("Two members whose data differ; absent if none do.")
          @Nullable List<@Size(max = 253) String> differing,
      @Size(max = 40) @JsonPropertyDescription("When two members last had the same data.")
          @Nullable String agreedTime) {}

  /** etcd's hash of all keys up to a revision. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Hash(
      @Required
          @Size(max = 253)
          @JsonPropertyDescription("Member that the snapshot was taken from.")
          String member,
      @Required @Size(max = 32) @JsonPropertyDescription("Version of etcd that computed the hash.")
          String etcdVersion,
      @Required
          @Min(0)
          @Max(9007199254740991L)
          @JsonPropertyDescription("Newest revision that the hash covers.")
          long revision,
      @Required
          @Min(0)
          @Max(9007199254740991L)
          @JsonPropertyDescription("Revision of the last compaction.")
          long compactRevision,
      @Required @Min(0) @Max(9007199254740991L) @JsonPropertyDescription("The hash.") long value) {}
}
