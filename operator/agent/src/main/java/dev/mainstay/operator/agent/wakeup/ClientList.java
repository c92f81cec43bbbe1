package dev.mainstay.operator.agent.wakeup;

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

  private static final String FIRST_LINE = "mainstay-clients 1\n";
  private static final String LAST_LINE = "end\n";
  private static final String HELD = "held";
  private static final String RELEASED = "released";

  /**
   * The page {@code /clients}: one line for each list. Agents that know only IPv4 never see a line
   * for IPv6, because a node gets only the lists of the family in which it asks.
   */
  static String format(List<ClientList> lists) {
    var text = new StringBuilder(FIRST_LINE);
    for (ClientList list : lists) {
      text.append(list.address)
          .append(' ')
          .append(list.held ? HELD : RELEASED)
          .append(' ')
          .append(Base64.getEncoder().encodeToString(list.clients.bytes()))
          .append('\n');
    }
    return text.append(LAST_LINE).toString();
  }

  /**
   * Empty if the page is cut off, too long or in another format. A line for something that is no
   * address is left out.
   */
  static Optional<List<ClientList>> parse(String page) {
    if (!page.startsWith(FIRST_LINE) || !page.endsWith("\n" + LAST_LINE)) {
      return Optional.empty();
    }
    String body = page.substring(FIRST_LINE.length(), page.length() - LAST_LINE.length());
    List<ClientList> lists = new ArrayList<>();
    List<String> lines = body.lines().limit(MOST_ADDRESSES + 1).toList();
    for (String line : lines) {
      String[] words = line.split(" ", 4);
      if (words.length != 3 || !(words[1].equals(HELD) || words[1].equals(RELEASED))) {
        return Optional.empty();
      }
      Optional<IpAddress> address = IpAddress.parse(words[0]);
      if (address.isPresent()) {
        Optional<Clients> clients = clients(address.get(), words[2]);
        if (clients.isEmpty()) {
          return Optional.empty();
        }
        lists.add(new ClientList(address.get(), words[1].equals(HELD), clients.get()));
      }
    }
    int total = lists.stream().mapToInt(list -> list.clients.size()).sum();
    return total > LIMIT || lines.size() > MOST_ADDRESSES ? Optional.empty() : Optional.of(lists);
  }

  private static Optional<Clients> clients(IpAddress address, String base64) {
    try {
      return Clients.of(address.family(), Base64.getDecoder().decode(base64));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
