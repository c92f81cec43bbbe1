package dev.mainstay.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.Images;
import dev.mainstay.e2e.lab.RequiresDocker;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the command of the operator's image without a cluster. It ends at once, because its
 * environment variables are missing. Before that, the JVM logs from where it loads the classes.
 */
@RequiresDocker
@Timeout(120)
class OperatorImageE2E {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String FROM_CACHE = " source: shared objects file";
  private static final String COMPLAINT = "POD_NAME is not set";

  @Test
  void loadsClassesFromAotCache() {
    // When
    ExecResult run = run("JAVA_TOOL_OPTIONS=-Xlog:class+load");

    // Then
    assertThat(output(run))
        .contains(COMPLAINT)
        .doesNotContain("does not fit")
        .contains("dev.mainstay.operator.runtime.Main" + FROM_CACHE)
        .contains("dev.mainstay.operator.endpoint.ControlPlaneEndpointReconciler" + FROM_CACHE)
        .contains("io.fabric8.kubernetes.client.impl.KubernetesClientImpl" + FROM_CACHE)
        .contains("io.grpc.netty.NettyClientTransport" + FROM_CACHE);
    assertThat(run.exitCode()).isEqualTo(2);
  }

  @Test
  void startsWithoutAotCacheIfJvmOptionsDiffer() {
    // When
    ExecResult run =
        run("JDK_JAVA_OPTIONS=-XX:-UseCompactObjectHeaders -Xlog:aot=off -Xlog:class+load");

    // Then
    assertThat(output(run))
        .contains(COMPLAINT)
        .containsOnlyOnce("AOT cache /app/mainstay-operator.aot does not fit")
        .containsPattern("dev\\.mainstay\\.operator\\.runtime\\.Main source: (jar|file):");
    assertThat(run.exitCode()).isEqualTo(2);
  }

  @Test
  void ignoresOnlyTheJvmOptionsThatItCannotWorkWith() {
    // When
    ExecResult run =
        run(
            "JAVA_TOOL_OPTIONS=-Da=1 -javaagent:/agent.jar -Djava.net.preferIPv4Stack=true -Db=2",
            "_JAVA_OPTIONS=-XX:+UseG1GC");

    // Then
    assertThat(output(run)).contains(COMPLAINT, "Picked up JAVA_TOOL_OPTIONS: -Da=1 -Db=2");
  }

  private static ExecResult run(String... environment) {
    return Images.run(Mainstay.IMAGE, LIMIT, List.of(environment));
  }

  private static String output(ExecResult run) {
    return run.stdout() + run.stderr();
  }
}
