package dev.mainstay.operator.kube;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Somebody else's object as the client parses it. Fields that a subclass does not declare are
 * skipped and take no memory.
 */
// Not chosen by kind, because the items of a list have none.
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
public abstract class PartialResource implements HasMetadata {
  @Override
  public final void setMetadata(ObjectMeta metadata) {
    throw new UnsupportedOperationException("a part of an object is only read");
  }

  /** Does nothing. The client sets the version on every listed object, and the class has it. */
  @Override
  public final void setApiVersion(String version) {}

  protected static <T> List<T> orEmpty(@Nullable List<T> list) {
    return Objects.requireNonNullElse(list, List.of());
  }
}
