package dev.mainstay.operator.etcd.client;

import java.util.HexFormat;
import java.util.List;

/** One entry of etcd's member list. {@code id} is unsigned. */
public record Member(
    long id, String name, boolean learner, List<String> peerUrls, List<String> clientUrls) {
  public Member {
    peerUrls = peerUrls.stream().sorted().toList();
    clientUrls = clientUrls.stream().sorted().toList();
  }

  /**
   * Whether the member has ever started. etcd gets the name and the client URLs from the member
   * itself, so they are empty before. A voter that never started still counts in the quorum.
   */
  public boolean started() {
    return !name.isEmpty() || !clientUrls.isEmpty();
  }

  /** The id in hexadecimal like in etcdctl, but always with 16 digits. */
  public static String hex(long id) {
    return HexFormat.of().toHexDigits(id);
  }
}
