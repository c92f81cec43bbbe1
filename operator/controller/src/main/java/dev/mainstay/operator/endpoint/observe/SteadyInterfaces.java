package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.report.NodeReport.Nic;
import java.util.List;

/**
 * A node's network interfaces without short disturbances. The plan depends on them, and a node must
 * not leave VRRP because an address disappears for a second, for example during {@code netplan
 * apply}.
 *
 * @param steady what the plan may rely on; empty before the first report
 * @param newest the newest report
 * @param repeats number of consecutive reports with the same interfaces
 */
record SteadyInterfaces(List<Nic> steady, List<Nic> newest, int repeats) {
  static final SteadyInterfaces NONE = new SteadyInterfaces(List.of(), List.of(), 0);

  /**
   * Number of consecutive reports that must show a change before it counts. There is one report per
   * second.
   */
  static final int ENOUGH = 10;

  SteadyInterfaces next(List<Nic> reported) {
    if (repeats == ENOUGH && reported.equals(newest)) {
      return this;
    }
    boolean same = own(reported).equals(own(newest));
    int times = same ? Math.min(repeats + 1, ENOUGH) : 1;
    return steady.isEmpty() || own(reported).equals(own(steady)) || times == ENOUGH
        ? new SteadyInterfaces(reported, reported, times)
        : new SteadyInterfaces(steady, reported, times);
  }

  /**
   * The interfaces without virtual IPs, because these move between nodes. Also without unstable
   * IPv6 addresses and link-local ones, which come and go with every pod.
   */
  private static List<Nic> own(List<Nic> nics) {
    return nics.stream()
        .map(
            nic ->
                new Nic(
                    nic.name(),
                    nic.mac(),
                    nic.addresses().stream()
                        .filter(a -> !a.isHost() && !nic.unstable().contains(a.address()))
                        .filter(
                            a ->
                                a.address().family() == Family.IPV4
                                    || !a.address().inet().isLinkLocalAddress())
                        .toList()))
        .filter(nic -> !nic.addresses().isEmpty())
        .toList();
  }
}
