package dev.mainstay.e2e.etcd.external;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.lab.EtcdMember;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.ExternalEtcd;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An external etcd loses its quorum, and the commands of the plan make a new cluster. */
@RequiresDocker
@Tag("whole")
class ExternalEtcdRecoveryE2E {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** The machines have no systemd. Here a unit starts and stops at the next boot. */
  private static final String SYSTEMCTL =
      """
      echo 'if [ "$1" = disable ]; then touch /disabled; else rm /disabled; fi' >/usr/local/bin/systemctl
      chmod +x /usr/local/bin/systemctl
      sed -i '1i [ ! -e /disabled ] || exec sleep infinity' /etc/lab/etcd.sh
      """;

  private ExternalEtcd etcd;
  private List<String> steps;

  @Test
  void planRestoresTheDataAndAllMembers() {
    ExternalStage stage = ExternalStage.ready();
    try (ExternalEtcd started = stage.start("restore", 3);
        ExternalTopology topology = stage.watch("restore", started)) {
      // Given
      etcd = started;
      topology.awaitHealthy(3, 1);
      etcd.members().forEach(member -> run(member, SYSTEMCTL));
      etcd.etcdctl(etcd.members().getFirst(), "put", "key", "kept").orThrow("put");
      etcd.members().forEach(etcd::isolate);
      JsonNode plan = topology.awaitState("QuorumLost").path("recoveryPlan");
      steps = plan.path("steps").valueStream().map(JsonNode::asText).toList();
      EtcdMember source =
          etcd.members().stream()
              .filter(member -> member.name().equals(plan.path("member").asText()))
              .findFirst()
              .orElseThrow();

      // When
      etcd.members().forEach(member -> runAndBoot(member, commands("stop and disable etcd")));
      runAndBoot(source, commands("create a single-member cluster"));
      repeat(source, commands("clear the alarms"));
      etcd.others(source).forEach(other -> bringBack(other, source));

      // Then
      topology.awaitHealthy(3, 1);
      topology.await("no plan any more", status -> status.path("recoveryPlan").isMissingNode());
      assertThat(etcd.members())
          .allSatisfy(
              member -> assertThat(etcd.etcdctl(member, "get", "key").stdout()).contains("kept"));
    }
  }

  private void bringBack(EtcdMember other, EtcdMember source) {
    String cluster =
        repeat(source, commands("Bring " + other.name() + " back"))
            .replaceFirst("(?s).*ETCD_INITIAL_CLUSTER=\"([^\"]*)\".*", "$1");
    runAndBoot(
        other,
        """
        mv /var/lib/etcd/data/member /var/lib/etcd/member.lost
        sed -i 's|--initial-cluster=[^ ]*|--initial-cluster=%s|; s/state=new/state=existing/' /etc/lab/etcd.sh
        systemctl enable --now etcd
        """
            .formatted(cluster));
    var _ = repeat(source, commands("Make " + other.name() + " a voter"));
  }

  /** The lines after the first one of the step with this text. */
  private String commands(String text) {
    String step = steps.stream().filter(s -> s.contains(text)).findFirst().orElseThrow();
    return "export ETCD_DATA_DIR=/var/lib/etcd/data\n" + step.substring(step.indexOf('\n') + 1);
  }

  private void runAndBoot(EtcdMember member, String script) {
    run(member, script);
    etcd.kill(member);
    etcd.start(member);
  }

  private void run(EtcdMember member, String script) {
    etcd.shell(member, LIMIT, script).orThrow(script);
  }

  /** etcd refuses for some seconds after a start. Returns the output. */
  private String repeat(EtcdMember member, String script) {
    ExecResult accepted =
        Waiting.untilSeen(
            "etcd accepts " + script,
            LIMIT,
            Duration.ofSeconds(2),
            () -> etcd.shell(member, LIMIT, script),
            result -> result.exitCode() == 0);
    return accepted.stdout();
  }
}
