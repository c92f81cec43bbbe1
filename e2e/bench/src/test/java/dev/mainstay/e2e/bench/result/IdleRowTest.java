package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.e2e.bench.result.IdleRow.Taken;
import dev.mainstay.e2e.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdleRowTest {
  private static final Taken TAKEN = new Taken("2026-11-21", 300, 300, Samples.HERE.machine());

  /** {@code cpuMillis}: CPU time of each container since its start. */
  private static List<Usage> usage(int second, long cpuMillis, String... names) {
    Instant at = Instant.parse("2026-11-21T12:00:00Z").plusSeconds(second);
    return Stream.of(names)
        .map(name -> new Usage(name, "11:00", at, cpuMillis * 1_000_000, 20L << 20))
        .toList();
  }

  private static List<IdleRow> rows(List<Usage> before, List<Usage> after) {
    return IdleRow.of("kube-vip", 1, "cp-1", IdleRow.HOLDER, before, after, TAKEN);
  }

  @Test
  void hasRowForProviderAndForWhatItIsComparedWith() {
    // Given
    String[] names = {"kube-vip", "kube-apiserver", "etcd", "kube-scheduler", "kubelet"};

    // When
    List<IdleRow> rows = rows(usage(0, 500, names), usage(300, 1317, names));

    // Then
    assertThat(rows)
        .extracting(IdleRow::container)
        .containsExactly("kube-vip", "kube-apiserver", "etcd", "kubelet");
    assertThat(rows.getFirst())
        .isEqualTo(new IdleRow("kube-vip", 1, "cp-1", IdleRow.HOLDER, "kube-vip", 0.27, 20, TAKEN));
  }

  @Test
  void failsIfContainerStartedOrEnded() {
    // Given
    List<Usage> before = usage(0, 1, "old", "kube-apiserver", "etcd", "kubelet");
    List<Usage> after = usage(300, 2, "new", "kube-apiserver", "etcd", "kubelet");

    // When, Then
    assertThatThrownBy(() -> rows(before, after))
        .isInstanceOf(LabException.class)
        .hasMessageContaining("started [new], ended [old]");
  }

  @Test
  void failsWithoutApiServer() {
    // Given
    String[] names = {"kube-vip", "etcd", "kubelet"};

    // When, Then
    assertThatThrownBy(() -> rows(usage(0, 1, names), usage(300, 2, names)))
        .isInstanceOf(LabException.class)
        .hasMessageContaining("must have values of [kube-apiserver, etcd, kubelet]");
  }

  @Test
  void fileWithoutNumbersOfRunsIsRejected(@TempDir Path folder) throws IOException {
    // Given
    var files = new BenchFiles(folder);
    files.write(IdleSectionTest.TABLE);
    assertThat(files.idle()).isEqualTo(IdleSectionTest.TABLE);
    Path file = folder.resolve("idle.json");
    Files.writeString(file, Files.readString(file).replaceAll("\"run\" : \\d+,", ""));

    // When, Then
    assertThatThrownBy(files::idle).hasMessageEndingWith("is not of this version. Move it away.");
  }
}
