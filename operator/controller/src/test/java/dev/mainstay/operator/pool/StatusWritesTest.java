package dev.mainstay.operator.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.pool.report.ServiceUpdate;
import dev.mainstay.operator.protocol.net.IpAddress;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusWritesTest {
  /** The Services are listed oldest first. Each write takes half of the budget. */
  @ParameterizedTest
  @CsvSource({
    "reason-1 reason-2,                         reason-2 reason-1,          true",
    "reason-1 reason-2 reason-3,                reason-3 reason-2,          false",
    "address-1 reason-1 reason-2,               address-1 reason-2,         false",
    "address-1 address-2 address-3,             address-3 address-2,        false",
    "reason-1 current-1 current-2,              reason-1,                   true",
    "reason-1 fails-1 fails-2,                  fails-2 fails-1 reason-1,   false"
  })
  void roundWritesTheMostUrgentWithinItsBudget(String services, String expected, boolean done) {
    var writes = new StatusWrites();
    for (String name : services.split(" ", -1)) {
      writes.add(
          new ServiceBuilder().withNewMetadata().withName(name).endMetadata().build(),
          new ServiceUpdate(
              Optional.of(List.of(IpAddress.of("192.0.2.1")))
                  .filter(_ -> name.startsWith("address")),
              name.startsWith("current") ? List.of() : List.of(new Condition()),
              List.of()));
    }
    List<String> tried = new ArrayList<>();

    boolean all =
        writes.send(
            (service, _) -> {
              tried.add(service.getMetadata().getName());
              return !tried.getLast().startsWith("fails");
            },
            () -> tried.size() * StatusWrites.BUDGET.toNanos() / 2);

    assertThat(String.join(" ", tried)).isEqualTo(expected);
    assertThat(all).isEqualTo(done);
  }
}
