package dev.mainstay.operator.protocol.config;

import com.google.errorprone.annotations.CompileTimeConstant;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A part of a rendered configuration. No factory accepts free text, so nothing that a user writes
 * into a field can add a line to a configuration.
 *
 * <p>The factories throw IllegalArgumentException for other values. That would be a bug, because
 * the schema and the gates refuse such values earlier.
 */
public final class ConfigWord {
  // Node names are DNS subdomains; resource names are a subset.
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,252}");
  // IFNAMSIZ is 16 with the closing zero.
  private static final Pattern INTERFACE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,14}");
  private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:-]{0,14}");
  private static final Pattern PATH =
      Pattern.compile("/(readyz|livez|healthz)(/[a-z0-9][a-z0-9-]*)*");

  private final String text;

  private ConfigWord(String text) { // private, so only the factories below can create tokens
    this.text = text;
  }

  /** A fixed word. Error Prone rejects the build if the argument is not a constant. */
  public static ConfigWord word(@CompileTimeConstant String keyword) {
    return new ConfigWord(keyword);
  }

  public static ConfigWord name(String text) {
    return new ConfigWord(matching(NAME, text, "name"));
  }

  public static ConfigWord networkInterface(String text) {
    return new ConfigWord(matching(INTERFACE, text, "network interface"));
  }

  public static ConfigWord whole(long number) {
    if (number < 0) {
      throw new IllegalArgumentException("negative number: " + number);
    }
    return new ConfigWord(Long.toString(number));
  }

  public static ConfigWord port(int port) {
    if (port < 1 || port > 65535) {
      throw new IllegalArgumentException("not a port: " + port);
    }
    return new ConfigWord(Integer.toString(port));
  }

  public static ConfigWord millis(int millis) {
    return new ConfigWord(whole(millis).text + "ms");
  }

  public static ConfigWord seconds(int seconds) {
    return new ConfigWord(whole(seconds).text + "s");
  }

  /** A health endpoint of the API server or one of its parts, without query and escapes. */
  public static ConfigWord path(String text) {
    return new ConfigWord(matching(PATH, text, "path"));
  }

  /** Whether VRRPv3 can have this time between its advertisements. */
  public static boolean isInterval(int millis) {
    return millis >= 10 && millis <= 40_950 && millis % 10 == 0;
  }

  /** Seconds with two decimals, the resolution of VRRPv3. */
  public static ConfigWord centis(int millis) {
    if (!isInterval(millis)) {
      throw new IllegalArgumentException("not a VRRPv3 interval: " + millis + " ms");
    }
    return new ConfigWord("%d.%02d".formatted(millis / 1000, millis % 1000 / 10));
  }

  /** Seconds with one decimal, rounded up. */
  public static ConfigWord tenths(int millis) {
    int tenths = Math.ceilDiv(millis, 100);
    return new ConfigWord(tenths / 10 + "." + tenths % 10);
  }

  public static ConfigWord address(IpAddress ip) {
    return new ConfigWord(ip.toString());
  }

  /** One address with its full prefix length. */
  public static ConfigWord host(IpAddress ip) {
    return new ConfigWord(ip.hostPrefix().toString());
  }

  /** Address and port for HAProxy. The port follows the last colon, also after an IPv6 address. */
  public static ConfigWord addressAndPort(IpAddress ip, int port) {
    return new ConfigWord(ip + ":" + port(port).text);
  }

  /** The label of an address for keepalived; nothing for an empty text. */
  public static ConfigWord label(String text) {
    return new ConfigWord(text.isEmpty() ? "" : "label " + matching(LABEL, text, "label"));
  }

  /** Tokens without a space between them. */
  public static ConfigWord joined(ConfigWord... parts) {
    return new ConfigWord(Arrays.stream(parts).map(ConfigWord::text).collect(Collectors.joining()));
  }

  public String text() {
    return text;
  }

  private static String matching(Pattern pattern, String text, String what) {
    if (!pattern.matcher(text).matches()) {
      throw new IllegalArgumentException("not a %s: '%s'".formatted(what, text));
    }
    return text;
  }
}
