package dev.mainstay.operator.etcd.recovery;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The text that a node keeps on its disk for the day when it boots alone. It is for people, but the
 * script {@code restore} reads the lines of the members. All but the commands is a comment, so
 * pasting it runs no prose.
 *
 * @param body everything after the date
 */
public record RecoveryFile(Instant date, String body) {
  /** Where the chart's sidecar puts it. */
  static final String PATH = "/var/lib/mainstay/recovery.txt";

  private static final int WIDTH = 100;

  /** A lost probe must not rewrite the file. */
  private static final Duration ABSENT = Duration.ofMinutes(1);

  /** The date shows that the file is still looked after. */
  private static final Duration REFRESH = Duration.ofDays(1);

  /**
   * The file for {@code node} after a round. Empty if the old file is worth more: no quorum vouches
   * for the members, or somebody is following it.
   */
  public static Optional<RecoveryFile> of(
      String node,
      EtcdTargets targets,
      TopologyView view,
      Recovery recovery,
      int pagePort,
      @Nullable BackupStatus backups) {
    Instant now = view.time();
    Roster roster = recovery.roster();
    Optional<Peer> own = roster.peers().stream().filter(p -> node.equals(p.node())).findFirst();
    if (now == null
        || !view.latest().quorate()
        || recovery.replacedAt() != null
        || !targets.stacked()
        || (own.isEmpty() && roster.peers().stream().anyMatch(p -> p.node() == null))) {
      return Optional.empty();
    }
    var body = new StringBuilder();
    comment(
        body,
        "Start the other control-plane nodes first. That loses nothing: etcd works again when "
            + (roster.voters() / 2 + 1)
            + " of its "
            + roster.voters()
            + " voters run, and no other step is needed.");
    Procedure.advice(targets).ifPresent(text -> comment(body, text));
    NewestBackup.forFile(backups).ifPresent(text -> comment(body, text));
    comment(body, "The members of cluster " + Member.hex(roster.clusterId()) + ":");
    for (Peer peer : roster.peers()) {
      body.append("#   ").append(peer.title()).append("  ").append(Peer.printable(peer.urls()));
      body.append(peer.member().learner() ? "  learner" : "");
      body.append(peer.corrupt() ? "  corrupt\n" : "\n");
    }
    if (own.isEmpty() || own.get().corrupt()) {
      comment(body, "This node has no intact etcd data. Read this file on another node.");
    } else {
      steps(body, own.get(), Procedure.of(targets, roster, own.get(), pagePort), now);
    }
    return Optional.of(new RecoveryFile(now, body.toString()));
  }

  private static void steps(StringBuilder body, Peer own, List<RecoveryStep> steps, Instant now) {
    comment(
        body,
        ("Continue only if the others cannot be started with their data, and are definitely"
                + " powered off or stopped: a network partition looks the same from here. The steps"
                + " create a new cluster from the data of %s, and lose what only the others have."
                + " Follow the file of exactly one node, preferably the one that ran last"
                + " (journalctl --list-boots).")
            .formatted(own.title()));
    Instant tookPart = own.tookPart();
    if (tookPart == null || tookPart.plus(ABSENT).isBefore(now)) {
      comment(
          body,
          "The data of this node may be old. Prefer another node or a backup: its member "
              + (tookPart == null
                  ? "was not seen in the quorum."
                  : "was last in the quorum at " + tookPart.truncatedTo(ChronoUnit.SECONDS) + "."));
    }
    int number = 1;
    for (RecoveryStep step : steps) {
      comment(body, number++ + ". " + step.text());
      body.append(step.commands().isEmpty() ? "" : step.commands() + "\n");
    }
  }

  private static void comment(StringBuilder body, String text) {
    body.append("\n#");
    int column = 1;
    for (String word : text.split(" ", -1)) {
      if (column > 1 && column + 1 + word.length() > WIDTH) {
        body.append("\n#");
        column = 1;
      }
      body.append(' ').append(word);
      column += 1 + word.length();
    }
    body.append('\n');
  }

  /** Whether this file is worth writing over {@code written}. */
  public boolean supersedes(RecoveryFile written) {
    return !body.equals(written.body) || !date.isBefore(written.date.plus(REFRESH));
  }

  public String text() {
    return "# %s: how to recover etcd, written by Mainstay\n%s"
        .formatted(date.truncatedTo(ChronoUnit.SECONDS), body);
  }
}
