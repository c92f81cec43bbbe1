package dev.mainstay.operator.agent.pages;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.http.Page;
import dev.mainstay.operator.protocol.http.Request;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Who may read a guarded page: clients on the node itself, and clients with a token. */
final class Tokens {
  static final Page NEEDED =
      new Page(
          401,
          "text/plain",
          "WWW-Authenticate: Bearer\r\n",
          "the token of Secret mainstay-status-token is needed\n");

  private static final String BEARER = "Bearer ";

  private Tokens() {}

  static boolean admit(Request request, IpAddress source, List<String> digests) {
    return source.inet().isLoopbackAddress() || hasToken(request, digests);
  }

  /** Another agent shows a digest. Without the Secret, there is none to ask for. */
  static boolean admitAgent(String authorization, List<String> digests) {
    return digests.isEmpty() || Stream.of(authorization.split(" ", -1)).anyMatch(digests::contains);
  }

  /** Compares digests, because the node does not know the tokens themselves. */
  static boolean hasToken(Request request, List<String> digests) {
    String authorization = request.authorization();
    if (!authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      return false;
    }
    String token = authorization.substring(BEARER.length()).strip();
    return digests.contains(ConfigHash.sha256(token.getBytes(StandardCharsets.ISO_8859_1)));
  }
}
