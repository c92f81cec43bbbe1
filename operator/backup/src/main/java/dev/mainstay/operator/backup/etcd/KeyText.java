package dev.mainstay.operator.backup.etcd;

import java.util.HexFormat;

/** Keys are arbitrary bytes. A string holds one byte of the key in each character. */
public final class KeyText {
  private static final int MAX_SHOWN = 120;

  private KeyText() {}

  /** The key as a string literal of Go, which is how {@code etcdctl txn} reads it. */
  public static String quoted(String key) {
    return '"' + escaped(key) + '"';
  }

  /** The key for a message: printable and short. */
  public static String shown(String key) {
    var text = escaped(key);
    return text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "...";
  }

  private static String escaped(String key) {
    var text = new StringBuilder();
    for (int i = 0; i < key.length(); i++) {
      char c = key.charAt(i);
      if (c > ' ' && c <= '~' && c != '"' && c != '\'' && c != '\\') {
        text.append(c);
      } else {
        text.append("\\x").append(HexFormat.of().toHexDigits((byte) c));
      }
    }
    return text.toString();
  }
}
