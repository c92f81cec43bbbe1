package dev.mainstay.operator.agent.partial;

/** Why a node cannot serve clients. */
enum Symptom {
  /** The node may as well be the last one alive, so this is not reported. */
  ISOLATED("hears no other node and reaches no API server"),
  DEAF("gets no answer from any other node, while one of them has the virtual IP"),
  UNREACHABLE("accepts no new connections from the other nodes"),
  LOSSY("loses a quarter or more of its TCP handshakes with the other nodes"),
  SMALL_ONLY("loses large packets, while small ones pass"),
  CUT_OFF("reaches no API server, while the other nodes do");

  private final String evidence;

  Symptom(String evidence) {
    this.evidence = evidence;
  }

  /** Follows the node's name. */
  String evidence() {
    return evidence;
  }
}
