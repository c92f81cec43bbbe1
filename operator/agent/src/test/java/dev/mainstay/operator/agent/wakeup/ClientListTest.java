package dev.mainstay.operator.agent.wakeup;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientListTest {
  @RepeatedTest(20)
  void wholePageIsReadBackAndNoPartOfIt(RepetitionInfo repetition) {
    // Given
    int seed = repetition.getCurrentRepetition();
    var random = new Random(seed);
    List<ClientList> lists =
        IntStream.range(0, random.nextInt(9))
            .mapToObj(i -> ip((random.nextBoolean() ? "192.0.2." : "2001:db8::") + i))
            .map(
                vip ->
                    new ClientList(
                        vip, random.nextBoolean(), clients(vip, random.nextInt(20), random)))
            .toList();

    // When
    String page = ClientList.format(lists);

    // Then
    assertThat(ClientList.parse(page)).as("seed %d", seed).contains(lists);
    for (int length = 0; length < page.length(); length++) {
      assertThat(ClientList.parse(page.substring(0, length))).as("seed %d", seed).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mainstay-clients 2\nend\n",
        "mainstay-clients 1\n192.0.2.100 held\nend\n",
        "mainstay-clients 1\n192.0.2.100 maybe \nend\n",
        "mainstay-clients 1\n192.0.2.100 held AAAA\nend\n",
        "mainstay-clients 1\n2001:db8::100 held wAACMpxAJOA=\nend\n",
        "mainstay-clients 1\n192.0.2.100 held ?\nend\n"
      })
  void otherFormatIsRefused(String page) {
    assertThat(ClientList.parse(page)).isEmpty();
  }

  @Test
  void lineWithoutAddressIsLeftOut() {
    assertThat(ClientList.parse("mainstay-clients 1\nother held \n192.0.2.100 held \nend\n"))
        .contains(List.of(new ClientList(ADDRESS, true, Clients.NONE)));
  }

  @Test
  void listAboveTheLimitIsRefused() {
    Clients many = clients(ADDRESS, ClientList.LIMIT + 1, new Random(1));

    String page = ClientList.format(List.of(new ClientList(ADDRESS, true, many)));

    assertThat(ClientList.parse(page)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.100, 192.0.2.50, wAACMpxAJOA=",
    "2001:db8::100, 2001:db8::50, IAENuAAAAAAAAAAAAAAAUJxAJOA="
  })
  void entryHasTheAddressAndBothPorts(String vip, String client, String entry) {
    // Given
    Clients one = new Clients.Builder().add(ip(client).socket(40_000), 9440).build();

    // When
    String page = ClientList.format(List.of(new ClientList(ip(vip), true, one)));

    // Then
    assertThat(page).isEqualTo("mainstay-clients 1\n%s held %s\nend\n", vip, entry);
    assertThat(one.client(0)).isEqualTo(ip(client).socket(40_000));
    assertThat(one.serverPort(0)).isEqualTo(9440);
  }

  @ParameterizedTest
  @ValueSource(strings = {"192.0.2.100", "2001:db8::100"})
  void listsAreAddedAndSubtractedAsSets(String vip) {
    // Given
    var random = new Random(1);
    Clients a = clients(ip(vip), 30, random);
    Clients b = clients(ip(vip), 20, random);

    // When
    Clients both = Clients.NONE.plus(a).plus(b).plus(a).plus(Clients.NONE);

    // Then
    assertThat(both.size()).isEqualTo(50);
    assertThat(both.minus(a)).isEqualTo(b);
    assertThat(both.minus(Clients.NONE)).isEqualTo(both);
    assertThat(a.minus(both)).isEqualTo(Clients.NONE);
  }

  private static Clients clients(IpAddress vip, int count, Random random) {
    byte[] bytes = new byte[count * (vip.bytes().length + 4)];
    random.nextBytes(bytes);
    return Clients.of(vip.family(), bytes).orElseThrow();
  }
}
