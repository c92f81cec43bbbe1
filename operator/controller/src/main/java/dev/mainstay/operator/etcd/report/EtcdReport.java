package dev.mainstay.operator.etcd.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.operator.etcd.repair.nospace.SpacePlan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the operator's own page shows of one EtcdTopology. It has the same status as the resource,
 * and is available while no API server answers.
 *
 * @param topology name of the EtcdTopology; empty if there is none
 * @param observedBy node of this replica
 * @param observedAt when the last round of probes began; null before the first
 * @param ageSeconds time since then; null before the first
 * @param stale whether the observation is too old; then the status is Unknown
 * @param spacePlan the way out of a full database; null while none is needed
 * @param cordoned names of the nodes that were last seen cordoned
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EtcdReport(
    String topology,
    String observedBy,
    @Nullable String observedAt,
    @Nullable Double ageSeconds,
    boolean stale,
    EtcdTopologyStatus status,
    @Nullable SpacePlan spacePlan,
    List<String> cordoned) {}
