package dev.mainstay.operator.endpoint;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.gate.AddressConflicts;
import dev.mainstay.operator.endpoint.gate.DataPlaneImages;
import dev.mainstay.operator.endpoint.gate.EndpointPolicy;
import dev.mainstay.operator.endpoint.gate.LastBackend;
import dev.mainstay.operator.endpoint.gate.PortPolicy;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.service.ServiceOutcome;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * All checks that may hold or refuse a change of the data plane.
 *
 * @param secretRefusal why the Secret that new agents need cannot be written, now
 */
record EndpointGates(
    DataPlaneImages images, DataPlane dataPlane, Supplier<Optional<String>> secretRefusal) {
  Verdict check(EndpointFacts facts, EndpointPlan plan, ServiceOutcome service) {
    List<IpAddress> unserved =
        facts.addresses().stream().filter(address -> !facts.served().contains(address)).toList();
    return Verdict.strictest(
        List.of(
            // These two come first: waiting for agents starts them, and they need ports.
            facts.claims().mayBeGiven(facts.addresses(), facts.findings().listening()),
            facts.pools().leaveFree(facts.name(), unserved),
            secretIsWritten(facts.name()),
            service.mayDropAddresses(),
            AddressConflicts.noKubeletTookOurs(facts),
            EndpointPolicy.mayServe(facts),
            PortPolicy.slotIsFree(facts),
            images.mayRun(facts.name(), facts.spec()),
            dataPlane.provider(facts.spec()).mayServe(facts),
            facts.departures().verdict(),
            LastBackend.mayLeave(facts, plan),
            AddressConflicts.nobodyHasNewOnes(facts)));
  }

  private Verdict secretIsWritten(String name) {
    return secretRefusal
        .get()
        .map(cause -> "ControlPlaneEndpoint %s: %s".formatted(name, cause))
        .<Verdict>map(text -> new Verdict.Reject(EndpointReason.SECRET_WRITE_FORBIDDEN, text))
        .orElse(new Verdict.Allow());
  }
}
