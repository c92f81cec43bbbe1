package dev.mainstay.operator.pool.report;

import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.api.v1alpha1.AddressPoolStatus.AddressStatus;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.status.TextTable;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The addresses of the pools on the status page. */
public record PoolPage(List<Row> rows) {
  public static final PoolPage EMPTY = new PoolPage(List.of());

  /** {@code holders}: nodes that have the address now; null if that is not known. */
  public record Row(
      String address, String pool, List<String> services, @Nullable List<String> holders) {
    public boolean good() {
      return holders != null && holders.size() == 1;
    }

    public String holderText() {
      return holders == null
          ? "not known"
          : holders.isEmpty() ? "NO HOLDER" : String.join(" AND ", holders);
    }
  }

  /**
   * The Services come from the last status, and the holders from the nodes, so these are right
   * while the API is down.
   *
   * @param reports of the nodes that answer now
   * @param virtualIps gives the holders of an endpoint's address
   */
  public static Stream<Row> rows(
      AddressPool pool,
      Collection<PoolReport> reports,
      Function<IpAddress, Optional<List<String>>> virtualIps) {
    List<AddressStatus> used =
        Optional.ofNullable(pool.getStatus()).map(AddressPoolStatus::addresses).orElse(List.of());
    return used.stream()
        .map(
            entry ->
                new Row(
                    entry.address(),
                    pool.getMetadata().getName(),
                    entry.services(),
                    IpAddress.parse(entry.address())
                        .flatMap(
                            a ->
                                pool.getSpec().controlPlaneEndpoint() == null
                                    ? holders(a, reports)
                                    : virtualIps.apply(a))
                        .orElse(null)));
  }

  private static Optional<List<String>> holders(IpAddress address, Collection<PoolReport> reports) {
    return Optional.of(
            reports.stream()
                .filter(
                    r ->
                        r.address(address)
                            .filter(a -> a.state() == PoolReport.State.HOLDS)
                            .isPresent())
                .map(PoolReport::node)
                .sorted()
                .toList())
        .filter(_ -> !reports.isEmpty());
  }

  /** For a terminal; empty text if no address is in use. */
  public String text() {
    Stream<List<String>> lines =
        rows.stream()
            .map(
                row ->
                    List.of(
                        row.address(),
                        row.pool(),
                        row.holderText(),
                        String.join(", ", row.services())));
    return rows.isEmpty()
        ? ""
        : "\nAddresses of Services\n"
            + TextTable.of(
                Stream.concat(Stream.of(List.of("ADDRESS", "POOL", "HOLDER", "SERVICES")), lines)
                    .toList());
  }
}
