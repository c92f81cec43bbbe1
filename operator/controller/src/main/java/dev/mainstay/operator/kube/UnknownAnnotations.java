package dev.mainstay.operator.kube;

import dev.mainstay.operator.status.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns of annotations that are meant for Mainstay and have no effect. No schema checks them, so a
 * typing mistake would go unnoticed. Each leader warns once.
 */
public final class UnknownAnnotations {
  private static final String PREFIX = "mainstay.dev/";
  private static final int EVENTS_AT_ONCE = 20;

  private enum Warning implements Reason {
    UNKNOWN_ANNOTATION;

    @Override
    public String text() {
      return "UnknownAnnotation";
    }
  }

  private final EventRecorder events;
  private final List<String> known;

  /** By uid. Objects without a mistake have no entry. */
  private final Map<String, List<String>> reported = new ConcurrentHashMap<>();

  /** {@code known}: the annotations that Mainstay reads on one kind of object. */
  public UnknownAnnotations(EventRecorder events, String... known) {
    this.events = events;
    this.known = List.of(known);
  }

  /**
   * Checks these objects, and forgets all others. Returns false if it has stopped after {@link
   * #EVENTS_AT_ONCE}, so that the caller's other work does not wait for thousands of Events.
   */
  public boolean checkAll(Collection<? extends HasMetadata> objects) {
    reported
        .keySet()
        .retainAll(objects.stream().map(UnknownAnnotations::uid).collect(Collectors.toSet()));
    int written = 0;
    for (HasMetadata object : objects) {
      if (warn(object) && ++written == EVENTS_AT_ONCE) {
        return false;
      }
    }
    return true;
  }

  /** Writes an Event if the object has a mistake that it did not have at the last check. */
  public void check(HasMetadata object) {
    var _ = warn(object);
  }

  private boolean warn(HasMetadata object) {
    List<String> unknown =
        Stream.ofNullable(object.getMetadata().getAnnotations())
            .flatMap(annotations -> annotations.keySet().stream())
            .filter(key -> isForMainstay(key) && !known.contains(key))
            .sorted()
            .toList();
    if (unknown.isEmpty()) {
      reported.remove(uid(object));
      return false;
    }
    List<String> before = reported.put(uid(object), unknown);
    boolean isNew = before == null || !before.containsAll(unknown);
    if (isNew) {
      events.warning(object, Warning.UNKNOWN_ANNOTATION, message(object, unknown));
    }
    return isNew;
  }

  /** The mistake may also be in the prefix, as in {@code mainstay.io/pool}. */
  private boolean isForMainstay(String key) {
    return key.startsWith(PREFIX)
        || (key.startsWith(Labels.MAINSTAY)
            && known.contains(PREFIX + key.substring(key.indexOf('/') + 1)));
  }

  private String message(HasMetadata object, List<String> unknown) {
    return "%s %s: Mainstay ignores %s in metadata.annotations. %s"
        .formatted(
            object.getKind(),
            object.getMetadata().getName(),
            String.join(", ", unknown),
            known.isEmpty()
                ? "It reads no annotation on this kind of object, so remove that."
                : "Remove that, or correct it to " + String.join(" or ", known) + ".");
  }

  private static String uid(HasMetadata object) {
    return String.valueOf(object.getMetadata().getUid());
  }
}
