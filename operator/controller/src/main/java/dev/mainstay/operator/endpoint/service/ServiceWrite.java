package dev.mainstay.operator.endpoint.service;

/** One change of the objects behind the Service. Each is safe to repeat. */
public sealed interface ServiceWrite {
  /** Store the API servers' port. */
  record KeepPort(KeptPort port) implements ServiceWrite {}

  /** Delete the stored port, because the API servers' slice tells it again. */
  record ForgetPort() implements ServiceWrite {}

  /** Write the Endpoints and the main slice. {@code virtual}: whether this is a virtual IP. */
  record Lead(Destination to, boolean virtual) implements ServiceWrite {}

  /** Label the main slice and change nothing else, to see whether an API server still writes it. */
  record Mark() implements ServiceWrite {}

  /** Write the second slice. */
  record Bridge(Destination to) implements ServiceWrite {}

  /** Delete the second slice. */
  record DropBridge() implements ServiceWrite {}
}
