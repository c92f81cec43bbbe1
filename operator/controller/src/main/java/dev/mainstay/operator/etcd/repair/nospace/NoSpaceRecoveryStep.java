package dev.mainstay.operator.etcd.repair.nospace;

import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecovery.Call;

/** The next step of a replica against the alarm NOSPACE. */
public sealed interface NoSpaceRecoveryStep {
  /** Nothing. {@code text} tells the reader of the status page why; empty without the alarm. */
  record Wait(String text) implements NoSpaceRecoveryStep {}

  /** Nothing, because another replica may be about to begin. */
  record Queue() implements NoSpaceRecoveryStep {}

  /** Notes that the cure begins, stops or ends. */
  record Note(NoSpaceRecovery cure) implements NoSpaceRecoveryStep {}

  /** Notes the cure, and then makes the call. */
  record Send(NoSpaceRecovery cure, Call call) implements NoSpaceRecoveryStep {}
}
