package dev.mainstay.api.v1alpha1;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** Addresses for Services of type LoadBalancer. Each stays reachable when any one node fails. */
@Group("mainstay.dev")
@Version("v1alpha1")
@ShortNames("addrpool")
@Categories("mainstay")
@AdditionalPrinterColumn(
    name = "Used",
    jsonPath = ".status.used",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
    name = "Free",
    jsonPath = ".status.free",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Nodes", jsonPath = ".status.readyNodes")
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason")
@AdditionalPrinterColumn(
    name = "Observed",
    jsonPath = ".status.probe.time",
    type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
    name = "Age",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
@ValidationRule(
    value = "self.metadata.name.size() <= 40",
    message =
        "metadata.name is longer than 40 characters, and the names of the managed objects are"
            + " derived from it. Choose a shorter one.")
public class AddressPool extends CustomResource<AddressPoolSpec, AddressPoolStatus> {
  private static final long serialVersionUID = 1L;

  @Override
  @Required
  public AddressPoolSpec getSpec() {
    return super.getSpec();
  }

  // -1 differs from every real generation, so kstatus never considers a new object ready.
  @Override
  @Default("{\"observedGeneration\": -1}")
  public AddressPoolStatus getStatus() {
    return super.getStatus();
  }
}
