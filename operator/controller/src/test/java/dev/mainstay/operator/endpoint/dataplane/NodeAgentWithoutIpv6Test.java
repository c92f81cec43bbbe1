package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Runs the node agent of the image on a host that was booted with {@code ipv6.disable=1}. */
class NodeAgentWithoutIpv6Test extends ImageTestBase {
  private static final String SCRIPT =
      """
      export JDK_JAVA_OPTIONS=@/app/agent.options MAINSTAY_SLOT_BASE=9440
      mkdir -p /etc/mainstay/vip /etc/mainstay/token /run/mainstay
      /opt/java/bin/java dev.mainstay.operator.agent.runtime.AgentMain >/check/log 2>&1 &
      for _ in {1..200}; do
        (exec 3<>/dev/tcp/127.0.0.1/9444 && printf 'GET /status HTTP/1.0\\r\\n\\r\\n' >&3 && cat <&3) 2>&1 |
          grep '"node"' && break
        sleep 0.1
      done
      cat /check/log
      """;

  @Test
  void agentReports() throws IOException {
    // When
    DataPlaneImage.Result run =
        DataPlaneImage.check(
            directory,
            SCRIPT,
            "--security-opt",
            "seccomp=src/test/resources/seccomp/without-ipv6.json");

    // Then
    assertThat(run.output()).contains("\"node\":\"cp-1\"");
  }
}
