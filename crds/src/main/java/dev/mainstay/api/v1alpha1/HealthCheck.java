package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/**
 * How HAProxy checks each API server. The constructor replaces 0 by the default; the schema never
 * accepts a 0.
 */
@ValidationRule(
    value = "!has(self.path) || self.path.matches('^/(readyz|livez|healthz)(/[^/?]+)*$')",
    fieldPath = ".path",
    message =
        "write /readyz, /livez, /healthz or a check below them, such as /readyz/etcd: no host, no"
            + " query, and no slash at the end.")
public record HealthCheck(
    @Default("/readyz")
        @Size(min = 1, max = 128)
        @Pattern("^/(readyz|livez|healthz)(/[a-z0-9][a-z0-9-]*)*$")
        @JsonPropertyDescription(
            "Path to check: a health endpoint of the API server, or one of its individual"
                + " checks. It must return 200 to a user without permissions.")
        String path,
    @Default("5000")
        @Min(250)
        @Max(60_000)
        @JsonPropertyDescription(
            "Milliseconds from the end of a check to the next. An API server that is down is"
                + " checked at least once a second.")
        int intervalMillis,
    @Default("2")
        @Min(1)
        @Max(10)
        @JsonPropertyDescription(
            "Consecutive failed checks after which an API server is marked down.")
        int fall,
    @Default("2")
        @Min(1)
        @Max(10)
        @JsonPropertyDescription(
            "Consecutive successful checks after which an API server is marked up.")
        int rise,
    @Default("3000")
        @Min(500)
        @Max(30_000)
        @JsonPropertyDescription(
            "Timeout of a check, in milliseconds. /readyz waits up to 2 s for etcd, so a"
                + " shorter timeout marks every API server down during an election.")
        int timeoutMillis) {
  static final HealthCheck DEFAULT = new HealthCheck("/readyz", 5000, 2, 2, 3000);

  public HealthCheck {
    path = path == null ? "/readyz" : path;
    intervalMillis = intervalMillis == 0 ? 5000 : intervalMillis;
    fall = fall == 0 ? 2 : fall;
    rise = rise == 0 ? 2 : rise;
    timeoutMillis = timeoutMillis == 0 ? 3000 : timeoutMillis;
  }
}
