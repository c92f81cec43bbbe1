package dev.mainstay.e2e.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.bench.result.BenchFiles;
import dev.mainstay.e2e.bench.result.IdleRow;
import dev.mainstay.e2e.bench.result.IdleSection;
import dev.mainstay.e2e.bench.result.IdleTable;
import dev.mainstay.e2e.bench.result.Machine;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "the benchmarks read /proc")
class BenchMainTest {
  @Test
  void renderAlsoWritesTheIdleSection(@TempDir Path checkout) {
    // Given
    var idle = new IdleTable(List.of(row("cp-1", IdleRow.HOLDER), row("cp-2", IdleRow.BACKUP)));
    new BenchFiles(checkout.resolve("e2e/target/bench")).write(idle);

    // When
    new BenchMain(BenchOptions.parse(List.of("--render"), _ -> null), checkout).run();

    // Then
    assertThat(checkout.resolve("docs/benchmarks.md")).content().contains(IdleSection.of(idle));
  }

  private static IdleRow row(String node, String role) {
    var taken = new IdleRow.Taken("2026-11-21", 30, 60, new Machine(2, 24000, "6.18"));
    return new IdleRow("kube-vip-manifest", 1, node, role, "kube-vip", 1, 10, taken);
  }
}
