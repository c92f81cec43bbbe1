package dev.mainstay.operator.training;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * One run of the node agent's process. It accepts a configuration, follows keepalived's state,
 * serves its pages and is stopped. The commands that would change the node are fakes, so this needs
 * no rights.
 */
final class AgentRun {
  private static final Duration ALL_WORK = Duration.ofMinutes(2);
  private static final Duration END = Duration.ofSeconds(60);
  private static final int SIGTERM = 128 + 15;

  /** The last slot, whose ports are rarely in use. */
  private static final int FIRST_PORT = 9510;

  private static final String TEXT =
      """
      # mainstay endpoint=main node=cp-1 generation=1
      # mainstay redirect port=6443
      # mainstay instance address=192.0.2.100/32 interface=lo
      vrrp_instance 192.0.2.100 {
          interface lo
          virtual_router_id 51
          priority 254
          advert_int 0.10
          unicast_src_ip 127.0.0.1
          unicast_peer {
              192.0.2.12 min_ttl 255
          }
      }
      """;

  private AgentRun() {}

  /**
   * Runs a command that starts the agent; {@code environment} is added to what the DaemonSet sets.
   * Throws IllegalStateException, after printing the process's log, if the agent did not complete
   * its work or did not exit cleanly in time.
   */
  static OperatorRun.Result of(List<String> command, Map<String, String> environment)
      throws IOException, InterruptedException {
    Path root = Files.createTempDirectory("agent-run");
    Path log = root.resolve("log");
    HttpServer a = loadBalancer(FIRST_PORT + 1);
    HttpServer b = loadBalancer(FIRST_PORT + 2);
    List<String> withRoot = new ArrayList<>(command);
    withRoot.add(root.toString());
    var builder = new ProcessBuilder(withRoot).redirectErrorStream(true);
    builder.environment().putAll(environment);
    builder.environment().put("PATH", commands(root) + ":" + System.getenv("PATH"));
    builder.environment().put("NODE_NAME", "cp-1");
    builder.environment().put("MAINSTAY_SLOT_BASE", Integer.toString(FIRST_PORT));
    Path vip = Files.createDirectories(root.resolve("etc/mainstay/vip"));
    Process agent = builder.redirectOutput(log.toFile()).start();
    try {
      await(agent, log, "\"generation\":0");
      Files.writeString(vip.resolve("cp-1.conf"), TEXT);
      await(agent, log, "\"generation\":1");
      Files.writeString(
          root.resolve("run/mainstay/notify.fifo"), "INSTANCE \"192.0.2.100\" FAULT 254\n");
      await(agent, log, "\"state\":\"STOP\""); // there is no keepalived
      String metrics = page("/metrics") + page("/metrics/lb-a").length();
      agent.destroy();
      if (!agent.waitFor(END.toSeconds(), TimeUnit.SECONDS) || agent.exitValue() != SIGTERM) {
        throw failed("did not end after SIGTERM", log);
      }
      return new OperatorRun.Result(Files.readString(log), metrics);
    } finally {
      agent.destroyForcibly();
      a.stop(0);
      b.stop(0);
    }
  }

  /** Programs that do nothing, in place of those that need rights. */
  private static Path commands(Path root) throws IOException {
    Path folder = Files.createDirectories(root.resolve("bin"));
    for (String name : List.of("nft", "keepalived", "chrt")) {
      Path program = Files.writeString(folder.resolve(name), "#!/bin/sh\n");
      Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    return folder;
  }

  private static HttpServer loadBalancer(int port) throws IOException {
    byte[] answer =
        "{\"backendsUp\":1,\"backends\":[{\"name\":\"cp-1\",\"up\":false}]}"
            .getBytes(StandardCharsets.US_ASCII);
    var server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
    server.start();
    return server;
  }

  private static void await(Process agent, Path log, String expected)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + ALL_WORK.toNanos();
    while (!page("/status").contains(expected)) {
      if (!agent.isAlive() || System.nanoTime() > end) {
        throw failed("does not report " + expected, log);
      }
      Thread.sleep(100);
    }
  }

  /** Empty text if the agent does not answer yet. */
  private static String page(String path) throws InterruptedException {
    var uri = URI.create("http://127.0.0.1:" + (FIRST_PORT + 4) + path);
    try (var http = HttpClient.newHttpClient()) {
      return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
          .body();
    } catch (IOException e) {
      return "";
    }
  }

  /** Prints the log before the error, because people see the end of a long output first. */
  private static IllegalStateException failed(String what, Path log) throws IOException {
    System.out.println(Files.readString(log));
    return new IllegalStateException("The agent " + what + "; its log is above.");
  }
}
