package dev.mainstay.operator.etcd.client;

/** Why a call got no answer. The labels are API, because metrics and messages contain them. */
public enum Failure {
  /** No usable certificate or key on our side; nothing was sent. */
  CREDENTIALS_MISSING("credentials-missing"),
  /** The member refused our certificate. */
  CREDENTIALS_REJECTED("credentials-rejected"),
  /** The member's certificate is not from the expected CA, or is for another address. */
  SERVER_UNTRUSTED("server-untrusted"),
  /** The host answered that nothing listens on the port. */
  REFUSED("refused"),
  TIMEOUT("timeout"),
  /** The network or the connection failed in another way. */
  UNREACHABLE("unreachable"),
  NO_LEADER("no-leader"),
  /** The member is a learner, and learners do not serve this call. */
  LEARNER("learner"),
  /** The member answered with another error, or is not an etcd server. */
  ERROR("error");

  private final String label;

  Failure(String label) {
    this.label = label;
  }

  /** The text in metric labels and messages. */
  public String label() {
    return label;
  }

  /** Whether the credentials are the reason. Such a failure says nothing about etcd itself. */
  public boolean ofCredentials() {
    return this == CREDENTIALS_MISSING || this == CREDENTIALS_REJECTED || this == SERVER_UNTRUSTED;
  }

  /** Whether the member itself answered, so that the connection works. */
  public boolean answered() {
    return this == NO_LEADER || this == LEARNER || this == ERROR;
  }
}
