package dev.mainstay.operator.endpoint.facts;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Words;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.HolderObservation;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ConditionResult;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how the three sources are combined: keepalived's claim, the kernel, and the answer through
 * the network.
 */
class HoldersTest {
  @ParameterizedTest(name = "claims {0}, kernels {1}, network {2}, heard {3}: {4}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          CLAIMS,  KERNELS, NETWORK,         HEARD,       DOUBT
          1,       1,       2>1 3>1,         1 2 3,       none
          1,       1,       1>1 2>1,         1 2 3,       none
          1,       1,       ,                1 2 3,       none
          ,        ,        2>1 3>1,         2 3,         none
          ,        ,        ,                1 2 3,       NoHolder
          1 2,     1,       3>1,             1 2 3,       SeveralHolders
          1,       1 2,     3>1,             1 2 3,       SeveralHolders
          1,       1,       1>1 2>2 3>2,     1 3,         SeveralHolders
          1,       1,       2>2 3>2,         1 2 3,       ViewsDisagree
          1,       ,        ,                1 2 3,       ViewsDisagree
          ,        2,       ,                1 2 3,       ViewsDisagree
          ,        ,        2>1 3>1,         1 2 3,       ViewsDisagree
          2,       2,       3>1,             2 3,         ViewsDisagree
          """)
  void holderIsInDoubtWhenSourcesDisagree(
      String claims, String kernels, String network, String heard, String doubt) {
    // When
    String found =
        Holders.doubt(List.of(views(claims, kernels, network, heard)))
            .map(d -> d.reason().text())
            .orElse("none");

    // Then
    assertThat(found).isEqualTo(doubt);
  }

  @Test
  void doubtMessageNamesEverySourceAndItsNodes() {
    assertThat(Holders.doubt(List.of(views("1 2", "1 2", "1>1 3>2", "1 2 3"))).orElseThrow())
        .extracting(ConditionResult::message)
        .isEqualTo(
            "Virtual IP 192.0.2.100: keepalived of cp-1 and cp-2 claims it, the kernel of"
                + " cp-1 and cp-2 has it, cp-1 answers probes from cp-1, cp-2 answers probes"
                + " from cp-3. Check that VRRP (IP protocol 112) passes between these nodes.");
  }

  @Test
  void answerFromReplicasOwnNodeDoesNotDecideHolder() {
    // Given
    HolderViews views = views("1", "1 2", "1>1 2>2 3>2", "1 2 3");

    // Then
    assertThat(views.holder()).contains("cp-2");
    assertThat(views.observedBy("cp-1")).containsExactly("agent", "kernel");
    assertThat(views.observedBy("cp-2")).containsExactly("kernel", "network");
  }

  /**
   * Packets from the second holder do not reach the leader's node, but the third node hears both
   * holders.
   */
  @Test
  void holderSeenOnlyByAnotherReplicaIsNamed() {
    // Given
    Map<IpAddress, Set<String>> first = Map.of(VIP, Set.of("cp-1"));
    Map<IpAddress, Set<String>> both = Map.of(VIP, Set.of("cp-1", "cp-2"));
    var leader = new HolderObservation(Map.of(VIP, "cp-1"), first, first, Set.of("cp-1", "cp-3"));
    var third =
        new HolderObservation(Map.of(VIP, "cp-1"), both, both, Set.of("cp-1", "cp-2", "cp-3"));

    // When
    HolderViews views = HolderViews.of(VIP, Map.of("cp-1", leader, "cp-3", third), false);

    // Then
    assertThat(Holders.doubt(List.of(views)).orElseThrow())
        .extracting(ConditionResult::message)
        .asString()
        .contains("keepalived of cp-1 and cp-2 claims it");
  }

  @ParameterizedTest(name = "kernels {0}, answer from {1}, reports from {2}: {3}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          KERNELS, ANSWER, REPORTS, SOLE
          1,       1,      1 2 3,   1
          2,       1,      1 2 3,   2
          2,       1,      2 3,
          1 2,     1,      1 2 3,
          ,        1,      1 2 3,   1
          """)
  void nodeIsSoleHolderAsFarAsKernelsTell(
      String kernels, String answer, String reports, String sole) {
    // Given
    var observation =
        new HolderObservation(Map.of(), Map.of(), Map.of(VIP, nodes(kernels)), Set.of());
    var answers = Map.of(VIP, new AddressView("cp-" + answer, true, Instant.EPOCH, null));
    var holders =
        new Holders(answers, observation, nodes(reports), List.of(), Set.of(), Set.of(), Map.of());

    // Then
    assertThat(holders.soleNodes()).isEqualTo(nodes(sole));
  }

  @ParameterizedTest(name = "a holds, replicas on {0}, answered on {1}: not from {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a b c | a b c |
          a b c | a b   |
          a b c | a     | b c
          a b c | ''    |
          a     | a     |
          b c   | b     |
          b c   | ''    |
          """)
  void addressIsOneSidedWhenOnlyItsHolderGetsAnswer(
      String replicas, String answered, @Nullable String from) {
    // Given
    Map<String, String> network = new TreeMap<>();
    set(answered).forEach(observer -> network.put(observer, "a"));
    var views = new HolderViews(VIP, Set.of("a"), Set.of("a"), network, Set.of("a"), false);

    // When
    Map<IpAddress, Set<String>> seen = Holders.oneSided(List.of(views), set(replicas));

    // Then
    assertThat(seen).isEqualTo(from == null ? Map.of() : Map.of(VIP, set(from)));
  }

  private static Set<String> set(String words) {
    return new TreeSet<>(Words.of(words));
  }

  private static HolderViews views(String claims, String kernels, String network, String heard) {
    Map<String, String> answers = new TreeMap<>();
    for (String pair : nodes(network)) {
      String[] sides = pair.substring(3).split(">", 2);
      answers.put("cp-" + sides[0], "cp-" + sides[1]);
    }
    return new HolderViews(VIP, nodes(claims), nodes(kernels), answers, nodes(heard), false);
  }

  private static Set<String> nodes(String numbers) {
    Set<String> nodes = new TreeSet<>();
    if (numbers != null) {
      Arrays.stream(numbers.split(" ", -1)).forEach(n -> nodes.add("cp-" + n));
    }
    return nodes;
  }
}
