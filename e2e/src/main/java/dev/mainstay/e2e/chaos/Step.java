package dev.mainstay.e2e.chaos;

import java.util.List;

/** The beginning or the end of a fault, at a second of its round. */
record Step(int second, boolean begins, Fault fault) {
  static List<Step> span(int from, int to, Fault fault) {
    return List.of(new Step(from, true, fault), new Step(to, false, fault));
  }

  String text() {
    return "+%d s %s %s".formatted(second, begins ? "begin" : "end", fault);
  }
}
