package dev.mainstay.e2e.clients;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;

/** A client that records when it works. */
public abstract sealed class Client permits Watch, Writer {
  private final ConcurrentLinkedDeque<Instant> successes = new ConcurrentLinkedDeque<>();

  final void succeeded() {
    successes.add(Instant.now());
  }

  final boolean succeededAfter(Instant time) {
    Instant last = successes.peekLast();
    return last != null && last.isAfter(time);
  }

  final Gap longestGap(Instant fault, Instant end) {
    return Gap.longest(List.copyOf(successes), fault, end);
  }

  abstract void stop();
}
