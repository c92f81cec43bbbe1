package dev.mainstay.e2e.bench.fault;

import dev.mainstay.e2e.lab.PartialFault;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The faults, in the order of measuring. */
public enum Scenario {
  /** The holder's node loses its power. */
  NODE_KILL("node-kill", 1, 80),
  /** The API server on the holder is killed with SIGKILL. */
  API_SERVER_KILL("api-server-kill", 5, 40),
  /** HAProxy on the holder is killed with SIGKILL. If there are two, the runs alternate. */
  HAPROXY_KILL("haproxy-kill", 5, 40),
  /** All keepalived processes on the holder are killed with SIGKILL. */
  KEEPALIVED_KILL("keepalived-kill", 1, 50),
  /** The annotation moves the address to another node. */
  SWITCHOVER("switchover", 5, 40),
  /** The operator rolls out new HAProxy settings. This replaces six pods and moves no address. */
  ROLLOUT("rollout", 5, 70),
  /** The operator rolls out a new image. This replaces nine pods and moves the address once. */
  UPGRADE("upgrade", 5, 110),
  /** A control-plane node that is not the holder loses its power. */
  OTHER_NODE_KILL("other-node-kill", 5, 60),
  /** The etcd member on the holder is killed and stays down. */
  ETCD_STOP("etcd-stop", 5, 50),
  /** etcd's leader is drained, switched off, and started again. The nodes take turns. */
  REBOOT("reboot", 5, 120),
  /** A node is drained, and its etcd and API server restart. The nodes take turns. */
  DRAINED_RESTART("drained-restart", 5, 100),
  /** All three nodes are drained at the same time. */
  THREE_DRAINS("three-drains", 5, 60),
  /** A node is drained while another one is dead. */
  UNSAFE_DRAIN("unsafe-drain", 5, 100),
  /** A fourth node joins, and then the three old nodes are replaced in turn. */
  NODE_CHANGES("node-changes", 5, 400),
  DEAF_HOLDER("deaf-holder", 2, 60),
  DEAF_STANDBY("deaf-standby", 2, 60),
  FIREWALL("firewall", 2, 60),
  LOST_PEERS("lost-peers", 2, 60),
  SMALL_MTU("small-mtu", 2, 60),
  HEAVY_LOSS("heavy-loss", 2, 60),
  /** Each sync of etcd's leader takes 400 ms. */
  SLOW_LEADER("slow-leader", 10, 130);

  private final String label;
  private final int timeoutSeconds;
  private final int usualSeconds;

  Scenario(String label, int timeoutSeconds, int usualSeconds) {
    this.label = label;
    this.timeoutSeconds = timeoutSeconds;
    this.usualSeconds = usualSeconds;
  }

  /** Name in options, in the table and in the JSON file. */
  public String label() {
    return label;
  }

  /**
   * Whether the address moves without a hand-over, so that the length of the outage is the result.
   * In the other scenarios the number of failed requests is the result. A late probe sends fewer
   * requests but still counts the failures.
   */
  public boolean movesAddress() {
    return timeoutSeconds == 1;
  }

  /** Returns the fault with this scenario's name, if a node only half works in it. */
  public Optional<PartialFault> partial() {
    return Stream.of(PartialFault.values())
        .filter(fault -> fault.name().equals(name()))
        .findFirst();
  }

  /** Whether it belongs to {@code make bench-partial-failures} alone. */
  public boolean nodeHalfWorks() {
    return partial().isPresent() || this == SLOW_LEADER;
  }

  /** Whether it is in the table of real clients. */
  public boolean withClients() {
    return this == NODE_KILL || this == SWITCHOVER || this == OTHER_NODE_KILL || this == ETCD_STOP;
  }

  /** Whether it is left out of the table of new connections. */
  public boolean onlyWithClients() {
    return this == OTHER_NODE_KILL || this == ETCD_STOP || drains();
  }

  /** Whether a node is drained. These scenarios have several steps, and no {@link Fault}. */
  public boolean drains() {
    return this == REBOOT
        || this == DRAINED_RESTART
        || this == THREE_DRAINS
        || this == UNSAFE_DRAIN
        || this == NODE_CHANGES;
  }

  /** Whether keepalived's timers influence the result. */
  public boolean dependsOnProfile() {
    return movesAddress() || this == SWITCHOVER || this == UPGRADE;
  }

  /** One second if the address moves, so that a lost SYN counts as a failure; else more. */
  public Duration timeout() {
    return Duration.ofSeconds(timeoutSeconds);
  }

  /** Usual length of a run on two cores. Used for the estimate until a run was measured. */
  public Duration usual() {
    return Duration.ofSeconds(usualSeconds);
  }

  public static String labels() {
    return Arrays.stream(values()).map(Scenario::label).collect(Collectors.joining(", "));
  }
}
