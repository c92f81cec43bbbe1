package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.endpoint.facts.Stopwatch;
import java.util.Set;

/**
 * What {@link Provider#repair} remembers about one endpoint. Only that method changes it.
 *
 * @param stranded Leases whose node cannot serve their addresses, by network and pod
 * @param offline names of pods that were seen while their network was down
 */
public record LeaseFaults(Stopwatch<String> stranded, Set<String> offline) {}
