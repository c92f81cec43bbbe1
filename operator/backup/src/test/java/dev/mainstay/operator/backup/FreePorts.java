package dev.mainstay.operator.backup;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Finds ports for servers. It returns no port twice, because its server may still be starting. */
public final class FreePorts {
  private static final Set<Integer> USED = ConcurrentHashMap.newKeySet();

  private FreePorts() {}

  public static int next(IpAddress address) throws IOException {
    try (var socket = new ServerSocket(0, 1, address.inet())) {
      return USED.add(socket.getLocalPort()) ? socket.getLocalPort() : next(address);
    }
  }
}
