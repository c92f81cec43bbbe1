package dev.mainstay.operator.kube;

import dev.mainstay.operator.status.Excerpt;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Interprets the words with which the API server refuses a pod. Pure. */
public final class PodRefusal {
  /** The name changes with each attempt, and each new text would be written to the status. */
  private static final Pattern POD_NAME = Pattern.compile("[Pp]ods? \"[^\"]*\"");

  private static final Pattern USAGE = Pattern.compile("used: (\\S+), limited: (\\S+)");
  private static final int MAX_MESSAGE = 800;

  private PodRefusal() {}

  /**
   * Whether a refused dry run means that the DaemonSet could not replace a deleted pod. The
   * DaemonSet controller has its own permissions, and the deletion makes room in a full quota.
   */
  static boolean outlastsDeletion(String message) {
    return message.contains("exceeded quota")
        ? overdrawn(message)
        : !message.contains("cannot create resource \"pods\"");
  }

  /**
   * A quota may be set below what is in use. Both lists name the same resources in the same order.
   */
  private static boolean overdrawn(String message) {
    Matcher usage = USAGE.matcher(message);
    if (!usage.find()) {
      return false;
    }
    List<Quantity> used = quantities(usage.group(1));
    List<Quantity> limits = quantities(usage.group(2));
    return IntStream.range(0, Math.min(used.size(), limits.size()))
        .anyMatch(i -> used.get(i).compareTo(limits.get(i)) > 0);
  }

  private static List<Quantity> quantities(String list) {
    return Stream.of(list.split(",", -1))
        .map(entry -> new Quantity(entry.substring(entry.indexOf('=') + 1)))
        .toList();
  }

  /** The refusal without the pod's random name, and what to do about it. */
  public static String explained(String message, String namespace) {
    String plain = POD_NAME.matcher(message.replace("Error creating: ", "")).replaceAll("it");
    String cut = Excerpt.start(plain, MAX_MESSAGE);
    return (cut.endsWith(".") ? cut : cut + ".") + " " + remedy(message, namespace);
  }

  private static String remedy(String message, String namespace) {
    if (message.contains("violates PodSecurity")) {
      return "Label namespace %s with pod-security.kubernetes.io/enforce=privileged."
          .formatted(namespace);
    }
    if (message.contains("exceeded quota")) {
      return "Raise that ResourceQuota of namespace %s, or remove it.".formatted(namespace);
    }
    if (message.contains("must specify limits.cpu")) {
      return "Remove limits.cpu from that ResourceQuota of namespace %s.".formatted(namespace)
          + " Do not add a CPU limit with a LimitRange: a throttled keepalived loses its address.";
    }
    if (message.contains("failed calling webhook")) {
      return "Repair that webhook, or exempt namespace %s from it.".formatted(namespace);
    }
    return "Allow the data plane's pods in namespace %s.".formatted(namespace);
  }
}
