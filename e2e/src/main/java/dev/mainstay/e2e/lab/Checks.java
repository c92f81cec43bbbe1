package dev.mainstay.e2e.lab;

import com.github.dockerjava.api.model.HostConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks files that other products read. */
public final class Checks {
  private static final String IMAGE = "mainstay/lab-checks:dev";

  /** One container for each image, because its start takes longer than a check. */
  private static final Map<String, String> CONTAINERS = new HashMap<>();

  private Checks() {}

  /** Returns the health that a script of Argo CD gives for an object, which is JSON. */
  public static String argoHealth(String script, String object) {
    return run(
            IMAGE,
            Map.of("/health.lua", script, "/object.json", object),
            "argo-health",
            "/health.lua",
            "/object.json")
        .orThrow("health check")
        .strip()
        .substring("/object.json ".length());
  }

  /** Returns what is wrong with a workflow of GitHub; empty text if nothing is. */
  public static String actionlint(String workflow) {
    return run(
            IMAGE, Map.of("/workflow.yaml", workflow), "actionlint", "-no-color", "/workflow.yaml")
        .stdout();
  }

  /** Runs shellcheck on a script. Its exit code is 0 if nothing is wrong. */
  public static ExecResult shellcheck(String script) {
    return run(IMAGE, Map.of("/script.sh", script), "shellcheck", "/script.sh");
  }

  private static synchronized ExecResult run(
      String image, Map<String, String> files, String... command) {
    String id = CONTAINERS.computeIfAbsent(image, Checks::start);
    LabDocker.write(id, files);
    return LabDocker.exec(id, Duration.ofSeconds(40), List.of(command));
  }

  /** If this process is killed, the container removes itself later. */
  private static String start(String image) {
    String id =
        LabDocker.client()
            .createContainerCmd(image)
            .withCmd("sleep", "12h")
            .withHostConfig(HostConfig.newHostConfig().withAutoRemove(true))
            .exec()
            .getId();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> LabDocker.remove(id)));
    LabDocker.client().startContainerCmd(id).exec();
    return id;
  }
}
