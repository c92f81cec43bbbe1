package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/**
 * One condition, with the fields of the Kubernetes API conventions.
 *
 * <p>We do not use Fabric8's type, because its fields have no bounds and the list has no key.
 * Without a key, server-side apply treats the whole list as one value.
 */
public record Condition(
    @Required
        @Size(min = 1, max = 64)
        @JsonPropertyDescription("Type of the condition, for example Ready.")
        String type,
    @Required
        @Pattern("^(True|False|Unknown)$")
        @JsonPropertyDescription(
            "Status of the condition: True, False, or Unknown if it could not be determined.")
        String status,
    @Required
        @Size(min = 1, max = 64)
        @JsonPropertyDescription("Machine-readable reason for the status.")
        String reason,
    @Required
        @Size(max = 2048)
        @JsonPropertyDescription("Human-readable explanation, and what to do.")
        String message,
    @Min(0)
        @Max(9007199254740991L)
        @JsonPropertyDescription("Generation of the resource that the condition was computed for.")
        long observedGeneration,
    @Required @Size(min = 1, max = 40) @JsonPropertyDescription("When status last changed.")
        String lastTransitionTime) {}
