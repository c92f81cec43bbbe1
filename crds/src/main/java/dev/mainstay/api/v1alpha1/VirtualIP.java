package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** One address. Each node runs a VRRP instance for it. */
@ValidationRule(
    value = "isIP(self.address) && ip(self.address).isGlobalUnicast()",
    message =
        "the virtual IP is not a usable unicast address. Write one such as 192.0.2.100 or"
            + " 2001:db8::100.",
    messageExpression =
        "'virtual IP ' + self.address + ' is not a usable unicast address: ' + ("
            + Texts.IPV6_MISTAKES
            + Texts.ADDRESS_MISTAKES
            + "'it is malformed, loopback, multicast or link-local. Choose a free address of the"
            + " subnet of the nodes.')")
// The text is the key of the list, so each address may have only one spelling.
@ValidationRule(
    value =
        "!isIP(self.address) || !ip(self.address).isGlobalUnicast() ||"
            + " ip.isCanonical(self.address)",
    message = "an IPv6 address must be in lower case and shortened, as RFC 5952 says.",
    // The API server knows no bound for the length of string(ip), so + would exceed its cost limit.
    messageExpression =
        "'virtual IP %s must be in lower case and shortened (RFC 5952). Write %s, and list it only"
            + " once.'.format([self.address, string(ip(self.address))])")
@ValidationRule(
    value = "!has(self.interface) || self.interface != 'lo'",
    message =
        "interface lo reaches no other node. Specify the interface of the nodes' subnet, or"
            + " omit the field.")
@ValidationRule(
    value = "!has(self.interface) || self.interface.matches('^[^@:, ]{1,15}$')",
    fieldPath = ".interface",
    message =
        "write the name of one interface, with at most 15 characters and without a suffix"
            + " that starts with @ or :. Or omit the field.")
@ValidationRule(
    value = "!has(self.preferredNode) || !self.preferredNode.matches('[A-Z/]')",
    fieldPath = ".preferredNode",
    message = "write the name of the Node as kubectl get nodes shows it, in lower case.")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VirtualIP(
    @Required
        @Size(min = 2, max = Texts.TYPED_ADDRESS)
        @JsonPropertyDescription(
            "IPv4 or IPv6 address without prefix length, free in the subnet. An IPv6 address is in"
                + " lower case and shortened (RFC 5952). For dual stack, list one of each family.")
        String address,
    @JsonProperty("interface")
        @Size(min = 1, max = 64) // more than a name can have, so that the rule above is heard
        @Pattern("^[A-Za-z0-9][A-Za-z0-9._-]{0,14}$")
        @JsonPropertyDescription(
            "Network interface that carries the address on every node. Defaults to the"
                + " interface whose subnet contains the address."
                + Texts.HELD_BACK)
        @Nullable String iface,
    @Size(min = 1, max = 253)
        @Pattern("^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$")
        @JsonPropertyDescription(
            "Node that gets the highest priority for this address. With failover.preempt it"
                + " takes the address whenever it is healthy; otherwise only at the next move.")
        @Nullable String preferredNode) {}
