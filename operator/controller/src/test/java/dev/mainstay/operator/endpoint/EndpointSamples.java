package dev.mainstay.operator.endpoint;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import dev.mainstay.operator.endpoint.observe.EndpointObserver;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.Fetcher;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;

/** Objects of the package endpoint. All that a test does not name is empty. */
public final class EndpointSamples {
  private EndpointSamples() {}

  public static NodeReport report(String node, Vrrp... vrrp) {
    return report(node, Map.of(), vrrp);
  }

  public static NodeReport report(String node, Map<String, LoadBalancer> twins, Vrrp... vrrp) {
    return new NodeReport(node, List.of(vrrp), null, twins, List.of(), List.of(), false, null);
  }

  /** The report of a node on which some program speaks VRRP. */
  public static NodeReport speakingVrrp(String node, Map<String, LoadBalancer> twins, Vrrp vrrp) {
    return new NodeReport(node, List.of(vrrp), null, twins, List.of(), List.of(), true, null);
  }

  public static EndpointView view(NodeObservation observation) {
    return new EndpointView(Map.of(), Map.of(observation.node(), observation), List.of());
  }

  public static ControlPlaneEndpointStatus status(FailoverStatus failover, Condition... all) {
    return new ControlPlaneEndpointStatus(
        1L, null, null, null, null, null, null, null, failover, null, List.of(all), null, null);
  }

  /** That of a replica on cp-1. */
  public static EndpointObserver observer(ExecutorService threads) {
    var fetcher = new Fetcher(new ObjectMapper(), () -> "", System::nanoTime, Fetcher.TIMEOUT);
    return new EndpointObserver("cp-1", threads, fetcher, Clock.systemUTC(), System::nanoTime);
  }
}
