package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs keepalived's check of the load balancers beside two real ones that end, return and hang. */
@Isolated("the check is more patient on a busy machine, and one case uses all CPUs")
class LoadBalancerCheckTest extends ImageTestBase {
  private static final String LOAD_BALANCER =
      """
      defaults
          mode http
          timeout client 2s
      frontend health
          bind "127.0.0.1:${MAINSTAY_HEALTH_PORT}"
          http-request return status 200 content-type text/plain string "ok\\n" if { path /healthz }
      """;

  /**
   * One is enough, because the other may be replaced. But a frozen one gets half of the clients.
   */
  @Test
  void nodeIsFitWhileOneAnswersAndNoneHangs() throws IOException {
    // When
    String output =
        run(
            """
                start() { MAINSTAY_HEALTH_PORT=$1 haproxy -db -f /check/lb.cfg & sleep 1; }
                check() { mainstay-check 9441 9442 $2; echo "$1: $?"; }
                check "none"
                start 9441; a=$!
                check "a"
                start 9442; b=$!
                check "both"
                kill -STOP $a
                check "a hangs"
                kill -CONT $a
                check "both again"
                busy=
                for _ in $(seq $((8 * $(nproc)))); do
                  while :; do :; done & busy="$busy $!"
                done
                kill -STOP $a
                (sleep 2; kill -CONT $a) &
                check "a hangs for a moment on a busy node"
                kill $busy
                (sleep 0.3; kill -KILL $a $b) &
                check "both end"
                check "none, but the API server stands in" /check/lb.cfg
                """);

    // Then
    assertThat(output.lines())
        .containsExactly(
            "none: 1",
            "a: 0",
            "both: 0",
            "a hangs: 1",
            "both again: 0",
            "a hangs for a moment on a busy node: 0",
            "both end: 1",
            "none, but the API server stands in: 0");
  }

  /** A short run would be over before each fault. */
  @Test
  void runAfterCalmOneWatchesForSeconds() throws IOException {
    // When
    String output =
        run(
            """
                MAINSTAY_HEALTH_PORT=9441 haproxy -db -f /check/lb.cfg & a=$!
                calm() {
                  for _ in $(seq 20); do [ -e /run/mainstay/calm ] || mainstay-check 9441; done
                }
                fault() {
                  calm
                  (sleep 2; kill -$1 $a) &
                  mainstay-check 9441; echo "$1: $?"
                }
                calm
                timeout 2 mainstay-check 9441
                [ -e /run/mainstay/calm ] || echo "not calm after a run that was ended"
                fault STOP
                kill -CONT $a
                fault KILL
                """);

    // Then
    assertThat(output.lines())
        .containsExactly("not calm after a run that was ended", "STOP: 1", "KILL: 1");
  }

  /** Runs the script in the image and returns what it printed. */
  private String run(String script) throws IOException {
    Files.writeString(directory.resolve("lb.cfg"), LOAD_BALANCER);
    return DataPlaneImage.check(directory, "exec 2>/dev/null; mkdir -p /run/mainstay\n" + script)
        .output();
  }
}
