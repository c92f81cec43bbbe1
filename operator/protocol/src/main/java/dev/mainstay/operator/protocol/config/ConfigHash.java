package dev.mainstay.operator.protocol.config;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Short name of a text: the first ten hexadecimal digits of its SHA-256, as the agent computes it.
 */
public final class ConfigHash {
  private ConfigHash() {}

  /** The same text always gives the same ten digits. */
  public static String of(String text) {
    return sha256(text.getBytes(StandardCharsets.UTF_8)).substring(0, 10);
  }

  /** All digits, in lower case. The agents know the accepted tokens only in this form. */
  public static String sha256(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
