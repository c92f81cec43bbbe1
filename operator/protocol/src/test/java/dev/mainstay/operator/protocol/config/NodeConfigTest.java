package dev.mainstay.operator.protocol.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.mainstay.operator.protocol.config.NodeConfig.Head;
import dev.mainstay.operator.protocol.config.NodeConfig.Keep;
import dev.mainstay.operator.protocol.config.NodeConfig.Peers;
import dev.mainstay.operator.protocol.config.NodeConfig.Ports;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.testing.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeConfigTest {
  @RepeatedTest(value = 100, name = "seed {currentRepetition}")
  void readsWhatWasWritten(RepetitionInfo seed) {
    NodeConfig config = any(new Random(seed.getCurrentRepetition()));

    assertThat(NodeConfig.read(config.text())).isEqualTo(config);
  }

  @RepeatedTest(value = 20, name = "seed {currentRepetition}")
  void readsTextThatIsDamagedAnywhere(RepetitionInfo seed) {
    var random = new Random(seed.getCurrentRepetition());
    var text = new StringBuilder(any(random).text());
    while (!text.isEmpty()) {
      int at = random.nextInt(text.length());
      text.replace(at, at + random.nextInt(2, 60), "" + "\n =9-.:/".charAt(random.nextInt(8)));
      text.setLength(text.length() - 1);

      assertThatCode(() -> NodeConfig.read(text.toString())).doesNotThrowAnyException();
    }
  }

  static Stream<Path> goldenFiles() throws IOException {
    return Stream.concat(Golden.files("keepalived"), Golden.files("children"))
        .filter(file -> file.toString().endsWith(".conf"));
  }

  @ParameterizedTest
  @MethodSource("goldenFiles")
  void goldenFileIsWrittenAgainUnchanged(Path file) throws IOException {
    String text = Files.readString(file);

    assertThat(NodeConfig.read(text).text()).isEqualTo(text);
  }

  @Test
  void readsTextsOfOtherVersions() throws IOException {
    // Given
    String text = Files.readString(Path.of("../golden/keepalived/three-nodes/cp-2.conf"));
    NodeConfig config = NodeConfig.read(text);

    // When
    NodeConfig older = NodeConfig.read(text.replaceAll(".*(clients|lifetime|dynamic_).*\n", ""));
    NodeConfig newer = NodeConfig.read(text.replace("\n", " more=1\n# mainstay new port=1\n"));

    // Then
    assertThat(older.head())
        .isEqualTo(new Head("main", "cp-2", 7, 600, new Ports(0, 0, OptionalInt.empty()), 0));
    assertThat(older).usingRecursiveComparison().ignoringFields("head").isEqualTo(config);
    assertThat(newer).isEqualTo(config);
  }

  @ParameterizedTest(name = "''{0}'': port {1}")
  @CsvSource({"# mainstay await port=2112, 2112", "# mainstay await, 0", "# nothing, -1"})
  void readsWhetherKeepalivedWaitsForAnotherProgram(String line, int port) {
    assertThat(NodeConfig.read(line).awaitedPort().orElse(-1)).isEqualTo(port);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\n# mainstay endpoint=a node=b",
        "}",
        "vrrp_instance {",
        "# mainstay instance",
        "# mainstay takeover seconds=rubbish",
        "\0\u00ff\r\n"
      })
  void rubbishSaysNothing(String text) {
    assertThat(NodeConfig.read(text)).isEqualTo(NodeConfig.read(""));
  }

  private static NodeConfig any(Random random) {
    var ports =
        new Ports(
            random.nextInt(1, 65536),
            random.nextInt(1, 65536),
            maybe(random, 1, 65536),
            Stream.of(Family.values())
                .filter(_ -> random.nextBoolean())
                .collect(Collectors.toSet()));
    int lifetime = List.of(0, 12, Head.FOREVER).get(random.nextInt(3));
    var head =
        new Head(
            "main",
            "cp-" + random.nextInt(9),
            random.nextLong(1L << 40),
            100 * random.nextInt(500),
            ports,
            lifetime);
    boolean keepalived = random.nextInt(3) > 0;
    List<Vip> vips = new ArrayList<>();
    List<Peers> peers = new ArrayList<>();
    List<Keep> keeps = new ArrayList<>();
    List<Vrrp> vrrp = new ArrayList<>();
    for (int i = random.nextInt(8); i >= 0; i--) {
      String network = random.nextBoolean() ? "10.0." + i + "." : "2001:db8:" + i + "::";
      IpAddress address = IpAddress.of(network + 100);
      IpAddress source = IpAddress.of(network + 99);
      List<IpAddress> others =
          IntStream.range(1, random.nextInt(6)).mapToObj(n -> IpAddress.of(network + n)).toList();
      String nic = "eth" + random.nextInt(3);
      vips.add(new Vip(address, nic, keepalived ? OptionalInt.empty() : maybe(random, 0, 5)));
      peers.add(new Peers(address, source, others));
      keeps.add(new Keep(address, nic, source));
      String label = random.nextBoolean() ? nic + ":ms1" : "";
      int id = random.nextInt(1, 256);
      int millis = 10 * random.nextInt(1, 4096);
      vrrp.add(
          new Vrrp(
              address,
              nic,
              label,
              id,
              random.nextInt(1, 255),
              maybe(random, 0, 60),
              millis,
              source,
              others));
    }
    return new NodeConfig(
        head,
        maybe(random, 0, 3000),
        vips,
        some(random, vips),
        some(random, peers),
        some(random, keeps),
        keepalived ? List.of(9441, 9442) : List.of(),
        keepalived ? vrrp : List.of(),
        random.nextBoolean(),
        some(random, peers).stream()
            .filter(nodes -> !nodes.others().isEmpty())
            .collect(Collectors.toMap(Peers::address, Peers::others)));
  }

  private static OptionalInt maybe(Random random, int from, int below) {
    return random.nextBoolean() ? OptionalInt.of(random.nextInt(from, below)) : OptionalInt.empty();
  }

  private static <T> List<T> some(Random random, List<T> all) {
    return all.stream().filter(one -> random.nextBoolean()).toList();
  }
}
