package dev.mainstay.e2e.bench.result;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.mainstay.e2e.lab.LabException;
import java.util.ArrayList;
import java.util.List;

/**
 * What one container used while nothing happened. The JSON file has the same fields.
 *
 * @param provider the measured provider, also in the rows of the containers it is compared with
 * @param run counts the installations of the provider, from 1
 * @param role {@link #HOLDER} if the node had the virtual IP, else {@link #BACKUP}
 * @param container see {@link Usage#name}
 * @param cpuPercent of one core
 */
@JsonPropertyOrder({
  "provider",
  "run",
  "node",
  "role",
  "container",
  "cpuPercent",
  "workingSetMiB",
  "taken"
})
public record IdleRow(
    String provider,
    int run,
    String node,
    String role,
    String container,
    double cpuPercent,
    long workingSetMiB,
    Taken taken) {
  public static final String HOLDER = "holder";
  public static final String BACKUP = "backup";
  static final String API_SERVER = "kube-apiserver";
  private static final String ETCD = "etcd";
  private static final String KUBELET = "kubelet";

  /** Parts of the node with which the provider is compared. */
  private static final List<String> COMPARED = List.of(API_SERVER, ETCD, KUBELET);

  /**
   * The other containers of kubeadm. All containers that are in neither list are the provider's.
   */
  private static final List<String> LEFT_OUT =
      List.of("kube-controller-manager", "kube-scheduler", "kube-proxy");

  /**
   * How the row was measured.
   *
   * @param date ISO 8601
   * @param settleSeconds time between the installation and the measurement
   */
  @JsonPropertyOrder({"date", "settleSeconds", "measureSeconds", "machine"})
  public record Taken(String date, long settleSeconds, long measureSeconds, Machine machine) {}

  /** Rejects a file without the field {@code run}, whose runs could not be told apart. */
  public IdleRow {
    if (run < 1) {
      throw new IllegalArgumentException("run must be at least 1, but is " + run);
    }
  }

  /**
   * Computes the rows of one node from the usage before and after.
   *
   * @throws LabException if a container started or ended in between, because then the node was not
   *     at rest
   */
  public static List<IdleRow> of(
      String provider,
      int run,
      String node,
      String role,
      List<Usage> before,
      List<Usage> after,
      Taken taken) {
    requireSame(node, before, after);
    List<IdleRow> rows = new ArrayList<>();
    for (Usage now : after) {
      if (!LEFT_OUT.contains(now.name())) {
        Usage earlier = before.stream().filter(now::continues).findFirst().orElseThrow();
        rows.add(
            new IdleRow(
                provider,
                run,
                node,
                role,
                now.name(),
                Math.round(100 * now.cpuPercentSince(earlier)) / 100.0,
                Math.round(now.workingSetBytes() / (1024.0 * 1024.0)),
                taken));
      }
    }
    List<String> names = rows.stream().map(IdleRow::container).toList();
    if (!names.containsAll(COMPARED)) {
      throw new LabException(
          "%s must have values of %s, but has only %s".formatted(node, COMPARED, names));
    }
    return List.copyOf(rows);
  }

  private static void requireSame(String node, List<Usage> before, List<Usage> after) {
    List<String> started = namesWithout(after, before);
    List<String> ended = namesWithout(before, after);
    if (!started.isEmpty() || !ended.isEmpty()) {
      throw new LabException(
          "%s was not at rest during the measurement: started %s, ended %s"
              .formatted(node, started, ended));
    }
  }

  private static List<String> namesWithout(List<Usage> usages, List<Usage> others) {
    return usages.stream()
        .filter(usage -> others.stream().noneMatch(usage::continues))
        .map(Usage::name)
        .toList();
  }

  /** Whether the container belongs to the provider. */
  boolean own() {
    return !COMPARED.contains(container);
  }
}
