package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.TokenAnswer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds an API server that refuses the tokens of the others. It passes every health check, and only
 * pods notice it. One thread refreshes, and any may read.
 */
public final class TokenWatch {
  private static final Duration AT_REST = Duration.ofSeconds(45);
  private static final Duration IN_DOUBT = Duration.ofSeconds(15);

  private final Function<IpAddress, Optional<TokenAnswer>> source;
  private final LongSupplier nanos;
  private @Nullable Round last;
  private volatile Optional<ConditionResult> line = Optional.empty();

  private record Round(long at, ConditionStatus result, Map<String, TokenAnswer> answers) {}

  /** {@code source}: asks one API server, with a time limit. */
  public TokenWatch(Function<IpAddress, Optional<TokenAnswer>> source, LongSupplier nanos) {
    this.source = source;
    this.nanos = nanos;
  }

  /** The condition TokensAccepted; empty before the first result. */
  public Optional<ConditionResult> line() {
    return line;
  }

  /**
   * Asks if that is due, and returns whether there is a new result. Without servers it forgets the
   * old one.
   */
  public boolean refresh(Map<String, IpAddress> servers) {
    if (servers.isEmpty()) {
      last = null;
      line = Optional.empty();
      return false;
    }
    Round before = last;
    boolean doubted = before != null && before.result() != ConditionStatus.TRUE;
    if (before != null
        && nanos.getAsLong() - before.at() < (doubted ? IN_DOUBT : AT_REST).toNanos()) {
      return false;
    }
    Map<String, TokenAnswer> answers = new HashMap<>();
    // A server that is down has not been repaired yet, so its last answer keeps the warning up.
    if (before != null
        && line.filter(shown -> shown.status() == ConditionStatus.FALSE).isPresent()) {
      answers.putAll(before.answers());
      answers.keySet().retainAll(servers.keySet());
    }
    servers.forEach(
        (node, address) -> source.apply(address).ifPresent(answer -> answers.put(node, answer)));
    ConditionResult found = TokenAnswer.compare(answers, servers.size());
    last = new Round(nanos.getAsLong(), found.status(), answers);
    // A fault takes two rounds, because a server that starts may refuse a token for a moment.
    if ((found.status() != ConditionStatus.TRUE && !doubted) || line.equals(Optional.of(found))) {
      return false;
    }
    line = Optional.of(found);
    return true;
  }
}
