package dev.mainstay.operator.pool.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers the objects that this process has written until the informer has them too. With the old
 * version, the next round would write the same change and record its Event again.
 */
final class OwnWrites<T extends HasMetadata> {
  private record Write<T>(Set<String> outdated, T result) {}

  private final Map<String, Write<T>> byUid = new HashMap<>();

  void add(T read, T result) {
    Write<T> earlier = byUid.get(read.getMetadata().getUid());
    Set<String> outdated = new HashSet<>(earlier == null ? Set.of() : earlier.outdated());
    outdated.add(read.getMetadata().getResourceVersion());
    byUid.put(read.getMetadata().getUid(), new Write<>(outdated, result));
  }

  /** The newest version of each object of the cache, oldest object first. */
  List<T> over(Collection<T> cached) {
    Map<String, Write<T>> pending = new HashMap<>();
    List<T> newest = new ArrayList<>();
    for (T object : cached) {
      Write<T> write = byUid.get(object.getMetadata().getUid());
      if (write != null && write.outdated().contains(object.getMetadata().getResourceVersion())) {
        pending.put(object.getMetadata().getUid(), write);
        newest.add(write.result());
      } else {
        newest.add(object);
      }
    }
    byUid.keySet().retainAll(pending.keySet());
    newest.sort(
        Comparator.<T, String>comparing(o -> String.valueOf(o.getMetadata().getCreationTimestamp()))
            .thenComparing(o -> o.getMetadata().getNamespace() + "/" + o.getMetadata().getName()));
    return newest;
  }
}
