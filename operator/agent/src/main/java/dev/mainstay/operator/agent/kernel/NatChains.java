package dev.mainstay.operator.agent.kernel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Asks the kernel for the nat chains of nftables. kube-proxy has a chain for each endpoint, and
 * {@code nft list chains} keeps all in memory: 80 000 would not fit into the agent's container.
 */
public final class NatChains {
  private static final int NETLINK_NETFILTER = 12;
  private static final short NFT_MSG_GETCHAIN = (10 << 8) | 4;

  /** Size of struct nfgenmsg, and of the header of an attribute. */
  private static final int HEADER = 4;

  /** The upper bits of an attribute's type are flags. */
  private static final int TYPE_MASK = 0x3fff;

  private static final int NFTA_CHAIN_TABLE = 1;
  private static final int NFTA_CHAIN_NAME = 3;
  private static final int NFTA_CHAIN_HOOK = 4;
  private static final int NFTA_CHAIN_TYPE = 7;
  private static final int NFTA_HOOK_HOOKNUM = 1;
  private static final int NFTA_HOOK_PRIORITY = 2;

  private static final Map<Integer, String> FAMILIES = Map.of(1, "inet", 2, "ip", 10, "ip6");
  private static final Map<Integer, String> HOOKS =
      Map.of(0, "prerouting", 1, "input", 3, "output", 4, "postrouting");

  private static final ByteBuffer MISSING = ByteBuffer.allocate(0);

  private NatChains() {}

  public static List<NatChain> read() throws IOException {
    List<NatChain> found = new ArrayList<>();
    var dump =
        new Netlink.Request(
            "nftables", NETLINK_NETFILTER, NFT_MSG_GETCHAIN, Netlink.struct(HEADER));
    var _ =
        Netlink.read(
            dump,
            message -> {
              ByteBuffer chain = Netlink.slice(message, HEADER, message.limit() - HEADER);
              if (text(chain, NFTA_CHAIN_TYPE).equals("nat")) {
                ByteBuffer hook = attribute(chain, NFTA_CHAIN_HOOK);
                found.add(
                    new NatChain(
                        FAMILIES.getOrDefault((int) message.get(0), ""),
                        text(chain, NFTA_CHAIN_TABLE),
                        text(chain, NFTA_CHAIN_NAME),
                        HOOKS.getOrDefault(number(hook, NFTA_HOOK_HOOKNUM), ""),
                        number(hook, NFTA_HOOK_PRIORITY)));
              }
              return true;
            });
    return found;
  }

  static ByteBuffer attribute(ByteBuffer attributes, int type) {
    int at = 0;
    while (at + HEADER <= attributes.limit()) {
      int length = Math.max(HEADER, attributes.getChar(at));
      if ((attributes.getChar(at + 2) & TYPE_MASK) == type) {
        return Netlink.slice(attributes, at + HEADER, length - HEADER);
      }
      at += Netlink.aligned(length);
    }
    return MISSING;
  }

  /** Without the closing zero. */
  static String text(ByteBuffer attributes, int type) {
    ByteBuffer value = attribute(attributes, type);
    return value.hasRemaining()
        ? StandardCharsets.UTF_8.decode(value.limit(value.limit() - 1)).toString()
        : "";
  }

  private static int number(ByteBuffer attributes, int type) {
    return attribute(attributes, type).order(ByteOrder.BIG_ENDIAN).getInt(0);
  }
}
