package dev.mainstay.operator.runtime.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.mainstay.operator.testing.ImageJvm;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The heap of a replica must not grow with the size of the cluster. */
class ManyNodesTest {
  private static final int NODES = 5000;
  private static final Pattern LIMIT = Pattern.compile("limit=(\\d+)");
  private static final Pattern CONTINUE = Pattern.compile("continue=(\\d+)");

  private static final String FIELDS =
      repeated(
          5,
          "{\"manager\":\"kubelet\",\"operation\":\"Update\",\"fieldsV1\":{"
              + IntStream.range(0, 40)
                  .mapToObj(i -> "\"f:field-%d\":{\"f:name\":{},\"f:value\":{}}".formatted(i))
                  .collect(Collectors.joining(","))
              + "}}");
  private static final String IMAGES =
      repeated(
          50,
          "{\"names\":[\"registry.example.com/team/application@sha256:%1$s\",\"registry.example.com/team/application:v1.2.3\"],\"sizeBytes\":123456789}"
              .formatted("0123456789abcdef".repeat(4)));

  @Test
  @Timeout(300)
  void fiveThousandNodesFitIntoHeapOfImage() throws Exception {
    // Given
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      HttpServer api =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      api.setExecutor(threads);
      api.createContext("/", ManyNodesTest::answer);
      api.start();
      try {

        // When
        Process replica =
            ImageJvm.start(Replica.class, "http://127.0.0.1:" + api.getAddress().getPort() + "/");
        String output = new String(replica.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        // Then
        assertThat(replica.waitFor(10, TimeUnit.SECONDS)).isTrue();
        assertThat(output).contains("listed " + NODES + " nodes");
      } finally {
        api.stop(0);
        threads.shutdownNow();
      }
    }
  }

  /** The main method of the other process. */
  static final class Replica {
    public static void main(String[] arguments) {
      Config config =
          new ConfigBuilder(Config.empty())
              .withMasterUrl(arguments[0])
              .withRequestTimeout(60_000)
              .build();
      KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build();
      var inventory = new Informers(client, "mainstay-system", () -> {});
      System.gc();
      Runtime heap = Runtime.getRuntime();
      System.out.printf(
          "listed %d nodes, heap %d MiB%n",
          inventory.nodes().all().size(), (heap.totalMemory() - heap.freeMemory()) >> 20);
      System.exit(0);
    }
  }

  private static void answer(HttpExchange exchange) throws IOException {
    String request = exchange.getRequestURI().toString();
    if (request.contains("watch=true")) {
      // The server has no WebSockets, so the client asks again without one and gets an endless
      // answer.
      exchange.sendResponseHeaders(200, 0);
      if (exchange.getRequestHeaders().containsKey("Upgrade")) {
        exchange.close();
      }
      return;
    }
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, 0);
    try (OutputStream out = exchange.getResponseBody()) {
      int from = number(CONTINUE, request, 0);
      int to =
          request.contains("/nodes") ? Math.min(NODES, from + number(LIMIT, request, NODES)) : from;
      String next = to < NODES && to > from ? ",\"continue\":\"" + to + "\"" : "";
      write(
          out,
          "{\"kind\":\"List\",\"apiVersion\":\"v1\",\"metadata\":{\"resourceVersion\":\"9999\""
              + next
              + "},\"items\":[");
      for (int i = from; i < to; i++) {
        write(out, (i == from ? "" : ",") + node(i));
      }
      write(out, "]}");
    }
  }

  /** A Node with as many images as a kubelet reports. It has about 20 KiB. */
  private static String node(int i) {
    return """
      {"metadata":{"name":"worker-%1$d","uid":"uid-%1$d","resourceVersion":"%1$d",
       "labels":{"kubernetes.io/hostname":"worker-%1$d","kubernetes.io/arch":"amd64","node.kubernetes.io/instance-type":"large"},
       "managedFields":[%2$s]},
       "spec":{"podCIDR":"10.244.0.0/24","podCIDRs":["10.244.0.0/24"]},
       "status":{"addresses":[{"type":"InternalIP","address":"192.0.2.1"},{"type":"Hostname","address":"worker-%1$d"}],
       "conditions":[{"type":"Ready","status":"True","reason":"KubeletReady","message":"kubelet is posting ready status"}],
       "images":[%3$s]}}
      """
        .formatted(i, FIELDS, IMAGES);
  }

  private static int number(Pattern pattern, String text, int otherwise) {
    Matcher matcher = pattern.matcher(text);
    return matcher.find() ? Integer.parseInt(matcher.group(1)) : otherwise;
  }

  private static String repeated(int times, String text) {
    return String.join(",", java.util.Collections.nCopies(times, text));
  }

  private static void write(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
  }
}
