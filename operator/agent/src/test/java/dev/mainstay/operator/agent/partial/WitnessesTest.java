package dev.mainstay.operator.agent.partial;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.partial.Witness.Fitness;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WitnessesTest {
  private static final IpAddress OWN = ip("192.0.2.11");
  private static final IpAddress PEER = ip("192.0.2.12");
  private static final IpAddress THIRD = ip("192.0.2.13");
  private static final VrrpNetwork NETWORK =
      new VrrpNetwork(OWN, "eth0", List.of(PEER, THIRD), List.of());
  private static final Witness VIEW = view(PEER);

  private Optional<String> large = Optional.of(Witness.page(List.of(VIEW), Witnesses.PADDING));
  private Optional<String> small = Optional.of(Witness.page(List.of(VIEW), ""));
  private final Witnesses witnesses =
      new Witnesses((_, _, _) -> large, (_, _, _) -> small, Runnable::run);

  @Test
  void viewExpiresWhenThePeerFallsSilent() {
    round(0);
    large = Optional.empty();
    small = large;

    assertThat(round(3000)).isEmpty();
    assertThat(witnesses.of(NETWORK)).containsExactly(VIEW);
    round(4000);
    assertThat(witnesses.of(NETWORK)).isEmpty();
  }

  @Test
  void peerThatLosesLargePacketsIsStillAWitness() {
    large = Optional.empty();

    assertThat(round(0)).containsExactly(PEER);
    assertThat(witnesses.of(NETWORK)).containsExactly(VIEW);
  }

  @Test
  void pageCannotSpeakForFurtherNodes() {
    large = Optional.of(Witness.page(List.of(view(ip("192.0.2.66")), VIEW, view(THIRD)), ""));

    round(0);

    assertThat(witnesses.of(NETWORK)).containsExactly(VIEW);
  }

  @Test
  void releasedPageOpensWhole() throws IOException {
    String page = Files.readString(Path.of("../golden/released/formats/agent/witness.txt"));

    assertThat(Witness.page(Witness.parse(page), "")).isEqualTo(page);
  }

  @Test
  void unknownWordsAccuseNobody() {
    String page =
        "mainstay-witness 1\nview\nview x FIT\nnew 1\nview 192.0.2.12 NEW 192.0.2.11 NEW x\n";

    assertThat(Witness.parse(page)).isEmpty();
    assertThat(Witness.parse(page + "end\n"))
        .containsExactly(new Witness(PEER, Fitness.UNFIT, Map.of(OWN, Reach.UNSURE)));
  }

  private Set<IpAddress> round(long millis) {
    witnesses.ask(Set.of(new Witnesses.Route(OWN, PEER)), true, List.of(), millis);
    return witnesses.await(millis);
  }

  private static Witness view(IpAddress source) {
    return new Witness(source, Fitness.FIT, Map.of(OWN, Reach.ONE_WAY));
  }
}
