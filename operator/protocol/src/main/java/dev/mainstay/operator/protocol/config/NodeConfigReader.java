package dev.mainstay.operator.protocol.config;

import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.protocol.config.NodeConfig.Head;
import dev.mainstay.operator.protocol.config.NodeConfig.Keep;
import dev.mainstay.operator.protocol.config.NodeConfig.Peers;
import dev.mainstay.operator.protocol.config.NodeConfig.Ports;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a {@link NodeConfig}. */
final class NodeConfigReader {
  private static final IpAddress UNKNOWN = IpAddress.of(new byte[4]);

  private NodeConfigReader() {}

  /** The words of a line. Those that it lacks are empty texts. */
  record Line(List<String> words) {
    private static final Line NONE = new Line(List.of());

    static Line of(String text) {
      return new Line(Stream.of(text.strip().split(" ", -1)).filter(w -> !w.isEmpty()).toList());
    }

    String word(int index) {
      return index < words.size() ? words.get(index) : "";
    }

    /** Whether this is a comment of that kind for the agent. */
    boolean tells(String kind) {
      return word(0).equals("#") && word(1).equals("mainstay") && word(2).equals(kind);
    }

    String value(String key) {
      for (String word : words) {
        if (word.startsWith(key)) {
          return word.substring(key.length());
        }
      }
      return "";
    }

    Optional<Vip> vip() {
      String network = value("network=");
      OptionalInt number =
          network.isEmpty() ? OptionalInt.empty() : OptionalInt.of(number(network));
      return IpPrefix.parse(value("address="))
          .map(prefix -> new Vip(prefix.address(), value("interface="), number));
    }
  }

  static NodeConfig read(String text) {
    List<Line> lines = text.lines().map(Line::of).toList();
    return new NodeConfig(
        head(lines),
        port(told(lines, "await")),
        all(lines, "instance").flatMap(line -> line.vip().stream()).toList(),
        all(lines, "take").flatMap(line -> line.vip().stream()).toList(),
        all(lines, "peers").flatMap(line -> peers(line).stream()).toList(),
        all(lines, "keep").flatMap(line -> keep(line).stream()).toList(),
        setting(lines, "script").words().stream()
            .map(word -> number(word.replace("\"", "")))
            .filter(port -> port > 0)
            .toList(),
        instances(lines),
        all(lines, "detect-partial-failures").findAny().isPresent(),
        unaware(lines));
  }

  private static Map<IpAddress, List<IpAddress>> unaware(List<Line> lines) {
    Map<IpAddress, List<IpAddress>> found = new HashMap<>();
    all(lines, "unaware")
        .flatMap(line -> peers(line).stream())
        .forEach(nodes -> found.put(nodes.address(), nodes.others()));
    return found;
  }

  private static Head head(List<Line> lines) {
    Line first = first(lines.stream().limit(1), l -> l.tells("endpoint=" + l.value("endpoint=")));
    Line clients = told(lines, "clients");
    Line lifetime = told(lines, "lifetime");
    return new Head(
        first.value("endpoint="),
        first.value("node="),
        first.value("generation=").matches("\\d{1,18}")
            ? Long.parseLong(first.value("generation="))
            : 0,
        millis(told(lines, "takeover").value("seconds=")),
        new Ports(
            number(clients.value("port=")),
            number(clients.value("api-port=")),
            port(told(lines, "redirect")),
            closed(lines)),
        lifetime.word(3).equals("forever") ? Head.FOREVER : number(lifetime.value("seconds=")));
  }

  private static Set<Family> closed(List<Line> lines) {
    return Stream.of(Family.values())
        .filter(
            family ->
                all(lines, family == Family.IPV4 ? "close-ipv4" : "close-ipv6")
                    .findAny()
                    .isPresent())
        .collect(Collectors.toSet());
  }

  private static Optional<Peers> peers(Line line) {
    List<IpAddress> others = addresses(Stream.of(line.value("others=").split(",", -1))).toList();
    return line.vip().map(vip -> new Peers(vip.address(), source(line.value("source=")), others));
  }

  private static Optional<Keep> keep(Line line) {
    return line.vip().map(vip -> new Keep(vip.address(), vip.nic(), source(line.value("source="))));
  }

  private static List<Vrrp> instances(List<Line> lines) {
    List<Vrrp> found = new ArrayList<>();
    int end = lines.size();
    for (int at = end - 1; at >= 0; at--) {
      if (lines.get(at).word(0).equals("vrrp_instance")) {
        List<Line> block = lines.subList(at, end);
        IpAddress.parse(block.getFirst().word(1)).ifPresent(ip -> found.add(instance(ip, block)));
        end = at;
      }
    }
    return found.reversed();
  }

  private static Vrrp instance(IpAddress address, List<Line> block) {
    return new Vrrp(
        address,
        setting(block, "interface").word(1),
        first(block.stream(), line -> line.word(3).equals("label")).word(4),
        number(setting(block, "virtual_router_id").word(1)),
        number(setting(block, "priority").word(1)),
        setting(block, "nopreempt").equals(Line.NONE)
            ? OptionalInt.of(number(setting(block, "preempt_delay").word(1)))
            : OptionalInt.empty(),
        millis(setting(block, "advert_int").word(1)),
        source(setting(block, "unicast_src_ip").word(1)),
        addresses(block.stream().filter(l -> l.word(1).equals("min_ttl")).map(l -> l.word(0)))
            // the peer of a single node
            .filter(peer -> !peer.inet().isLoopbackAddress() && !peer.inet().isMCNodeLocal())
            .toList(),
        !setting(block, "raised_" + address).equals(Line.NONE));
  }

  private static Stream<Line> all(List<Line> lines, String kind) {
    return lines.stream().filter(line -> line.tells(kind));
  }

  /** Of two such lines, the later one is valid. */
  private static Line told(List<Line> lines, String kind) {
    return first(lines.reversed().stream(), line -> line.tells(kind));
  }

  private static Line setting(List<Line> lines, String keyword) {
    return first(lines.reversed().stream(), line -> line.word(0).equals(keyword));
  }

  private static Line first(Stream<Line> lines, Predicate<Line> wanted) {
    return lines.filter(wanted).findFirst().orElse(Line.NONE);
  }

  private static OptionalInt port(Line line) {
    return line.equals(Line.NONE)
        ? OptionalInt.empty()
        : OptionalInt.of(number(line.value("port=")));
  }

  private static Stream<IpAddress> addresses(Stream<String> texts) {
    return texts.flatMap(text -> IpAddress.parse(text).stream());
  }

  private static IpAddress source(String text) {
    return IpAddress.parse(text).orElse(UNKNOWN);
  }

  /** keepalived refuses a text with a damaged number, with a reason that people can read. */
  private static int number(String text) {
    boolean digits = text.chars().allMatch(c -> c >= '0' && c <= '9');
    return digits && !text.isEmpty() && text.length() < 10 ? Integer.parseInt(text) : 0;
  }

  private static int millis(String seconds) {
    return seconds.matches("\\d{1,6}(\\.\\d+)?")
        ? (int) Math.round(Double.parseDouble(seconds) * 1000)
        : 0;
  }
}
