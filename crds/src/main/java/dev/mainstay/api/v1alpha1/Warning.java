package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A risk that needs attention, but changes the status of no condition by itself. */
public record Warning(
    @Required
        @Size(min = 1, max = 64)
        @JsonPropertyDescription("Machine-readable reason. See docs/reasons.md.")
        String reason,
    @Required
        @Size(max = 512)
        @JsonPropertyDescription("The nodes, addresses, member or field that it is about.")
        String subject,
    @Required
        @Size(max = 2048)
        @JsonPropertyDescription("Human-readable explanation, and what to do.")
        String message) {}
