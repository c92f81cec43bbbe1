package dev.mainstay.operator.backup.restore;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.mainstay.operator.testing.LabPrograms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/**
 * Keeps a real etcd and a fake API server running while their manifests exist. It does not end a
 * process whose manifest is gone, because the script must not depend on the kubelet for that.
 */
final class FakeKubelet {
  /** The folder in which etcd's container sees the data. */
  static final String MOUNT = "/var/lib/etcd-in-container";

  private static final String TOOLS = "mainstay-tools";

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Map<String, Process> processes = new HashMap<>();
  private final List<HttpsServer> listeners = new ArrayList<>();
  private final String etcd = LabPrograms.path("etcd").toString();
  private final Node node;
  private final SSLContext tls;
  private final Future<?> loop;

  FakeKubelet(Node node, SSLContext tls) {
    this.node = node;
    this.tls = tls;
    loop = thread.scheduleWithFixedDelay(this::reconcile, 0, 50, TimeUnit.MILLISECONDS);
  }

  synchronized boolean runs(String pod) {
    return processes.containsKey(pod) && processes.get(pod).isAlive();
  }

  /** Kills both pods and runs the action before they start again. */
  synchronized void crash(Runnable action) {
    processes.values().forEach(process -> process.destroyForcibly().onExit().join());
    closeListeners();
    action.run();
  }

  void close() {
    loop.cancel(false);
    thread.close();
    crash(() -> {});
  }

  private synchronized void reconcile() {
    if (Files.exists(node.kubeletStopped())) {
      return;
    }
    try {
      start("etcd", List.of(Files.exists(node.image()) ? node.image() + "/etcd" : etcd));
      reconcileTools();
      if (!runs("kube-apiserver")) {
        closeListeners();
      }
      // The process only gives the script something to find. This JVM answers in its place.
      if (start("kube-apiserver", List.of("bash", "-c", "read -r", "kube-apiserver"))) {
        listen();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Unlike the others, this pod ends with its manifest. */
  private void reconcileTools() throws IOException {
    if (Files.exists(node.manifest(TOOLS))) {
      start(TOOLS, List.of("env", "--chdir=" + node.data().resolve(TOOLS), etcd));
    } else if (runs(TOOLS)) {
      Objects.requireNonNull(processes.get(TOOLS)).destroyForcibly();
    }
  }

  private boolean start(String pod, List<String> program) throws IOException {
    if (runs(pod)) {
      return false;
    }
    var command = new ArrayList<>(program);
    try {
      command.addAll(flags(node.manifest(pod)));
    } catch (NoSuchFileException parked) {
      return false;
    }
    var log = Redirect.appendTo(node.root().resolve(pod + ".log").toFile());
    processes.put(
        pod, new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log).start());
    return true;
  }

  private List<String> flags(Path manifest) throws IOException {
    return Files.readAllLines(manifest).stream()
        .filter(line -> line.startsWith("    - --"))
        .map(line -> line.substring("    - ".length()).replace(MOUNT, node.data().toString()))
        .toList();
  }

  private void listen() throws IOException {
    closeListeners();
    var server =
        HttpsServer.create(
            new InetSocketAddress(InetAddress.ofLiteral(node.address()), Node.API_PORT), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext(
        "/readyz",
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    listeners.add(server);
  }

  private void closeListeners() {
    listeners.forEach(server -> server.stop(0));
    listeners.clear();
  }
}
