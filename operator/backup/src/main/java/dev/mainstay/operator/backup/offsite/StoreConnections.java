package dev.mainstay.operator.backup.offsite;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/**
 * The SDK's URL-connection client with limits on memory. Without them, the JDK copies each upload
 * into a buffer, and the SDK parses XML of any length. The client follows no redirect.
 */
final class StoreConnections implements SdkHttpClient {
  /** A page of a listing with 1000 of the longest keys has less than half of this size. */
  private static final int MAX_XML_BYTES = 4 << 20;

  private final @Nullable SSLSocketFactory tls;
  private final Proxy proxy;
  private final int silenceMillis;

  StoreConnections(StoreSettings settings, Timeouts timeouts) {
    var url = settings.proxy();
    this.proxy =
        url == null
            ? Proxy.NO_PROXY
            : new Proxy(
                Proxy.Type.HTTP, InetSocketAddress.createUnresolved(url.getHost(), url.getPort()));
    this.tls = settings.tls();
    this.silenceMillis = Math.toIntExact(timeouts.silence().toMillis());
  }

  /** The store has sent more than any correct answer contains. */
  static final class AnswerTooLongException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    var http = request.httpRequest();
    // This client holds no resources. It is made per request to learn the length of the upload.
    var call = UrlConnectionHttpClient.create(uri -> open(uri, http)).prepareRequest(request);
    return new ExecutableHttpRequest() {
      @Override
      public HttpExecuteResponse call() throws IOException {
        var response = call.call();
        var isObject =
            http.method() == SdkHttpMethod.GET
                && http.numRawQueryParameters() == 0
                && response.httpResponse().isSuccessful();
        return isObject ? response : limited(response, call);
      }

      @Override
      public void abort() {
        call.abort();
      }
    };
  }

  @Override
  public void close() {}

  private HttpURLConnection open(URI uri, SdkHttpRequest request) {
    try {
      var connection = (HttpURLConnection) uri.toURL().openConnection(proxy);
      if (tls != null && connection instanceof HttpsURLConnection https) {
        https.setSSLSocketFactory(tls);
      }
      connection.setConnectTimeout(silenceMillis);
      connection.setReadTimeout(silenceMillis);
      if (request.method() == SdkHttpMethod.PUT) {
        request
            .firstMatchingHeader("Content-Length")
            .ifPresent(length -> connection.setFixedLengthStreamingMode(Long.parseLong(length)));
      }
      return connection;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static HttpExecuteResponse limited(
      HttpExecuteResponse response, ExecutableHttpRequest call) throws IOException {
    if (response.responseBody().isEmpty()) {
      return response;
    }
    try (InputStream in = response.responseBody().get()) {
      var body = in.readNBytes(MAX_XML_BYTES + 1);
      if (body.length > MAX_XML_BYTES) {
        call.abort();
        throw new AnswerTooLongException();
      }
      return HttpExecuteResponse.builder()
          .response(response.httpResponse())
          .responseBody(AbortableInputStream.create(new ByteArrayInputStream(body)))
          .build();
    }
  }
}
