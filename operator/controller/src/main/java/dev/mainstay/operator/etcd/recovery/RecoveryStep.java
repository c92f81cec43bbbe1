package dev.mainstay.operator.etcd.recovery;

import java.util.List;
import java.util.stream.Collectors;

/**
 * One step of a recovery.
 *
 * @param text where it is done, and what it does; one line
 * @param commands lines to paste into a shell; empty if there are none
 */
public record RecoveryStep(String text, String commands) {
  /** Ends the text of a step after which the rest is an alternative. */
  static final String ENOUGH = "The remaining steps are only for doing it without ssh.";

  /**
   * A member without a quorum may be silent on its client port, but it accepts connections on its
   * peer port. Only bash is needed to find that out.
   */
  static final String ANSWERS =
      """
      answers() { timeout 3 bash -c ": </dev/tcp/$1" 2>/dev/null; }
      """;

  /** An entry of {@code status.recoveryPlan.steps}. */
  public static RecoveryStep parse(String entry) {
    String[] parts = entry.split("\n", 2);
    return new RecoveryStep(parts[0], parts.length == 2 ? parts[1] : "");
  }

  public boolean isEnough() {
    return text.endsWith(ENOUGH);
  }

  static RecoveryStep of(String text) {
    return new RecoveryStep(text, "");
  }

  /**
   * A step whose commands run in a subshell. It ends at a refusal or at the first failure, and the
   * shell that it was pasted into stays open.
   */
  static RecoveryStep of(String text, String... parts) {
    return new RecoveryStep(
        text,
        """
        (
        set -eu
        refuse() { echo "Refused: $*" >&2; exit 1; }
        """
            + String.join("", parts)
            // Not ") && echo": before &&, the shell would ignore set -e.
            + ")\n[ $? = 0 ] && echo Done.");
  }

  /**
   * Commands that refuse while one of these members answers. The kubelet counts too: it restarts an
   * etcd without a quorum again and again, and for minutes in between the peer port is closed.
   */
  static String alone(List<Peer> others) {
    return ANSWERS
        + """
        for at in %s; do
          if answers "$at" || answers "${at%%/*}/10250"; then
            refuse "${at%%/*} answers. Wait for the quorum. Stop it only if it has none, and was not recovered."
          fi
        done
        """
            .formatted(peerPorts(others));
  }

  /** The peer ports as words for {@link #ANSWERS}. */
  static String peerPorts(List<Peer> peers) {
    return peers.stream().map(p -> p.host() + "/" + p.peerPort()).collect(Collectors.joining(" "));
  }
}
