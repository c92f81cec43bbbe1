package dev.mainstay.e2e.lab;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Runs a play in the background, on a machine in the nodes' network. The nodes have no SSH, so the
 * task that reboots one waits until the test has done that.
 */
public final class AnsiblePlay implements AutoCloseable {
  private static final Duration SHORT = Duration.ofSeconds(30);
  private static final Duration STEP = Duration.ofMinutes(5);
  private static final Duration LIFE = Duration.ofMinutes(20);
  private static final String REBOOT = "ansible.builtin.reboot:\n    become: true";
  private static final String LAB_REBOOT =
      "ansible.builtin.shell: f=/tmp/reboot-{{ inventory_hostname }}; touch $f; while [ -e $f ]; do sleep 1; done";
  private static final String READ_NAME = "openssl x509 .*\\.pem( .*\\n) +become: true";
  private static final String LAB_READ_NAME =
      "echo CN=system:node:{{ inventory_hostname }}$1    become: false";
  private static final String RUN =
      "K8S_AUTH_KUBECONFIG=/kubeconfig ansible-playbook -v -c local -i /hosts /play.yaml </dev/null >/log 2>&1";

  private final String containerId;
  private final CompletableFuture<ExecResult> end;

  /** {@code server}: URL of the API. {@code hosts} become the group {@code control_plane}. */
  public AnsiblePlay(KubeadmCluster cluster, String server, String play, List<LabNode> hosts) {
    if (!play.contains(REBOOT)) {
      throw new LabException("the play has no task \"%s\":\n%s".formatted(REBOOT, play));
    }
    containerId = NodeContainers.createAnsible(cluster.name());
    LabDocker.write(
        containerId,
        Map.of(
            "/kubeconfig",
            cluster.kubeconfig(server),
            "/play.yaml",
            play.replace(REBOOT, LAB_REBOOT).replaceFirst(READ_NAME, LAB_READ_NAME),
            "/hosts",
            hosts.stream()
                .map(LabNode::name)
                .collect(Collectors.joining("\n", "[control_plane]\n", "\n"))));
    LabDocker.client().startContainerCmd(containerId).exec();
    end =
        CompletableFuture.supplyAsync(
            () -> LabDocker.exec(containerId, LIFE, List.of("sh", "-c", RUN)),
            task -> Thread.ofPlatform().daemon().start(task));
  }

  /** Waits until the play wants to reboot this node, runs {@code reboot}, and lets it go on. */
  public void atReboot(LabNode node, Runnable reboot) {
    String request = "/tmp/reboot-" + node.name();
    await(
        "the play reboots " + node.name(),
        () -> end.isDone() || exec("test", "-e", request).exitCode() == 0);
    if (end.isDone()) {
      throw new LabException("the play ended before it rebooted " + node.name() + log());
    }
    reboot.run();
    exec("rm", request).orThrow("rm " + request);
  }

  public void awaitSuccess() {
    await("the play ends", end::isDone);
    if (end.join().exitCode() != 0) {
      throw new LabException("the play failed" + log());
    }
  }

  private void await(String what, BooleanSupplier reached) {
    try {
      Waiting.until(what, STEP, Duration.ofSeconds(1), reached);
    } catch (LabException e) {
      throw new LabException(e.getMessage() + log(), e);
    }
  }

  private String log() {
    return ":\n" + exec("cat", "/log").stdout();
  }

  private ExecResult exec(String... command) {
    return LabDocker.exec(containerId, SHORT, List.of(command));
  }

  @Override
  public void close() {
    LabDocker.remove(containerId);
  }
}
