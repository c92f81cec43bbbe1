package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.ServicePort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Keeps the {@link FilterTable} of one family in the kernel. */
final class PortFilter {
  private static final int CHECK_MILLIS = 1900;

  private final PoolHost host;
  private final FilterTable table;
  private Map<IpAddress, List<ServicePort>> installed = Map.of();
  private Map<IpAddress, List<ServicePort>> tried = Map.of();
  private long checked = -CHECK_MILLIS;
  private String problem = "";
  private String written = "";

  PortFilter(PoolHost host, Family family) {
    this.host = host;
    this.table = new FilterTable(host.slot(), family);
  }

  boolean covers(IpAddress address) {
    return installed.containsKey(address);
  }

  /** Whether nftables has refused to change the ports of an address. */
  boolean isOutdated(IpAddress address) {
    return covers(address) && !Objects.equals(installed.get(address), tried.get(address));
  }

  /** Empty text if there is none. */
  String problem() {
    return problem;
  }

  /**
   * {@code all}: the addresses to protect, each with the ports that may answer. Those of the other
   * family are ignored.
   */
  void ensure(Map<IpAddress, List<ServicePort>> all) {
    Map<IpAddress, List<ServicePort>> open = new HashMap<>(all);
    open.keySet().removeIf(address -> address.family() != table.family());
    long now = host.time().millis();
    if (!open.equals(tried)) {
      write(open);
    } else if (now - checked >= CHECK_MILLIS) {
      checked = now;
      int rules = host.node().nftRules(table.name());
      if (!installed.isEmpty() && (rules != FilterTable.RULES || !written.equals(stamp()))) {
        host.log(
            "the nftables table %s was modified externally: restoring it".formatted(table.name()));
        installed = Map.of();
      }
      // A table without addresses to protect is that of an earlier agent.
      if (!open.equals(installed) || (open.isEmpty() && rules > 0)) {
        write(open);
      }
    }
  }

  /** If it fails, the kernel keeps the table that it has. */
  private void write(Map<IpAddress, List<ServicePort>> open) {
    tried = Map.copyOf(open);
    checked = host.time().millis();
    HostSystem.Output output = host.node().run(List.of("nft", "-f", "-"), table.replace(open));
    if (output.ok()) {
      installed = tried;
      written = stamp();
    }
    problem =
        output.ok() || open.isEmpty()
            ? ""
            : "nftables refuses the port filter (%s): the kernel needs nf_tables and nft_ct"
                .formatted(output.text().lines().findFirst().orElse(""));
  }

  private String stamp() {
    return host.node().nftStamp(table.family(), table.name());
  }
}
