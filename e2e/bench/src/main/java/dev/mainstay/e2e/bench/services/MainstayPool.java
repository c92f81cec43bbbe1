package dev.mainstay.e2e.bench.services;

import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.services.Pools;
import dev.mainstay.e2e.services.WebService;

/** An AddressPool of the largest size on all nodes, with the default settings. */
record MainstayPool(Pools pools) implements Balancer {
  static final String NAME = "bench";
  static final int SIZE = 64;
  private static final int FIRST = 128;

  @Override
  public void install() {
    pools.apply(NAME, pools.range(FIRST, FIRST + SIZE - 1));
    pools.awaitReady(NAME, pools.cluster().nodes().size());
  }

  @Override
  public String address() {
    return pools.address(FIRST);
  }

  @Override
  public WebService served(WebService service) {
    return service.at(address());
  }

  @Override
  public void awaitCandidate(LabNode node) {
    var _ =
        pools.awaitAddress(
            NAME,
            address(),
            "has " + node.name() + " as its holder or as a backup",
            a ->
                node.name().equals(a.holder())
                    || (a.backups() != null && a.backups().contains(node.name())));
  }

  /** Waits until exactly this many addresses are in use, and each has a holder. */
  void awaitHeld(int count) {
    var _ =
        pools.await(
            NAME,
            "that " + count + " addresses are in use and held",
            s ->
                Integer.valueOf(count).equals(s.used())
                    && (s.addresses() == null
                        || s.addresses().stream().allMatch(a -> a.holder() != null)));
  }

  @Override
  public void remove() {
    pools.delete(NAME);
    pools.awaitGone(NAME);
  }
}
