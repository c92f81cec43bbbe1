package dev.mainstay.operator.protocol.http;

import dev.mainstay.operator.protocol.net.IpAddress;

/** What a {@link PageServer} serves. Safe for concurrent use. */
public interface Pages {
  Page answer(Request request, IpAddress source);
}
