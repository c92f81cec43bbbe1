package dev.mainstay.operator.etcd.repair.nospace;

import dev.mainstay.operator.etcd.repair.nospace.Cure.Call;

/** What a replica does next about the alarm NOSPACE. */
public sealed interface CureStep {
  /** Nothing. {@code text} tells the reader of the status page why; empty without the alarm. */
  record Wait(String text) implements CureStep {}

  /** Nothing, because another replica may be about to begin. */
  record Queue() implements CureStep {}

  /** Notes that the cure begins, stops or ends. */
  record Note(Cure cure) implements CureStep {}

  /** Notes the cure, and then makes the call. */
  record Send(Cure cure, Call call) implements CureStep {}
}
