package dev.mainstay.operator.agent.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/** Reads the lines of a keepalived.conf one after the other. */
final class KeepalivedReader {
  /** Shorter times would not cover a keepalived that restarts. */
  private static final int LEAST_GRACE_MILLIS = 1000;

  private final List<Vip> instances = new ArrayList<>();
  private final List<Vip> takes = new ArrayList<>();
  private final List<Vrrp> vrrp = new ArrayList<>();
  private final List<Vrrp> keeps = new ArrayList<>();
  private final Map<String, Integer> networks = new TreeMap<>();
  private final List<Vrrp> kubeVipPeers = new ArrayList<>();
  private int clientPort;
  private int apiPort;
  private boolean first = true;
  private String node = "";
  private long generation;
  private int graceMillis = LEAST_GRACE_MILLIS;
  private OptionalInt redirectPort = OptionalInt.empty();
  private OptionalInt awaitedPort = OptionalInt.empty();

  private String address = "";
  private String nic = "";
  private String source = "";
  private int routerId;
  private int priority;
  private int intervalMillis;
  private final List<String> peers = new ArrayList<>();

  void line(String line) {
    String[] words = line.strip().split(" +", -1);
    if (line.startsWith("# mainstay ") && words.length > 2) {
      head(words);
    } else if (words.length > 1) {
      setting(words);
    } else if (line.equals("}")) {
      end();
    }
    first = false;
  }

  private void head(String[] words) {
    switch (words[2]) {
      case "takeover" ->
          graceMillis = Math.max(LEAST_GRACE_MILLIS, millis(value(words, "seconds=")));
      case "redirect" -> redirectPort = OptionalInt.of(number(value(words, "port=")));
      case "await" -> awaitedPort = OptionalInt.of(number(value(words, "port=")));
      case "instance" -> {
        instances.add(vip(words));
        String network = value(words, "network=");
        if (!network.isEmpty()) {
          networks.put(vip(words).address(), number(network));
        }
      }
      case "clients" -> {
        clientPort = number(value(words, "port="));
        apiPort = number(value(words, "api-port="));
      }
      case "peers" -> {
        Vip vip = vip(words);
        List<String> others = List.of(value(words, "others=").split(",", -1));
        kubeVipPeers.add(
            new Vrrp(vip.address(), vip.nic(), value(words, "source="), 0, 0, 0, others));
      }
      case "take" -> takes.add(vip(words));
      case "keep" -> {
        Vip vip = vip(words);
        keeps.add(new Vrrp(vip.address(), vip.nic(), value(words, "source="), 0, 0, 0, List.of()));
      }
      default -> {
        if (first && words[2].startsWith("endpoint=")) {
          node = value(words, "node=");
          generation = number(value(words, "generation="));
        }
      }
    }
  }

  private void setting(String[] words) {
    switch (words[0]) {
      case "vrrp_instance" -> {
        end();
        address = words[1];
      }
      case "interface" -> nic = words[1];
      case "unicast_src_ip" -> source = words[1];
      case "virtual_router_id" -> routerId = number(words[1]);
      case "priority" -> priority = number(words[1]);
      case "advert_int" -> intervalMillis = millis(words[1]);
      default -> {
        // A single node has its own loopback address for a peer.
        if (words[1].equals("min_ttl") && !words[0].startsWith("127.") && !words[0].equals("::1")) {
          peers.add(words[0]);
        }
      }
    }
  }

  private void end() {
    if (!address.isEmpty()) {
      vrrp.add(new Vrrp(address, nic, source, routerId, priority, intervalMillis, peers));
    }
    address = "";
    nic = "";
    source = "";
    peers.clear();
  }

  KeepalivedText result(String hash) {
    end();
    return new KeepalivedText(
        node,
        generation,
        hash,
        graceMillis,
        redirectPort,
        awaitedPort,
        instances,
        takes,
        vrrp,
        keeps,
        networks,
        clientPort == 0
            ? WakeUpConfig.NONE
            : new WakeUpConfig(clientPort, apiPort, networks.isEmpty() ? vrrp : kubeVipPeers));
  }

  private static Vip vip(String[] words) {
    return new Vip(value(words, "address="), value(words, "interface="));
  }

  private static String value(String[] words, String key) {
    for (String word : words) {
      if (word.startsWith(key)) {
        return word.substring(key.length());
      }
    }
    return "";
  }

  private static int number(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      return 0; // keepalived refuses such a text, with a reason that people can read
    }
  }

  private static int millis(String seconds) {
    try {
      return (int) Math.round(Double.parseDouble(seconds) * 1000);
    } catch (NumberFormatException e) {
      return 0; // as above
    }
  }
}
