package dev.mainstay.operator.agent.kernel;

import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

/** Asks the kernel for the rules of one table of nftables, without starting a process. */
public final class NftRules {
  private static final int NETLINK_NETFILTER = 12;
  private static final short NFT_MSG_GETRULE = (10 << 8) | 7;
  private static final short NFT_MSG_GETTABLE = (10 << 8) | 1;
  private static final short NFTA_RULE_TABLE = 1;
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
    byte[] name = (table + "\0").getBytes(StandardCharsets.US_ASCII);
    ByteBuffer body = Netlink.struct(2 * HEADER + Netlink.aligned(name.length)).position(HEADER);
    body.put(0, family)
        .putShort((short) (HEADER + name.length))
        .putShort(NFTA_RULE_TABLE)
        .put(name);
    var rules = new AtomicInteger();
    var dump = new Netlink.Dump("nftables", NETLINK_NETFILTER, NFT_MSG_GETRULE, body);
    var _ = Netlink.read(dump, _ -> rules.incrementAndGet() > 0);
    return rules.get();
  }

  /** The number of rules and the table's handle. The kernel gives no handle out twice. */
  public static String stamp(Family family, String table) throws IOException {
    byte protocol = family == Family.IPV4 ? NFPROTO_IPV4 : NFPROTO_IPV6;
    var stamp = new StringBuilder().append(count(protocol, table));
    var dump =
        new Netlink.Dump(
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
