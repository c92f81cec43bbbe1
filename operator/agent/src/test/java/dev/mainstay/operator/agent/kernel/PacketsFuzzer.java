package dev.mainstay.operator.agent.kernel;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.testing.Seeds;
import java.io.IOException;
import java.util.HexFormat;

/** ARP and neighbour discovery, which every machine of the subnet can send to the agent. */
public final class PacketsFuzzer {
  private static final String MAC = "02:00:00:00:00:11";

  private PacketsFuzzer() {}

  public static void fuzzerInitialize() throws IOException {
    byte[] advertisement = NeighbourMessages.advertisement(ip("2001:db8::100"), MAC, false);
    advertisement[4] |= 0x40; // solicited
    Seeds.add(advertisement);
    String ethernet = "0200000000110200000000120806";
    String reply = "0001080006040002020000000012c000026402000000001100000000";
    Seeds.add(HexFormat.of().parseHex(ethernet + reply));
  }

  public static void fuzzerTestOneInput(byte[] input) {
    var _ = LinuxArp.reply(input);
    NeighbourMessages.answer(input)
        .map(NeighbourMessages.Answer::address)
        .ifPresent(address -> assertThat(IpAddress.parse(address.toString())).contains(address));
  }
}
