package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Labels that a node must have, with exactly these values. */
public record NodeSelector(
    @Required
        @Size(min = 1, max = 8)
        @JsonPropertyDescription("Labels that a node must have, with exactly these values.")
        Map<
                @Size(max = 63) String,
                @Size(max = 63) @Pattern("^([A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?)?$") String>
            matchLabels) {
  public NodeSelector {
    matchLabels = matchLabels == null ? Map.of() : Map.copyOf(matchLabels);
  }

  static Map<String, String> labels(@Nullable NodeSelector selector) {
    return selector == null ? Map.of() : selector.matchLabels();
  }
}
