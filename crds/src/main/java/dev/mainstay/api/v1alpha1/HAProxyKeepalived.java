package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** Settings that only the provider HAProxyKeepalived has. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HAProxyKeepalived(
    @Default("51")
        @Min(1)
        @Max(255)
        @JsonPropertyDescription(
            "VRRP router ID of the first virtual IP; the others get the next free IDs. IDs"
                + " are allocated once and shown in the status."
                + Texts.HELD_BACK)
        int virtualRouterId,
    @JsonPropertyDescription("Overrides the data plane image that the chart sets.")
        @Nullable Images images) {
  static final HAProxyKeepalived DEFAULT = new HAProxyKeepalived(51, null);

  public HAProxyKeepalived {
    virtualRouterId = virtualRouterId == 0 ? 51 : virtualRouterId;
  }

  /**
   * Images with Mainstay's data plane. Their containers may change the node's network, so the
   * operator accepts images only from the repositories that the chart allows.
   */
  @ValidationRule(
      value = "!has(self.haproxy) || self.haproxy.matches(" + Images.TAGGED + ")",
      fieldPath = ".haproxy",
      message = Images.UNTAGGED)
  @ValidationRule(
      value = "!has(self.keepalived) || self.keepalived.matches(" + Images.TAGGED + ")",
      fieldPath = ".keepalived",
      message = Images.UNTAGGED)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Images(
      @Size(min = 3, max = 512)
          @Pattern(IMAGE)
          @JsonPropertyDescription(
              "Image of the load balancer pods lb-a and lb-b, with tag or digest.")
          @Nullable String haproxy,
      @Size(min = 3, max = 512)
          @Pattern(IMAGE)
          @JsonPropertyDescription(
              "Image of the vip pods (keepalived, agent, status), with tag or digest.")
          @Nullable String keepalived) {
    private static final String TAGGED = "'^[^/]*(/[^/]+)*:[^/]+$'";
    private static final String UNTAGGED =
        "the image has no tag or digest, or it is a URL. Write it as registry/name:tag.";

    /**
     * Host and port, path, and a tag, a digest or both. One of them is required, because an image
     * without both means "latest".
     */
    public static final String IMAGE =
        "^[a-z0-9][a-z0-9.-]*(:[0-9]{1,5})?(/[a-z0-9][a-z0-9._-]*)*"
            + "(:[A-Za-z0-9_][A-Za-z0-9._-]{0,127}|"
            + "(:[A-Za-z0-9_][A-Za-z0-9._-]{0,127})?@sha256:[0-9a-f]{64})$";
  }
}
