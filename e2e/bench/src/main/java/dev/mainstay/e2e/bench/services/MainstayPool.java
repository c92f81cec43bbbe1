package dev.mainstay.e2e.bench.services;

import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.services.Pools;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.WebService;
import java.util.List;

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
  public void awaitStandby(List<LabNode> workers, ServiceProbe client) {
    // The status may be from before the fault, and the client's ARP entry from the last row. So
    // both are read anew at each try, until they agree.
    var _ =
        pools.awaitAddress(
            NAME,
            address(),
            "is on the worker that answers, with the other as a backup",
            a ->
                client.get().equals(a.holder())
                    && a.backups() != null
                    && a.backups()
                        .containsAll(
                            workers.stream()
                                .map(LabNode::name)
                                .filter(name -> !name.equals(a.holder()))
                                .toList()));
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
