package dev.mainstay.operator.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.MemberStatus.Health;
import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.api.v1alpha1.PlannedAction.Gate;
import dev.mainstay.operator.etcd.drain.DrainReason;
import dev.mainstay.operator.etcd.report.Conditions;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The pages about etcd must explain every value that the status can have. */
class EtcdDocsTest {
  @Test
  void docsExplainEveryValueOfTheStatus() throws IOException {
    // Given
    String pages =
        Files.readString(Path.of("../../docs/etcd.md"))
            + Files.readString(Path.of("../../docs/etcd-conditions.md"))
            + Files.readString(Path.of("../../docs/etcd-repairs.md"));
    Stream<Enum<?>> words =
        Stream.<Enum<?>[]>of(State.values(), Health.values(), ActionType.values(), Gate.values())
            .flatMap(Arrays::stream);

    // When
    List<String> missing =
        Stream.concat(
                words.map(Enum::name),
                Stream.<Reason[]>of(EtcdReason.values(), DrainReason.values())
                    .flatMap(Arrays::stream)
                    .map(Reason::text))
            .filter(word -> !pages.contains("| `" + word + "`"))
            .toList();

    // Then
    assertThat(missing)
        .as("first column of a table in docs/etcd.md, etcd-conditions.md or etcd-repairs.md")
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void reasonOfEventIsNameOfState(State state) {
    assertThat(Conditions.reason(state).text()).isEqualTo(state.name());
  }
}
