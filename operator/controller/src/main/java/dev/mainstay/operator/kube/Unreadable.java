package dev.mainstay.operator.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The mark of a resource whose spec has values that this operator cannot read, as after a rollback.
 * Nobody may act on such a spec, because defaults stand in for these values. The rest of it still
 * tells others which addresses and ports are taken.
 *
 * <p>The mark consists of annotations, so that it survives the copies that JOSDK makes. Their keys
 * are invalid in Kubernetes: no user can set them, and a marked resource cannot be written back.
 */
public final class Unreadable {
  private static final String PREFIX = "unreadable ";

  private Unreadable() {}

  /** {@code field}: a path like {@code spec.actions.mode}. */
  static void mark(HasMetadata resource, String field, String problem) {
    resource.getMetadata().getAnnotations().putIfAbsent(PREFIX + field, problem);
  }

  public static boolean is(HasMetadata resource) {
    return has(resource, "spec");
  }

  /** Whether this field, or one within it, cannot be read. */
  public static boolean has(HasMetadata resource, String field) {
    return problems(resource, field).findAny().isPresent();
  }

  /** The fields, their values and the remedy; empty if the spec can be read. */
  public static Optional<String> message(HasMetadata resource) {
    return problems(resource, "spec")
        .reduce((first, second) -> first + "; " + second)
        .map(
            all ->
                ("%s %s: %s. Change that, or install the release of Mainstay that it was"
                        + " written for. Until then, running components are not changed.")
                    .formatted(resource.getKind(), resource.getMetadata().getName(), all));
  }

  private static Stream<String> problems(HasMetadata resource, String field) {
    return Stream.ofNullable(resource.getMetadata().getAnnotations())
        .flatMap(annotations -> annotations.entrySet().stream())
        .filter(annotation -> annotation.getKey().startsWith(PREFIX + field))
        .map(Map.Entry::getValue);
  }
}
