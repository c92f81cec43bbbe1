package dev.mainstay.operator.protocol.http;

import java.io.IOException;

/**
 * How much an answer may contain. Another program may have the port, and a full heap ends the
 * process. A limit of bytes is not enough: a parser makes objects of a hundred bytes and more from
 * each item, and an item may have a single byte.
 */
public enum AnswerLimit {
  /** Pages that the agent reads with its 16 MiB. The largest is /peer: 50 KiB and 3 000 items. */
  SMALL(128 << 10, 8_000),
  /** An agent's page /clients. A full one for IPv6 has 420 KiB, in a few lines. */
  CLIENTS(512 << 10, 8_000),
  /** Pages that the operator reads. A node may report an address for each Service. */
  LARGE(1 << 20, 50_000);

  private final int bytes;
  private final int items;

  AnswerLimit(int bytes, int items) {
    this.bytes = bytes;
    this.items = items;
  }

  /** Of the body. */
  public int bytes() {
    return bytes;
  }

  /** Lines, words and elements of lists together. */
  public int items() {
    return items;
  }

  void checkItems(byte[] body, int from, int to) throws IOException {
    int found = 0;
    for (int at = from; at < to; at++) {
      if (body[at] == '\n' || body[at] == '\r' || body[at] == ' ' || body[at] == ',') {
        found++;
      }
    }
    if (found > items) {
      throw new IOException("the answer has more than " + items + " lines, words and elements");
    }
  }
}
