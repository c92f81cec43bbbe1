package dev.mainstay.operator.kube;

import dev.mainstay.operator.status.Excerpt;
import io.fabric8.generator.annotation.Size;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes each text of a status fit the limit that its field has in the CRD. The API server refuses a
 * whole status for one text, and no hand-over or drain goes on without a written status.
 */
final class StatusLimits {
  private StatusLimits() {}

  @SuppressWarnings("unchecked") // the copy has the class of the original
  static <R> R fit(R status) {
    RecordComponent[] fields = status.getClass().getRecordComponents();
    @Nullable Object[] values = new Object[fields.length];
    boolean changed = false;
    try {
      for (int i = 0; i < fields.length; i++) {
        Object value = fields[i].getAccessor().invoke(status);
        values[i] = fit(value, fields[i].getAnnotatedType());
        changed |= !Objects.equals(value, values[i]);
      }
      var types = Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new);
      return changed ? (R) status.getClass().getConstructor(types).newInstance(values) : status;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(status.getClass() + " is no public record", e);
    }
  }

  private static @Nullable Object fit(@Nullable Object value, AnnotatedType type) {
    Size size = type.getAnnotation(Size.class);
    return switch (value) {
      case String text when size != null ->
          Excerpt.cut(text, (int) Math.min(size.max(), Integer.MAX_VALUE));
      case List<?> items when type instanceof AnnotatedParameterizedType list ->
          items.stream().map(item -> fit(item, list.getAnnotatedActualTypeArguments()[0])).toList();
      case Record part -> fit(part);
      case null, default -> value;
    };
  }
}
