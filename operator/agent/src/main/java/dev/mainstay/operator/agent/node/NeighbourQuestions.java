package dev.mainstay.operator.agent.node;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.mainstay.operator.agent.kernel.Arp.Reply;
import dev.mainstay.operator.agent.kernel.NeighbourDiscovery;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks once who has some addresses, and waits for the answers. See {@link HostSystem#neighbours}.
 */
final class NeighbourQuestions {
  /** Neighbours answer within a millisecond; the rest is for a busy machine. */
  private static final int REPLY_MILLIS = 150;

  private static final Pattern ARP_REPLY = Pattern.compile(" from \\S+ \\[([0-9A-Fa-f:]+)]");

  private NeighbourQuestions() {}

  static Map<IpAddress, List<String>> solicit(String nic, List<IpAddress> addresses) {
    try (var discovery = new NeighbourDiscovery()) {
      for (IpAddress address : addresses) {
        discovery.solicit(nic, address);
      }
      Thread.sleep(REPLY_MILLIS);
      return discovery.replies().stream()
          .collect(groupingBy(Reply::address, mapping(Reply::from, toList())));
    } catch (IOException e) {
      return Map.of(); // as if nobody had answered
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Map.of();
    }
  }

  static Map<IpAddress, List<String>> arping(
      String nic, IpAddress source, List<IpAddress> addresses) {
    Map<IpAddress, Process> questions = new LinkedHashMap<>();
    Map<IpAddress, List<String>> answers = new HashMap<>();
    try {
      for (IpAddress address : addresses) {
        String[] command = {
          "arping", "-b", "-c", "1", "-I", nic, "-s", source.toString(), address.toString()
        };
        questions.put(address, new ProcessBuilder(command).redirectErrorStream(true).start());
      }
      Thread.sleep(REPLY_MILLIS);
      for (Map.Entry<IpAddress, Process> question : questions.entrySet()) {
        // It would wait for a whole second. Now it prints what it has. Process.destroy() would
        // close its output.
        question.getValue().toHandle().destroy();
        String output = LocalNode.text(question.getValue());
        if (!output.contains("Sent 1 ")) {
          return Map.of(); // this machine is too busy to know anything
        }
        answers.put(question.getKey(), macs(output));
      }
      return Map.copyOf(answers);
    } catch (IOException e) {
      return Map.of(); // as if nobody had answered
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Map.of();
    } finally {
      questions.values().forEach(Process::destroyForcibly);
    }
  }

  private static List<String> macs(String output) {
    List<String> macs = new ArrayList<>();
    Matcher reply = ARP_REPLY.matcher(output);
    while (reply.find()) {
      macs.add(reply.group(1).toLowerCase(Locale.ROOT));
    }
    return macs;
  }
}
