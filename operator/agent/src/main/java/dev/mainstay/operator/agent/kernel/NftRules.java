package dev.mainstay.operator.agent.kernel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

/** Asks the kernel for the rules of one table of nftables, without starting a process. */
public final class NftRules {
  private static final int NETLINK_NETFILTER = 12;
  private static final short NFT_MSG_GETRULE = (10 << 8) | 7;
  private static final short NFTA_RULE_TABLE = 1;

  /** Size of struct nfgenmsg, and of the header of an attribute. */
  private static final int HEADER = 4;

  private NftRules() {}

  /** 0 if there is no such table. */
  public static int count(String table) throws IOException {
    byte[] name = (table + "\0").getBytes(StandardCharsets.US_ASCII);
    ByteBuffer body = Netlink.struct(2 * HEADER + Netlink.aligned(name.length)).position(HEADER);
    body.putShort((short) (HEADER + name.length)).putShort(NFTA_RULE_TABLE).put(name);
    var rules = new AtomicInteger();
    var dump = new Netlink.Dump("nftables", NETLINK_NETFILTER, NFT_MSG_GETRULE, body);
    var _ = Netlink.read(dump, _ -> rules.incrementAndGet() > 0);
    return rules.get();
  }
}
