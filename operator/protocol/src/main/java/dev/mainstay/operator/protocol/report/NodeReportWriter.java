package dev.mainstay.operator.protocol.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes the node's report as JSON. The operator reads it with Jackson, which would need a fifth of
 * the agent's memory here.
 */
public final class NodeReportWriter {
  private final StringBuilder out = new StringBuilder(1024);

  private NodeReportWriter() {}

  public static String of(NodeReport.Answer answer) {
    var json = new NodeReportWriter();
    json.value(answer(answer));
    return json.out.toString();
  }

  /** A name and its value; null values are left out. */
  private record Field(String name, @Nullable Object value) {}

  private static List<Field> answer(NodeReport.Answer answer) {
    NodeReport report = answer.report();
    NodeReport.Answer.Agent agent = answer.agent();
    NodeReport.Config config = report.config();
    NodeReport.Kubelet kubelet = report.kubelet();
    return List.of(
        new Field("node", report.node()),
        new Field("slot", answer.slot()),
        new Field(
            "agent",
            agent == null
                ? null
                : List.of(new Field("version", agent.version()), new Field("time", agent.time()))),
        new Field("vrrp", report.vrrp().stream().map(NodeReportWriter::vrrp).toList()),
        new Field("config", config == null ? null : config(config)),
        new Field("loadBalancers", loadBalancers(report.loadBalancers())),
        new Field("interfaces", report.interfaces().stream().map(NodeReportWriter::nic).toList()),
        new Field("listening", report.listening()),
        new Field("speaksVrrp", report.speaksVrrp()),
        new Field(
            "kubelet", kubelet == null ? null : List.of(new Field("server", kubelet.server()))),
        new Field("woken", report.woken().isEmpty() ? null : new TreeMap<>(report.woken())),
        new Field(
            "alsoAnswering",
            report.alsoAnswering().isEmpty() ? null : new TreeMap<>(report.alsoAnswering())),
        new Field("excluded", report.excluded().isEmpty() ? null : report.excluded()));
  }

  private static List<Field> vrrp(NodeReport.Vrrp vrrp) {
    return List.of(
        new Field("address", vrrp.address()),
        new Field("interface", vrrp.iface()),
        new Field("state", vrrp.state()),
        new Field("since", vrrp.since()),
        new Field("present", vrrp.present()));
  }

  private static List<Field> config(NodeReport.Config config) {
    return List.of(
        new Field("generation", config.generation()),
        new Field("hash", config.hash()),
        new Field("refused", config.refused()),
        new Field("redirect", config.redirect()));
  }

  private static Map<String, Object> loadBalancers(Map<String, NodeReport.LoadBalancer> all) {
    Map<String, Object> written = new TreeMap<>();
    all.forEach(
        (name, one) ->
            written.put(
                name,
                List.of(
                    new Field("healthy", one.healthy()),
                    new Field("backendsUp", one.backendsUp()),
                    new Field("configHash", one.configHash()),
                    new Field("passes", one.passes()),
                    new Field("checkCodes", new TreeMap<>(one.checkCodes())),
                    new Field("down", one.down()))));
    return written;
  }

  private static List<Field> nic(NodeReport.Nic nic) {
    return List.of(
        new Field("name", nic.name()),
        new Field("mac", nic.mac()),
        new Field("addresses", nic.addresses()));
  }

  private void value(Object value) {
    switch (value) {
      case Map<?, ?> map -> {
        List<Field> fields = new ArrayList<>();
        map.forEach((name, one) -> fields.add(new Field(String.valueOf(name), one)));
        object(fields);
      }
      case Collection<?> list when !list.isEmpty() && list.iterator().next() instanceof Field ->
          object(list);
      case Collection<?> list -> {
        out.append('[');
        list.forEach(
            one -> {
              value(one);
              out.append(',');
            });
        end(']');
      }
      case Number _, Boolean _ -> out.append(value);
      default -> text(value.toString());
    }
  }

  private void object(Collection<?> fields) {
    out.append('{');
    for (Object one : fields) {
      if (one instanceof Field(String name, Object value) && value != null) {
        text(name);
        out.append(':');
        value(value);
        out.append(',');
      }
    }
    end('}');
  }

  /** Replaces the last comma, if there is one. */
  private void end(char bracket) {
    if (out.charAt(out.length() - 1) == ',') {
      out.setLength(out.length() - 1);
    }
    out.append(bracket);
  }

  private void text(String text) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ') {
        out.append("\\u%04x".formatted((int) c));
      } else {
        out.append(c == '"' || c == '\\' ? "\\" : "").append(c);
      }
    }
    out.append('"');
  }
}
