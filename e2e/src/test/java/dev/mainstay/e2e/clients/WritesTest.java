package dev.mainstay.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.clients.Writes.Write;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class WritesTest {
  private static final Writes WRITES =
      new Writes(
          List.of(
              write("hangs", 0, 10, ""),
              write("hangs", 1000, 4000, "timeout"),
              write("hangs", 5000, 5500, "reset"),
              write("hangs", 6000, 6010, ""),
              write("works", 2000, 2010, "")));

  @Test
  void writeCountsWhenItWasSent() {
    assertThat(WRITES.between(at(0), at(2000)).failures()).isEqualTo("1 of 2");
    assertThat(WRITES.between(at(2000), Instant.MAX).failures()).isEqualTo("1 of 3");
    assertThat(WRITES.failingFor()).hasMillis(4000);
  }

  @Test
  void onlyItsOwnConnectionEndsAHang() {
    assertThat(WRITES.longestHang()).hasMillis(5010);
  }

  @Test
  void hangWithoutASuccessEndsWithTheLastWrite() {
    assertThat(WRITES.between(at(0), at(6000)).longestHang()).hasMillis(4500);
  }

  @Test
  void oneLostWriteIsNoHang() {
    var writes = new Writes(List.of(write("a", 0, 3000, "timeout"), write("a", 200, 210, "")));

    assertThat(writes.longestHang()).hasMillis(210);
  }

  private static Write write(String connection, long sent, long ended, String failure) {
    return new Write(connection, at(sent), at(ended), failure);
  }

  private static Instant at(long millis) {
    return Instant.ofEpochMilli(millis);
  }
}
