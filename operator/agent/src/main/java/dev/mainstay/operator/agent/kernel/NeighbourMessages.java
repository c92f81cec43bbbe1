package dev.mainstay.operator.agent.kernel;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** The ICMPv6 messages of RFC 4861, sections 4.3 and 4.4, without their checksums. */
final class NeighbourMessages {
  static final int ADVERTISEMENT = 136;
  private static final int SOLICITATION = 135;

  private static final int ROUTER = 0x80;
  private static final int SOLICITED = 0x40;
  private static final int OVERRIDE = 0x20;

  // Types of options. The length of an option counts in units of eight bytes.
  private static final int SOURCE_MAC = 1;
  private static final int TARGET_MAC = 2;
  private static final int UNIT = 8;

  // Positions in a message.
  private static final int FLAGS = 4;
  private static final int TARGET = 8;
  private static final int OPTIONS = 24;

  private NeighbourMessages() {}

  /** The machine with this hardware address has the address. */
  record Answer(IpAddress address, String mac) {}

  static byte[] solicitation(IpAddress address, String mac) {
    return message(SOLICITATION, 0, address, SOURCE_MAC, mac);
  }

  /** One that nobody has asked for, and that replaces what the neighbours know. */
  static byte[] advertisement(IpAddress address, String mac, boolean router) {
    return message(ADVERTISEMENT, OVERRIDE | (router ? ROUTER : 0), address, TARGET_MAC, mac);
  }

  private static byte[] message(int type, int flags, IpAddress target, int option, String mac) {
    return ByteBuffer.allocate(OPTIONS + UNIT)
        .put(0, (byte) type)
        .put(FLAGS, (byte) flags)
        .position(TARGET)
        .put(target.bytes())
        .put((byte) option)
        .put((byte) 1)
        .put(Nics.MAC.parseHex(mac))
        .array();
  }

  /** Empty unless the message answers a solicitation and has a hardware address. */
  static Optional<Answer> answer(byte[] message) {
    if (message.length < OPTIONS
        || Byte.toUnsignedInt(message[0]) != ADVERTISEMENT
        || (message[FLAGS] & SOLICITED) == 0) {
      return Optional.empty();
    }
    for (int at = OPTIONS;
        at + UNIT <= message.length && message[at + 1] != 0;
        at += UNIT * Byte.toUnsignedInt(message[at + 1])) {
      if (message[at] == TARGET_MAC) {
        return Optional.of(
            new Answer(
                IpAddress.of(Arrays.copyOfRange(message, TARGET, OPTIONS)),
                Nics.MAC.formatHex(message, at + 2, at + UNIT)));
      }
    }
    return Optional.empty();
  }
}
