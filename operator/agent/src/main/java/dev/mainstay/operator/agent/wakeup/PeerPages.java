package dev.mainstay.operator.agent.wakeup;

import dev.mainstay.operator.protocol.http.AnswerLimit;
import dev.mainstay.operator.protocol.http.ConnectionPool;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Fetches one page of the agent on another node. Tests have a fake. */
public interface PeerPages {
  Duration TIMEOUT = Duration.ofSeconds(1);

  /**
   * Empty if no complete page arrives in time.
   *
   * @param source this node's address, by which the other one knows it
   * @param digests of the status tokens. Pods that the node masquerades have its address, too, but
   *     only the agents know these
   */
  Optional<String> fetch(IpAddress source, IpAddress peer, List<String> digests);

  /** {@code millis}: a clock that never jumps. */
  static PeerPages overHttp(int port, String path, AnswerLimit limit, LongSupplier millis) {
    Map<IpAddress, ConnectionPool> bySource = new ConcurrentHashMap<>();
    return (source, peer, digests) ->
        bySource
            .computeIfAbsent(
                source, own -> new ConnectionPool(() -> millis.getAsLong() * 1_000_000, limit, own))
            .page(
                peer.socket(port),
                path,
                "Authorization: Node " + String.join(" ", digests) + "\r\n",
                TIMEOUT);
  }
}
