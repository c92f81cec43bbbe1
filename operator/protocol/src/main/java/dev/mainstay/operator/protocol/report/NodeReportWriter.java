package dev.mainstay.operator.protocol.report;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes the node's report as JSON. The operator reads it with Jackson, which would need a fifth of
 * the agent's memory here. Even jackson-core alone adds 4 MiB.
 */
public final class NodeReportWriter {
  private NodeReportWriter() {}

  public static String of(NodeReport.Answer answer) {
    NodeReport report = answer.report();
    return new Json()
        .with("node", report.node())
        .with("slot", answer.slot())
        .with("agent", answer.agent())
        .with("vrrp", report.vrrp())
        .with("config", report.config())
        .with("loadBalancers", report.loadBalancers())
        .with("interfaces", report.interfaces())
        .with("listening", report.listening())
        .with("speaksVrrp", report.speaksVrrp())
        .with("kubelet", report.kubelet())
        .with("woken", report.woken().isEmpty() ? null : report.woken())
        .with("alsoAnswering", report.alsoAnswering().isEmpty() ? null : report.alsoAnswering())
        .with("excluded", report.excluded().isEmpty() ? null : report.excluded())
        .with("drained", report.drained())
        .with(
            "partialFailures", report.partialFailures().isEmpty() ? null : report.partialFailures())
        .with("blockedPeers", report.blockedPeers().isEmpty() ? null : report.blockedPeers())
        .with("connectionLoad", report.connectionLoad())
        .with("vacant", report.vacant().isEmpty() ? null : report.vacant())
        .toString();
  }

  /** An object. Null values are left out. */
  private static final class Json {
    private final StringJoiner fields = new StringJoiner(",", "{", "}");

    Json with(Object name, @Nullable Object value) {
      if (value != null) {
        fields.add(quoted(name.toString()) + ":" + json(value));
      }
      return this;
    }

    @Override
    public String toString() {
      return fields.toString();
    }
  }

  /** Something whose text is the value in JSON. */
  private static Object json(Object value) {
    return switch (value) {
      case NodeReport.Answer.Agent agent ->
          new Json().with("version", agent.version()).with("time", agent.time());
      case NodeReport.Vrrp vrrp ->
          new Json()
              .with("address", vrrp.address())
              .with("interface", vrrp.iface())
              .with("state", vrrp.state())
              .with("since", vrrp.since())
              .with("present", vrrp.present());
      case NodeReport.Config config ->
          new Json()
              .with("generation", config.generation())
              .with("hash", config.hash())
              .with("refused", config.refused())
              .with("redirect", config.redirect())
              .with("trackFiles", config.trackFiles());
      case NodeReport.LoadBalancer one ->
          new Json()
              .with("healthy", one.healthy())
              .with("backendsUp", one.backendsUp())
              .with("configHash", one.configHash())
              .with("passes", one.passes())
              .with("checkCodes", one.checkCodes())
              .with("down", one.down());
      case NodeReport.Nic nic ->
          new Json()
              .with("name", nic.name())
              .with("mac", nic.mac())
              .with("addresses", nic.addresses())
              .with("unstable", nic.unstable().isEmpty() ? null : nic.unstable());
      case PartialFailure failure ->
          new Json()
              .with("source", failure.source())
              .with("demoted", failure.demoted())
              .with("evidence", failure.evidence());
      case ConnectionLoad load ->
          new Json()
              .with("limit", load.limit())
              .with("full", load.full())
              .with("busiest", load.busiest());
      case ConnectionLoad.Share share ->
          new Json().with("address", share.address()).with("percent", share.percent());
      case NodeReport.Kubelet kubelet -> new Json().with("server", kubelet.server());
      case Map<?, ?> map -> {
        var object = new Json();
        new TreeMap<>(map).forEach(object::with);
        yield object;
      }
      case List<?> list ->
          list.stream().map(one -> json(one).toString()).collect(Collectors.joining(",", "[", "]"));
      case Number _, Boolean _ -> value;
      default -> quoted(value.toString());
    };
  }

  private static String quoted(String text) {
    var out = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ') {
        out.append("\\u%04x".formatted((int) c));
      } else {
        out.append(c == '"' || c == '\\' ? "\\" : "").append(c);
      }
    }
    return out.append('"').toString();
  }
}
