package dev.mainstay.operator.runtime.api;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.TlsVersion;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientImpl;
import java.lang.reflect.Method;
import java.net.http.HttpClient;
import java.util.Arrays;
import java.util.Comparator;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/** Creates and ends the JDK's HTTP client on which a Kubernetes client runs. */
final class ApiClientFactory extends JdkHttpClientFactory {
  private static final String[] SUITES = suitesWithChaCha20First();

  private final Executor threads;
  private final Config config;

  /**
   * {@code threads}: the virtual threads of the process. Fabric8's own pools would keep a platform
   * thread with its stack for each watch and each open request.
   */
  ApiClientFactory(Executor threads, Config config) {
    this.threads = threads;
    this.config = config;
  }

  @Override
  protected HttpClient.Builder createNewHttpClientBuilder() {
    return HttpClient.newBuilder().executor(threads).proxy(HttpClient.Builder.NO_PROXY);
  }

  /**
   * The image's JVM uses only the compiler C1, which has no intrinsics for AES-GCM, so that would
   * be most of the cost of reading large objects. The server may still choose any of the JDK's
   * default suites.
   */
  private static String[] suitesWithChaCha20First() {
    String[] suites =
        SSLUtils.sslContext(null, new TrustManager[0]).getDefaultSSLParameters().getCipherSuites();
    Arrays.sort(suites, Comparator.comparing(suite -> !suite.startsWith("TLS_CHACHA20")));
    return suites;
  }

  @Override
  protected void additionalConfig(HttpClient.Builder builder) {
    builder.sslParameters(
        new SSLParameters(
            SUITES,
            Arrays.stream(config.getTlsVersions())
                .map(TlsVersion::javaName)
                .toArray(String[]::new)));
  }

  /**
   * Fabric8 supports JDKs whose client cannot be closed. So it leaves the selector's thread and the
   * connections to the garbage collector, and has no public way to the client.
   */
  @Override
  protected void closeHttpClient(JdkHttpClientImpl client) {
    try {
      Method getter = JdkHttpClientImpl.class.getDeclaredMethod("getHttpClient");
      getter.setAccessible(true);
      ((HttpClient) getter.invoke(client)).shutdownNow();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Fabric8 keeps the JDK's client elsewhere", e);
    }
  }
}
