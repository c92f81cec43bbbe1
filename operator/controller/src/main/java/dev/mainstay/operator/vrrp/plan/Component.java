package dev.mainstay.operator.vrrp.plan;

import com.google.errorprone.annotations.Immutable;
import dev.mainstay.operator.kube.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/**
 * A DaemonSet of an endpoint. Its text also says in which order a change reaches them.
 *
 * @param text value of the label {@code mainstay.dev/component}
 */
@Immutable
public record Component(String text) implements Comparable<Component> {
  public static final Component LB_A = new Component("lb-a");
  public static final Component LB_B = new Component("lb-b");
  public static final Component VIP = new Component("vip");

  /** Every endpoint has these. A provider may have more. */
  public static final List<Component> COMMON = List.of(LB_A, LB_B, VIP);

  private static final String MORE = "vip-";

  /** The component that an object belongs to, by its label; empty if it belongs to none. */
  public static Optional<Component> of(HasMetadata object) {
    String text = object.getMetadata().getLabels().get(Labels.COMPONENT);
    return text != null && text.startsWith(MORE)
        ? Optional.of(new Component(text))
        : COMMON.stream().filter(component -> component.text.equals(text)).findFirst();
  }

  /** A further component of a provider. */
  public static Component more(String name) {
    return new Component(MORE + name);
  }

  /** Whether a provider has it in addition to those that every endpoint has. */
  public boolean further() {
    return !COMMON.contains(this);
  }

  /** Number of the network whose addresses the pods of a further component have. */
  public int network() {
    return Integer.parseInt(text.split("-", -1)[1]);
  }

  /** Whether its pods are one of the two load balancers. */
  public boolean balances() {
    return equals(LB_A) || equals(LB_B);
  }

  @Override
  public int compareTo(Component other) {
    return text.compareTo(other.text);
  }
}
