package dev.mainstay.operator.token;

import dev.mainstay.operator.protocol.config.ConfigHash;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The token for reading {@code /status} and {@code /metrics}. Immutable.
 *
 * <p>A new token is accepted everywhere before anybody sends it, and the old one is accepted for
 * some time afterwards. The reason is that a node learns of a change only about a minute later,
 * when its kubelet checks the Secret.
 *
 * @param token the token that readers send
 * @param other a second token that is accepted: first the next one, then the previous one; null in
 *     between
 * @param since when the current phase began
 */
public record StatusToken(String token, @Nullable String other, Phase phase, Instant since) {
  static final Duration LIFETIME = Duration.ofDays(30);

  /** Ten times as long as a kubelet needs to bring a changed Secret to a node. */
  static final Duration ANNOUNCE = Duration.ofMinutes(10);

  /** Long enough for a Prometheus that reads its credentials only from time to time. */
  static final Duration RETIRE = Duration.ofHours(1);

  /** Accepts no token. A replica starts with it, before it has read the Secret. */
  public static final StatusToken NONE = new StatusToken("", null, Phase.STEADY, Instant.EPOCH);

  /** The meaning of {@code other}: absent, the next token, or the previous token. */
  public enum Phase {
    STEADY,
    ANNOUNCED,
    RETIRING
  }

  /**
   * The next phase, if it is time for it; otherwise empty. {@code fresh} is a token that was never
   * used.
   */
  public Optional<StatusToken> next(Instant now, String fresh) {
    Duration age = Duration.between(since, now);
    return switch (phase) {
      case STEADY -> after(age, LIFETIME, new StatusToken(token, fresh, Phase.ANNOUNCED, now));
      case ANNOUNCED ->
          after(
              age,
              ANNOUNCE,
              new StatusToken(other == null ? fresh : other, token, Phase.RETIRING, now));
      case RETIRING -> after(age, RETIRE, new StatusToken(token, null, Phase.STEADY, now));
    };
  }

  private static Optional<StatusToken> after(Duration age, Duration least, StatusToken next) {
    return age.compareTo(least) >= 0 ? Optional.of(next) : Optional.empty();
  }

  /**
   * SHA-256 digests of the accepted tokens, in lower-case hexadecimal. The nodes get only these.
   */
  public List<String> digests() {
    return accepted().map(known -> ConfigHash.sha256(bytes(known))).toList();
  }

  /**
   * Whether an Authorization header contains an accepted token. Browsers send it as a password,
   * with any user name. The comparison takes constant time.
   */
  public boolean accepts(@Nullable String authorization) {
    byte[] given = bytes(authorization == null ? "" : given(authorization));
    return accepted().anyMatch(known -> MessageDigest.isEqual(bytes(known), given));
  }

  private static String given(String authorization) {
    if (authorization.startsWith("Bearer ")) {
      return authorization.substring("Bearer ".length());
    }
    return authorization.startsWith("Basic ")
        ? password(authorization.substring("Basic ".length()))
        : "";
  }

  private static String password(String credentials) {
    try {
      String plain = new String(Base64.getDecoder().decode(credentials), StandardCharsets.UTF_8);
      return plain.substring(plain.indexOf(':') + 1);
    } catch (IllegalArgumentException e) {
      return ""; // no Base64
    }
  }

  private Stream<String> accepted() {
    return Stream.of(token, other == null ? "" : other).filter(t -> !t.isEmpty());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Leaves out the tokens, because records may end up in logs. */
  @Override
  public String toString() {
    return "StatusToken[" + phase + " since " + since + "]";
  }
}
