package dev.mainstay.operator.agent.wakeup;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientListTest {
  @RepeatedTest(20)
  void wholePageIsReadBackAndNoPartOfIt(RepetitionInfo repetition) {
    // Given
    int seed = repetition.getCurrentRepetition();
    var random = new Random(seed);
    List<ClientList> lists =
        IntStream.range(0, random.nextInt(9))
            .mapToObj(
                i ->
                    new ClientList(
                        ip("192.0.2." + i),
                        random.nextBoolean(),
                        Clients.of(random.longs(random.nextInt(20)))))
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
    Clients many = Clients.of(LongStream.rangeClosed(0, ClientList.LIMIT));

    String page = ClientList.format(List.of(new ClientList(ADDRESS, true, many)));

    assertThat(ClientList.parse(page)).isEmpty();
  }
}
