package dev.mainstay.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Candidate;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.PartialFault;
import dev.mainstay.e2e.lab.TwelveRequests;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The steps around a {@link PartialFault} in a cluster of three control-plane nodes with Mainstay.
 */
public record PartialFailures(Mainstay mainstay) {
  private static final Duration LIMIT = Duration.ofMinutes(4);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /**
   * Returns the node for this fault in a healthy cluster. A deaf standby does harm only if it
   * outranks the holder, so this may need a switchover.
   */
  public LabNode victim(PartialFault fault) {
    LabNode holder = mainstay.holder();
    if (fault != PartialFault.DEAF_STANDBY) {
      return holder;
    }
    List<LabNode> ranked =
        Objects.requireNonNull(mainstay.endpoint().getStatus().virtualIPs()).stream()
            .flatMap(address -> Objects.requireNonNull(address.candidates()).stream())
            .sorted(Comparator.comparingInt(Candidate::priority))
            .map(candidate -> mainstay.cluster().node(candidate.node()))
            .toList();
    if (ranked.getLast().equals(holder)) {
      awaitSwitchover(ranked.getFirst(), "Completed");
      awaitApplied();
    }
    return ranked.getLast();
  }

  /** Waits until the holder's agent has raised its priority. */
  public void awaitRaised() {
    String files = "/var/lib/kubelet/pods/*/volumes/*/*/raised-" + mainstay.virtualIp();
    Waiting.until(
        "the holder has raised its priority",
        LIMIT,
        PAUSE,
        () ->
            mainstay.cluster().exec(mainstay.holder(), "sh", "-c", "grep -qs 1 " + files).exitCode()
                == 0);
  }

  /** Causes the fault, and sends requests while it lasts. The caller has to repair the node. */
  public TwelveRequests requestsDuring(PartialFault fault, LabNode victim) {
    PartialFault.prepare(mainstay.cluster(), victim);
    fault.begin(mainstay.cluster(), victim);
    Waiting.sleep(TwelveRequests.GRACE);
    return TwelveRequests.toApi(mainstay.cluster(), mainstay.virtualIp(), victim);
  }

  /** Requests a switchover, waits for this result, and withdraws the request. */
  public void awaitSwitchover(LabNode to, String result) {
    mainstay.requestSwitchover(to);
    try {
      var _ =
          Waiting.untilSeen(
              "the switchover to " + to.name() + " is " + result,
              Duration.ofMinutes(1),
              PAUSE,
              () -> status().at("/switchover/request"),
              request ->
                  request.path("node").asText().equals(to.name())
                      && request.path("result").asText().equals(result));
    } finally {
      mainstay.withdrawSwitchover();
    }
  }

  /** Reads the endpoint's status as JSON. */
  public JsonNode status() {
    return mainstay
        .cluster()
        .read("/apis/mainstay.dev/v1alpha1/controlplaneendpoints/main")
        .json("get cpep main")
        .path("status");
  }

  /**
   * Returns the nodes whose own agent says that they are demoted. Needs neither API nor network.
   */
  public List<LabNode> demoted() {
    return mainstay.cluster().controlPlaneNodes().stream().filter(this::isDemoted).toList();
  }

  private boolean isDemoted(LabNode node) {
    return agentStatus(node).path("partialFailures").findValuesAsText("demoted").contains("true");
  }

  /** Asks the node's agent over loopback. */
  public JsonNode agentStatus(LabNode node) {
    return mainstay
        .cluster()
        .exec(node, "curl", "-sSf", "-m", "20", "http://127.0.0.1:9444/status")
        .json("the agent's status on " + node.name());
  }

  /**
   * After a repair, turns the detection off and on, and waits until the cluster is healthy. Left
   * alone, a demotion lasts twice as long after each fault.
   */
  public void endDemotions() {
    try {
      detect("false");
      awaitApplied();
      var _ = Waiting.untilSeen("no node is demoted", LIMIT, PAUSE, this::demoted, List::isEmpty);
    } finally {
      detect("null");
    }
    awaitApplied();
  }

  /** Tries again, because the repaired node's API server may still fail. */
  private void detect(String value) {
    var _ =
        Waiting.untilSeen(
            "detectPartialFailures is " + value,
            LIMIT,
            PAUSE,
            () -> {
              mainstay.change("{\"failover\":{\"detectPartialFailures\":" + value + "}}");
              return value;
            },
            _ -> true);
  }

  private void awaitApplied() {
    var _ =
        Waiting.untilSeen(
            "the endpoint is rolled out", LIMIT, PAUSE, mainstay::rolledOut, done -> done);
    mainstay.awaitSettled(3, 1, LIMIT);
  }
}
