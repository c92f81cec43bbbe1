package dev.mainstay.e2e.bench.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.mainstay.e2e.bench.result.Machine;
import dev.mainstay.e2e.bench.result.ServiceResult;
import dev.mainstay.e2e.bench.result.ServiceResult.Churn;
import dev.mainstay.e2e.bench.result.ServiceRow;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServicesOptionsTest {
  private static final List<ServiceResult> MEASURED =
      List.of(
          new ServiceResult(ServiceRow.CHURN, new Machine(2, 8000, "6.1"), new Churn(0, 0, 0, 9)));

  @Test
  void laterCallGoesOnWithTheMissingRows() {
    // When
    List<ServiceRow> agenda = ServicesOptions.parse().agenda(MEASURED);

    // Then
    assertThat(agenda).hasSize(ServiceRow.values().length - 1).doesNotContain(ServiceRow.CHURN);
  }

  @Test
  void namedRowsAreMeasuredAnewAndTheManyServicesLast() {
    // When
    var options =
        ServicesOptions.parse("--rows", "other-services,power-metallb,churn", "--runs", "2");

    // Then
    assertThat(options.agenda(MEASURED))
        .containsExactly(ServiceRow.CHURN, ServiceRow.POWER_METALLB, ServiceRow.OTHER_SERVICES);
    assertThat(options.runs()).hasValue(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--rows", "--rows power,nothing", "--runs 0", "--runs many", "--help"})
  void wrongArgumentsAreRefused(String line) {
    // When, Then
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ServicesOptions.parse(line.split(" ", -1)));
  }
}
