package dev.mainstay.operator.agent.partial;

import dev.mainstay.operator.protocol.lines.Lines;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What one node sees in one network: a line of its page {@code /witness}.
 *
 * @param source its own address there
 */
record Witness(IpAddress source, Fitness fitness, Map<IpAddress, Reach> peers) {
  private static final String FIRST = "mainstay-witness 1";

  /** Whether clients would be better off with this node. */
  enum Fitness {
    UNFIT,
    /** Its port drops its own handshakes too, so a full backlog explains the others' losses. */
    FULL,
    /** It could hold the addresses, and its load balancers consider an API server up. */
    FIT,
    /** An API server has also just passed its own checks, and quickly. */
    PROVEN;

    boolean couldServe() {
      return this == FIT || this == PROVEN;
    }
  }

  Witness {
    peers = Map.copyOf(peers);
  }

  Reach reach(IpAddress peer) {
    return peers.getOrDefault(peer, Reach.UNSURE);
  }

  /** {@code padding}: a word that readers ignore. */
  static String page(List<Witness> views, String padding) {
    var page = new StringBuilder();
    for (Witness view : views) {
      page.append("view ").append(view.source).append(' ').append(view.fitness);
      new TreeMap<>(view.peers)
          .forEach((peer, reach) -> page.append(' ').append(peer).append(' ').append(reach));
      page.append('\n');
    }
    return Lines.text(FIRST, page.append(padding).append('\n'));
  }

  /** Accepts every text. What a newer agent may add accuses nobody. */
  static List<Witness> parse(String page) {
    return Lines.of(Lines.parse(FIRST, page).orElse(List.of()), "view")
        .map(Lines.Line::words)
        .filter(words -> words.size() >= 2)
        .flatMap(
            words -> IpAddress.parse(words.getFirst()).map(source -> view(source, words)).stream())
        .toList();
  }

  private static Witness view(IpAddress source, List<String> words) {
    Map<IpAddress, Reach> peers = new HashMap<>();
    for (int at = 2; at + 1 < words.size(); at += 2) {
      Reach reach = named(words.get(at + 1), Reach.UNSURE);
      IpAddress.parse(words.get(at)).ifPresent(peer -> peers.put(peer, reach));
    }
    return new Witness(source, named(words.get(1), Fitness.UNFIT), peers);
  }

  private static <T extends Enum<T>> T named(String word, T otherwise) {
    return EnumSet.allOf(otherwise.getDeclaringClass()).stream()
        .filter(value -> value.name().equals(word))
        .findFirst()
        .orElse(otherwise);
  }
}
