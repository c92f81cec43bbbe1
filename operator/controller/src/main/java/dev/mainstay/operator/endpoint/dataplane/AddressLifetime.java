package dev.mainstay.operator.endpoint.dataplane;

import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import java.util.Collection;

/**
 * The line of a node's configuration that says how long its virtual IPs outlast Mainstay's
 * processes. Without the line they stay.
 */
public final class AddressLifetime {
  /** Renewed every five seconds. The kernel may remove an address two seconds late. */
  private static final int KEEPALIVED_SECONDS = 12;

  /**
   * A routed address that stays harms only its own node, and one that goes too early harms clients.
   * So this outlasts some restarts of the container that renews it.
   */
  private static final int ROUTED_SECONDS = 60;

  private static final String NEEDED = "# mainstay lifetime forever";

  private AddressLifetime() {}

  static void write(ConfigWriter file, EndpointPlan plan) {
    boolean alone = plan.instances().stream().anyMatch(i -> i.candidates().size() < 2);
    // kube-vip with ARP runs in another pod than anything that could renew its address.
    boolean renewed =
        plan.spec().provider() == ControlPlaneEndpointSpec.Provider.HAProxyKeepalived
            || plan.spec().routed();
    if (plan.kubeletNeedsAddress()) {
      file.line(word(NEEDED));
    } else if (renewed && !alone) {
      int seconds = plan.spec().routed() ? ROUTED_SECONDS : KEEPALIVED_SECONDS;
      file.line(word("# mainstay lifetime"), joined(word("seconds="), whole(seconds)));
    }
  }

  /** Whether a kubelet needed a virtual IP when these configurations were written. */
  public static boolean wasNeeded(Collection<String> texts) {
    return texts.stream().anyMatch(text -> text.contains(NEEDED));
  }
}
