package dev.mainstay.operator.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** The valid inputs with which a target of {@code make fuzz} begins. */
public final class Seeds {
  private Seeds() {}

  public static void add(byte[] seed) throws IOException {
    Files.write(
        Path.of(System.getProperty("fuzz.corpus"), UUID.nameUUIDFromBytes(seed).toString()), seed);
  }

  public static void add(String... seeds) throws IOException {
    for (String seed : seeds) {
      add(seed.getBytes(UTF_8));
    }
  }
}
