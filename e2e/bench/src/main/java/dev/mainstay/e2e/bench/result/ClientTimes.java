package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.clients.Ending;
import dev.mainstay.e2e.clients.Gap;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the real clients noticed of one fault. The JSON file has the same fields.
 *
 * @param leaderDied whether the fault ended etcd's leader
 * @param gaps the longest gap of each kind of client
 * @param endings how many watches ended in each way
 */
public record ClientTimes(
    boolean leaderDied, Map<ClientKind, Gap> gaps, Map<Ending, Integer> endings) {

  /** How long a run waits for its clients. client-go gives up a silent connection after 45 s. */
  public static final int LIMIT_SECONDS = 60;

  public ClientTimes {
    gaps = Collections.unmodifiableMap(new TreeMap<>(gaps));
    endings = Collections.unmodifiableMap(new TreeMap<>(endings));
  }

  /** Returns these times and that of one more kind of client. */
  public ClientTimes with(ClientKind kind, Gap gap) {
    Map<ClientKind, Gap> more = new TreeMap<>(gaps);
    more.put(kind, gap);
    return new ClientTimes(leaderDied, more, endings);
  }

  /** Returns one line for the console. */
  String text() {
    return gaps.entrySet().stream()
            .map(gap -> gap.getKey().name().toLowerCase(Locale.ROOT) + " " + gap.getValue().text())
            .collect(Collectors.joining(", "))
        + "; watches ended: "
        + endings
        + (leaderDied ? "; etcd's leader died" : "");
  }
}
