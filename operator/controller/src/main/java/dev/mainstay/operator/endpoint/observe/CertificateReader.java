package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Reads the certificate that a server shows in a TLS handshake. Nothing is sent, and only the names
 * and dates in the certificate are used, so no authority has to confirm it.
 */
final class CertificateReader {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final int IP_ADDRESS = 7; // GeneralName's tag in RFC 5280
  private static final int DNS_NAME = 2;

  private CertificateReader() {}

  /** For connections on which no secret is sent. */
  static SSLContext acceptingAll() {
    try {
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, new TrustManager[] {new Onlooker()}, null);
      return tls;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has TLS", e);
    }
  }

  /**
   * A server's certificate.
   *
   * @param addresses IP addresses among the subject alternative names, as the JDK writes them
   * @param names DNS names among them, in lower case
   * @param chain the certificate, and the intermediate ones that came with it
   */
  record Seen(Set<IpAddress> addresses, Set<String> names, List<X509Certificate> chain) {
    X509Certificate certificate() {
      return chain.getFirst();
    }

    boolean isSignedBy(List<X509Certificate> authorities) {
      return chain.stream().anyMatch(one -> authorities.stream().anyMatch(ca -> signs(ca, one)));
    }

    private static boolean signs(X509Certificate authority, X509Certificate issued) {
      try {
        issued.verify(authority.getPublicKey());
        return true;
      } catch (GeneralSecurityException e) {
        return false;
      }
    }
  }

  /** Asks all servers at the same time. The result has those that answered, by node. */
  static Map<String, Seen> read(Map<String, IpAddress> servers, int port) {
    Map<String, Seen> answers = new ConcurrentHashMap<>();
    List<Callable<Object>> reads = new ArrayList<>();
    servers.forEach(
        (node, address) ->
            reads.add(
                Executors.callable(
                    () -> read(address, port).ifPresent(seen -> answers.put(node, seen)))));
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var _ = threads.invokeAll(reads, Handshake.WHOLE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return answers;
  }

  /** Empty if there is no handshake within two seconds, or no readable certificate. */
  private static Optional<Seen> read(IpAddress address, int port) {
    // A new context, because a resumed session would give the certificate of the first handshake.
    SSLContext tls = acceptingAll();
    try (Socket plain = new Socket(Proxy.NO_PROXY)) {
      plain.connect(address.socket(port), (int) TIMEOUT.toMillis());
      plain.setSoTimeout((int) TIMEOUT.toMillis());
      try (SSLSocket socket =
          (SSLSocket) tls.getSocketFactory().createSocket(plain, address.toString(), port, true)) {
        socket.startHandshake();
        List<X509Certificate> chain =
            Stream.of(socket.getSession().getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toList();
        Handshake.leave(socket);
        return Optional.of(
            new Seen(
                Set.copyOf(IpAddress.parseAll(names(chain.getFirst(), IP_ADDRESS))),
                Set.copyOf(names(chain.getFirst(), DNS_NAME)),
                chain));
      }
    } catch (IOException | CertificateParsingException e) {
      return Optional.empty(); // without a certificate the server's names are unknown
    }
  }

  private static List<String> names(X509Certificate leaf, int tag)
      throws CertificateParsingException {
    return Stream.ofNullable(leaf.getSubjectAlternativeNames())
        .flatMap(Collection::stream)
        .filter(name -> name.getFirst().equals(tag))
        .map(name -> String.valueOf(name.get(1)).toLowerCase(Locale.ROOT))
        .toList();
  }

  private static final class Onlooker extends X509ExtendedTrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
