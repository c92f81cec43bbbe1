package dev.mainstay.operator.agent.kernel;

import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Asks the kernel for the rules of one table of nftables, without starting a process. */
public final class NftRules {
  private static final int NETLINK_NETFILTER = 12;
  private static final short NFT_MSG_GETRULE = (10 << 8) | 7;
  private static final short NFT_MSG_GETTABLE = (10 << 8) | 1;
  private static final short NFTA_RULE_TABLE = 1;
  private static final short NFTA_RULE_CHAIN = 2;
  private static final int NFTA_TABLE_NAME = 1;
  private static final int NFTA_TABLE_HANDLE = 4;
  private static final byte NFPROTO_UNSPEC = 0;
  private static final byte NFPROTO_IPV4 = 2;
  private static final byte NFPROTO_IPV6 = 10;

  /** Size of struct nfgenmsg, and of the header of an attribute. */
  private static final int HEADER = 4;

  private NftRules() {}

  /** 0 if there is no such table. */
  public static int count(String table) throws IOException {
    return count(NFPROTO_UNSPEC, table);
  }

  private static int count(byte family, String table) throws IOException {
    var rules = new AtomicInteger();
    var _ =
        Netlink.read(
            rules(family, Map.of(NFTA_RULE_TABLE, table)), _ -> rules.incrementAndGet() > 0);
    return rules.get();
  }

  /** Reads only the first rule, because a chain may have thousands. */
  public static boolean any(Family family, String table, String chain) throws IOException {
    return !Netlink.read(
        rules(protocol(family), Map.of(NFTA_RULE_TABLE, table, NFTA_RULE_CHAIN, chain)),
        _ -> false);
  }

  /** {@code names}: by the type of their attribute. */
  private static Netlink.Request rules(byte family, Map<Short, String> names) {
    int size =
        names.values().stream().mapToInt(name -> HEADER + Netlink.aligned(name.length() + 1)).sum();
    ByteBuffer body = Netlink.struct(HEADER + size).put(family).position(HEADER);
    names.forEach(
        (type, text) -> {
          byte[] name = (text + "\0").getBytes(StandardCharsets.US_ASCII);
          body.putShort((short) (HEADER + name.length)).putShort(type).put(name);
          body.position(Netlink.aligned(body.position()));
        });
    return new Netlink.Request("nftables", NETLINK_NETFILTER, NFT_MSG_GETRULE, body);
  }

  private static byte protocol(Family family) {
    return family == Family.IPV4 ? NFPROTO_IPV4 : NFPROTO_IPV6;
  }

  /** The number of rules and the table's handle. The kernel gives no handle out twice. */
  public static String stamp(Family family, String table) throws IOException {
    byte protocol = protocol(family);
    var stamp = new StringBuilder().append(count(protocol, table));
    var dump =
        new Netlink.Request(
            "nftables", NETLINK_NETFILTER, NFT_MSG_GETTABLE, Netlink.struct(HEADER).put(protocol));
    var _ =
        Netlink.read(
            dump,
            message -> {
              ByteBuffer found = Netlink.slice(message, HEADER, message.limit() - HEADER);
              ByteBuffer handle = NatChains.attribute(found, NFTA_TABLE_HANDLE);
              if (handle.hasRemaining() && NatChains.text(found, NFTA_TABLE_NAME).equals(table)) {
                stamp.append(' ').append(handle.getLong(0));
              }
              return true;
            });
    return stamp.toString();
  }
}
