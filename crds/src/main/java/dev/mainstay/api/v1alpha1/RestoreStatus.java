package dev.mainstay.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The restore from which the running etcd cluster has its data. Times are RFC 3339 in UTC. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RestoreStatus(
    @Required @Size(max = 40) @JsonPropertyDescription("When the restore ran.") String time,
    @Required
        @Size(max = 253)
        @JsonPropertyDescription("Where the restore ran: the name of that node's etcd member.")
        String node,
    @Size(max = 300)
        @JsonPropertyDescription(
            "Name of the restored backup. Absent if etcd was rebuilt from that member's own data.")
        @Nullable String backup,
    @Size(max = 40) @JsonPropertyDescription("When that backup was taken.")
        @Nullable String backupTime,
    @Size(max = 16) @JsonPropertyDescription("Former members that have not rejoined yet.")
        @Nullable List<@Size(max = 253) String> awaitedNodes) {}
