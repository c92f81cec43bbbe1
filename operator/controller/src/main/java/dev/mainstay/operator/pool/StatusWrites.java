package dev.mainstay.operator.pool;

import dev.mainstay.operator.pool.report.ServiceUpdate;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;

/**
 * The status writes for Services in one round. The API server returns the whole Service for each,
 * so hundreds of large ones take minutes, in which no pool would react to anything. A round writes
 * for a limited time, and leaves the rest to the next.
 */
final class StatusWrites {
  static final Duration BUDGET = Duration.ofMillis(250);

  private record Write(Service service, ServiceUpdate update) {}

  private final List<Write> due = new ArrayList<>();

  /** Call it for the oldest Service first. */
  void add(Service service, ServiceUpdate update) {
    if (update.changes(service)) {
      due.add(new Write(service, update));
    }
  }

  /**
   * Writes changed addresses first, and new Services before old ones. Returns whether all were
   * written. Failures cost no budget, or they would keep the others waiting in every round.
   */
  boolean send(BiPredicate<Service, ServiceUpdate> writer, LongSupplier nanos) {
    List<Write> ordered = new ArrayList<>(due.reversed());
    ordered.sort(Comparator.comparing(write -> !write.update.changesAddresses(write.service)));
    long spent = 0;
    int written = 0;
    for (Write write : ordered) {
      if (spent >= BUDGET.toNanos()) {
        break;
      }
      long start = nanos.getAsLong();
      if (writer.test(write.service, write.update)) {
        spent += nanos.getAsLong() - start;
        written++;
      }
    }
    return written == due.size();
  }
}
