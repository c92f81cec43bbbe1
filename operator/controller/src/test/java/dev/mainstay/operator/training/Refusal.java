package dev.mainstay.operator.training;

/**
 * Requests of one kind that the API server answers with an error although nothing is wrong with
 * them. It ends when it is closed or when it has refused the given number of requests.
 */
public final class Refusal implements AutoCloseable {
  /** Message in every such answer. */
  public static final String MESSAGE = "refused because the test wants it";

  private final String method;
  private final String resources;
  private final int status;
  private int left;
  private int refused;

  Refusal(String method, String resources, int status, int times) {
    this.method = method;
    this.resources = resources;
    this.status = status;
    this.left = times;
  }

  /** Requests that were refused so far. */
  public synchronized int refused() {
    return refused;
  }

  @Override
  public synchronized void close() {
    left = 0;
  }

  int status() {
    return status;
  }

  synchronized boolean takes(ApiRequest request) {
    boolean mine =
        left > 0
            && request.method().equals(method)
            && request.collection().endsWith("/" + resources);
    if (mine) {
      left--;
      refused++;
    }
    return mine;
  }
}
