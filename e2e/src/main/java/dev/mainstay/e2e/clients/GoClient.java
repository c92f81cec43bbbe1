package dev.mainstay.e2e.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;

/**
 * One {@code kubectl proxy}, and so one connection of client-go.
 *
 * @param api sends requests over that connection
 */
record GoClient(ClientNode node, int port, Api api) {

  /** Returns the IP address of the API server at the other end. Connects if necessary. */
  String apiServer() {
    return Serialization.unmarshal(api.get("/api"), JsonNode.class)
        .at("/serverAddressByClientCIDRs/0/serverAddress")
        .asText()
        .replaceAll("^\\[|]?:[0-9]+$", "");
  }

  /** Returns how the first watch ended. It must have ended. */
  Ending ending() {
    return Ending.of(node.log(port, Ending.LINES));
  }

  void stop() {
    api.close();
    node.stop(port);
  }
}
