package dev.mainstay.operator.etcd.client;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads private keys in all formats that are usual for etcd: PKCS#1 from kubeadm, SEC1 from k3s and
 * RKE2, and PKCS#8 from cert-manager. The JDK and gRPC read only PKCS#8. The older formats are
 * wrapped into it (RFC 5208), which needs no library: Fabric8's reader allocates whatever length a
 * damaged key claims, and Bouncy Castle adds 18 MiB to the operator.
 */
final class PemKeys {
  private static final Pattern BLOCK =
      Pattern.compile(
          "-----BEGIN ((?:RSA |EC )?PRIVATE KEY)-----([A-Za-z0-9+/=\\s]+)-----END \\1-----");
  private static final byte[] RSA_ALGORITHM = {
    0x30, 0x0d, 0x06, 0x09, 0x2a, (byte) 0x86, 0x48, (byte) 0x86, (byte) 0xf7, 0x0d, 1, 1, 1, 5, 0
  };
  private static final byte[] EC_OID = {
    0x06, 0x07, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 0x02, 0x01
  };
  private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};
  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final int CURVE = 0xa0;

  /** An RSA key of 16 384 bits has 13 KiB. */
  private static final int LONGEST_BLOCK = 32 << 10;

  static final String OVERSIZED = "a PEM block is larger than 32 KiB";

  private PemKeys() {}

  /** The JDK's time for nested elements without a length grows with the square of their number. */
  static boolean hasOversizedBlock(String pem) {
    return Pattern.compile("-----END")
        .splitAsStream(pem)
        .anyMatch(block -> block.length() > LONGEST_BLOCK);
  }

  /**
   * Returns the first private key in the text. Throws if it is encrypted, damaged or of an unknown
   * kind.
   */
  static PrivateKey parse(String pem) throws GeneralSecurityException {
    if (hasOversizedBlock(pem)) {
      throw new InvalidKeySpecException(OVERSIZED);
    }
    Matcher block = BLOCK.matcher(pem);
    if (!block.find()) {
      throw new InvalidKeySpecException("no unencrypted PRIVATE KEY block");
    }
    try {
      byte[] der = Base64.getMimeDecoder().decode(block.group(2));
      return switch (block.group(1)) {
        case "RSA PRIVATE KEY" -> key("RSA", wrap(RSA_ALGORITHM, der));
        case "EC PRIVATE KEY" ->
            key("EC", wrap(tagged(SEQUENCE, concat(EC_OID, curveOf(der))), der));
        default -> anyKey(der);
      };
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new InvalidKeySpecException("damaged PRIVATE KEY block", e);
    }
  }

  /**
   * Tries the few algorithms that TLS uses, which is simpler than to parse the name of the
   * algorithm.
   */
  private static PrivateKey anyKey(byte[] pkcs8) throws GeneralSecurityException {
    InvalidKeySpecException last = new InvalidKeySpecException("no algorithm tried");
    for (String algorithm : List.of("RSA", "EC", "Ed25519")) {
      try {
        return key(algorithm, pkcs8);
      } catch (InvalidKeySpecException e) {
        last = e;
      }
    }
    throw last;
  }

  private static PrivateKey key(String algorithm, byte[] pkcs8) throws GeneralSecurityException {
    return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
  }

  private static byte[] wrap(byte[] algorithm, byte[] key) {
    return tagged(SEQUENCE, concat(VERSION_0, algorithm, tagged(OCTET_STRING, key)));
  }

  /** The curve of an ECPrivateKey (RFC 5915). It is an object identifier in element [0]. */
  private static byte[] curveOf(byte[] sec1) throws InvalidKeySpecException {
    int at = contentStart(sec1, 0);
    while (at < sec1.length) {
      int start = contentStart(sec1, at);
      int end = start + length(sec1, at);
      if ((sec1[at] & 0xff) == CURVE) {
        return Arrays.copyOfRange(sec1, start, end);
      }
      at = end;
    }
    throw new InvalidKeySpecException("EC PRIVATE KEY without a named curve");
  }

  private static int contentStart(byte[] der, int at) {
    int first = der[at + 1] & 0xff;
    return at + 2 + (first < 0x80 ? 0 : first & 0x7f);
  }

  private static int length(byte[] der, int at) {
    int first = der[at + 1] & 0xff;
    if (first < 0x80) {
      return first;
    }
    int length = 0;
    for (int i = at + 2; i < contentStart(der, at); i++) {
      length = (length << 8) | (der[i] & 0xff);
    }
    if (length < 0 || length > der.length) {
      throw new IllegalArgumentException("length out of range");
    }
    return length;
  }

  private static byte[] tagged(int tag, byte[] content) {
    int n = content.length;
    byte[] head =
        n < 0x80
            ? new byte[] {(byte) tag, (byte) n}
            : n < 0x100
                ? new byte[] {(byte) tag, (byte) 0x81, (byte) n}
                : new byte[] {(byte) tag, (byte) 0x82, (byte) (n >> 8), (byte) n};
    return concat(head, content);
  }

  private static byte[] concat(byte[]... parts) {
    var all = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    return all.toByteArray();
  }
}
