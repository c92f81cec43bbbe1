package dev.mainstay.operator.etcd.recovery;

import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.Urls;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The last known facts about a member. They stay while it does not answer.
 *
 * @param node name of the node that runs it; null if it is not known
 * @param position null if the member has never answered
 * @param tookPart the last round in which it had the cluster's current data; null if there was none
 */
public record Peer(
    Member member,
    @Nullable String node,
    @Nullable Position position,
    @Nullable Instant tookPart,
    boolean corrupt) {
  private static final Pattern PLAIN_URL =
      Pattern.compile("https?://([A-Za-z0-9][A-Za-z0-9.-]*|\\[[0-9A-Fa-f:.]+]):[0-9]{1,5}");

  /** How far a member has come in the raft log; the numbers are unsigned. */
  public record Position(String version, long term, long committed, long applied) {}

  /**
   * The name for texts and commands. Whoever may add a member chooses its name, so nothing is left
   * that a shell or a terminal would interpret.
   */
  String title() {
    String name = node != null ? node : member.name();
    return name.isEmpty() ? Member.hex(member.id()) : printable(name);
  }

  static String printable(String text) {
    return text.replaceAll("[^A-Za-z0-9._:/,\\[\\]-]", "_");
  }

  static String titles(List<Peer> peers) {
    return peers.isEmpty()
        ? "none"
        : peers.stream().map(Peer::title).collect(Collectors.joining(", "));
  }

  /** Whether the peer URLs are only scheme, host and port. Commands are written for no others. */
  boolean plain() {
    return !member.peerUrls().isEmpty()
        && member.peerUrls().stream()
            .allMatch(url -> PLAIN_URL.matcher(url).matches() && Urls.host(url).isPresent());
  }

  /** All peer URLs, as etcd's flags take them. */
  String urls() {
    return String.join(",", member.peerUrls());
  }

  /** The host of the first peer URL, without brackets. Only for a {@link #plain} member. */
  String host() {
    return Urls.host(member.peerUrls().getFirst()).orElseThrow();
  }

  int peerPort() {
    return URI.create(member.peerUrls().getFirst()).getPort();
  }

  /**
   * The program that restores a database. kubeadm's images of etcd 3.5 have no etcdutl, and etcdctl
   * cannot restore any more since 3.6. Both know the flags for the revision since 3.5.10.
   */
  String restoreTool() {
    return position != null && position.version().startsWith("3.5.") ? "etcdctl" : "etcdutl";
  }
}
