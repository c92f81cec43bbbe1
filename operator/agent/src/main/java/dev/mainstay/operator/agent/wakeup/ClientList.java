package dev.mainstay.operator.agent.wakeup;

import dev.mainstay.operator.protocol.lines.Lines;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The connections that one node has on one virtual IP.
 *
 * @param held whether the node has the address. If not, these are the clients that it has left
 *     behind
 */
record ClientList(IpAddress address, boolean held, Clients clients) {
  /**
   * Connections that a node lists, for all its virtual IPs together. Both load balancers together
   * accept as many by default. Waking them takes eight seconds.
   */
  static final int LIMIT = 16_000;

  /** The limit of spec.virtualIPs. */
  private static final int MOST_ADDRESSES = 8;

  private static final String FIRST_LINE = "mainstay-clients 1";
  private static final String HELD = "held";
  private static final String RELEASED = "released";

  /**
   * The page {@code /clients}: one line for each list. Agents that know only IPv4 never see a line
   * for IPv6, because a node gets only the lists of the family in which it asks.
   */
  static String format(List<ClientList> lists) {
    var lines = new StringBuilder();
    for (ClientList list : lists) {
      String clients = Base64.getEncoder().encodeToString(list.clients.bytes());
      lines.append(Lines.words(list.address, list.held ? HELD : RELEASED, clients));
    }
    return Lines.text(FIRST_LINE, lines);
  }

  /** Empty if the page is cut off, too long or damaged. The kind of a line is its address. */
  static Optional<List<ClientList>> parse(String page) {
    return Lines.parse(FIRST_LINE, page).flatMap(ClientList::lists);
  }

  private static Optional<List<ClientList>> lists(List<Lines.Line> lines) {
    List<ClientList> lists = new ArrayList<>();
    for (Lines.Line line : lines) {
      IpAddress address = IpAddress.parse(line.kind()).orElse(null);
      if (address == null) {
        continue;
      }
      List<String> words = line.words();
      boolean known = words.size() == 2 && List.of(HELD, RELEASED).contains(words.getFirst());
      Optional<Clients> clients = known ? clients(address, words.getLast()) : Optional.empty();
      if (clients.isEmpty() || lists.size() == MOST_ADDRESSES) {
        return Optional.empty();
      }
      lists.add(new ClientList(address, words.getFirst().equals(HELD), clients.get()));
    }
    return Optional.of(lists)
        .filter(all -> all.stream().mapToInt(one -> one.clients.size()).sum() <= LIMIT);
  }

  private static Optional<Clients> clients(IpAddress address, String base64) {
    try {
      return Clients.of(address.family(), Base64.getDecoder().decode(base64));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
