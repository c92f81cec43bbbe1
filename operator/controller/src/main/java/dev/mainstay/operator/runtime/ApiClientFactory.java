package dev.mainstay.operator.runtime;

import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientImpl;
import java.lang.reflect.Method;
import java.net.http.HttpClient;
import java.util.concurrent.Executor;

/** Creates and ends the JDK's HTTP client on which a Kubernetes client runs. */
final class ApiClientFactory extends JdkHttpClientFactory {
  private final Executor threads;

  /**
   * {@code threads}: the virtual threads of the process. Fabric8's own pools would keep a platform
   * thread with its stack for each watch and each open request.
   */
  ApiClientFactory(Executor threads) {
    this.threads = threads;
  }

  @Override
  protected HttpClient.Builder createNewHttpClientBuilder() {
    return HttpClient.newBuilder().executor(threads).proxy(HttpClient.Builder.NO_PROXY);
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
