package dev.mainstay.operator.agent.wakeup;

import static dev.mainstay.operator.testing.Addresses.ip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.Impairment;
import dev.mainstay.operator.protocol.pool.PeerReport;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import dev.mainstay.operator.protocol.report.LeavingNodes;
import dev.mainstay.operator.protocol.report.LeavingNodes.Avoided;
import dev.mainstay.operator.protocol.report.LeavingNodes.Flaw;
import dev.mainstay.operator.testing.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The pages that an agent reads from other agents and from replicas. */
public final class PeerPagesFuzzer {

  private PeerPagesFuzzer() {}

  public static void fuzzerInitialize() throws IOException {
    for (IpAddress address : List.of(ip("192.0.2.100"), ip("2001:db8::100"))) {
      Clients clients =
          new Clients.Builder().add(address.socket(1), 6443).add(address.socket(2), 9440).build();
      var candidate =
          new PeerReport.Candidate(PeerReport.Role.HOLDER, Set.of(Impairment.values()), 7);
      Seeds.add(
          ClientList.format(List.of(new ClientList(address, true, clients))),
          new PeerReport("0123456789", Map.of(address, candidate)).text(),
          new LeavingNodes(
                  Set.of("cp-1"),
                  Set.of(address),
                  Set.of("cp-2"),
                  Set.of(new Avoided(9444, "cp-3", Flaw.DISK)))
              .page(),
          new ExcludedNodes(Set.of("cp-1", "cp-2")).page());
    }
  }

  public static void fuzzerTestOneInput(byte[] input) {
    String page = new String(input, UTF_8);
    roundTrip(page, ClientList::parse, ClientList::format);
    roundTrip(page, PeerReport::read, PeerReport::text);
    roundTrip(page, LeavingNodes::parse, LeavingNodes::page);
    roundTrip(page, ExcludedNodes::parse, ExcludedNodes::page);
    for (ClientList list : ClientList.parse(page).orElse(List.of())) {
      for (int i = 0; i < list.clients().size(); i++) {
        var _ = list.clients().client(i);
      }
    }
  }

  private static <T> void roundTrip(
      String page, Function<String, Optional<T>> parser, Function<T, String> writer) {
    Optional<T> read = parser.apply(page);
    assertThat(read.map(writer).flatMap(parser)).isEqualTo(read);
  }
}
