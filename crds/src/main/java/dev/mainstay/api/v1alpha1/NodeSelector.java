package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects nodes by their labels. Only a schema with {@link AllowExpressions} takes expressions. The
 * others have the field and refuse it, because the API server may drop an unknown field silently.
 */
@ValidationRule(
    value = "!has(self.matchExpressions) || size(self.matchExpressions) == 0",
    message =
        "only an AddressPool supports nodeSelector.matchExpressions. Give the nodes a common"
            + " label, and name it in matchLabels.")
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record NodeSelector(
    @Required
        @Size(min = 1, max = 8)
        @JsonPropertyDescription("Labels that a node must have, with exactly these values.")
        Map<@Size(max = 63) String, @Size(max = 63) @Pattern(LABEL_VALUE) String> matchLabels,
    @Size(max = 8)
        @JsonPropertyDescription(
            "Requirements that a node's labels must all meet. Only an AddressPool supports them.")
        List<Requirement> matchExpressions) {
  static final String LABEL_NAME = "[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?";
  static final String LABEL_VALUE = "^(" + LABEL_NAME + ")?$";

  public NodeSelector {
    matchLabels = matchLabels == null ? Map.of() : Map.copyOf(matchLabels);
    matchExpressions = matchExpressions == null ? List.of() : List.copyOf(matchExpressions);
  }

  /** How a requirement compares a label. */
  public enum Operator {
    In,
    NotIn,
    Exists,
    DoesNotExist
  }

  /** A requirement on one label, as in a label selector of Kubernetes. */
  @ValidationRule(
      value = "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)",
      message =
          "in matchExpressions, In and NotIn need values, and Exists and DoesNotExist take none."
              + " Change the operator or the values.")
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record Requirement(
      @Required
          @Size(min = 1, max = 317)
          @Pattern("^([a-z0-9]([a-z0-9.-]*[a-z0-9])?/)?" + LABEL_NAME + "$")
          @JsonPropertyDescription("Key of the label.")
          String key,
      @Required
          @JsonPropertyDescription(
              "How the label is compared. NotIn also matches a node without the label.")
          Operator operator,
      @Size(max = 64) @JsonPropertyDescription("The values for In and NotIn.")
          List<@Size(max = 63) @Pattern(LABEL_VALUE) String> values) {
    public Requirement {
      values = values == null ? List.of() : List.copyOf(values);
    }

    private boolean matches(Map<String, String> labels) {
      String value = labels.get(key);
      return switch (operator) {
        case In -> value != null && values.contains(value);
        case NotIn -> value == null || !values.contains(value);
        case Exists -> value != null;
        case DoesNotExist -> value == null;
      };
    }
  }

  boolean matches(Map<String, String> labels) {
    return labels.entrySet().containsAll(matchLabels.entrySet())
        && matchExpressions.stream().allMatch(requirement -> requirement.matches(labels));
  }

  static Map<String, String> labels(@Nullable NodeSelector selector) {
    return selector == null ? Map.of() : selector.matchLabels();
  }
}
