package dev.mainstay.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.MemberStatus.Health;
import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.api.v1alpha1.PlannedAction.Gate;
import dev.mainstay.operator.etcd.drain.DrainReason;
import dev.mainstay.operator.etcd.report.Conditions;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.PoolReason;
import dev.mainstay.operator.status.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** docs/reasons.md has each reason of a resource once, and no other. */
class ReasonsDocTest {
  private static final Path REASONS = Path.of("../../docs/reasons.md");
  private static final String ALL_KINDS = "All resources";

  /** The first cell of a table's row, or the sentence that lists the good reasons. */
  private static final Pattern ENTRY =
      Pattern.compile("(?m)^\\| `[^|]+|^No action is needed for [^.]+");

  private static final Pattern NAME = Pattern.compile("`([^`]+)`");

  @Test
  void endpoint() throws IOException {
    assertListed("ControlPlaneEndpoint", texts(EndpointReason.values()));
  }

  @Test
  void etcd() throws IOException {
    assertListed("EtcdTopology", texts(EtcdReason.values(), DrainReason.values()));
  }

  @Test
  void pool() throws IOException {
    assertListed("AddressPool", texts(PoolReason.values()));
  }

  @Test
  void reasonsOfAllKindsExist() throws IOException {
    // Given
    List<String> known =
        Stream.concat(texts(EndpointReason.values()), Stream.of("UnknownAnnotation")).toList();

    // When
    List<String> listed = listed(ALL_KINDS);

    // Then
    assertThat(listed)
        .doesNotHaveDuplicates()
        .isSubsetOf(known)
        .contains("NoOperatorLeads", "SpecUnreadable", "UnknownAnnotation");
  }

  @Test
  void everyRowHasMeaningAndRemedy() throws IOException {
    assertThat(Files.readAllLines(REASONS))
        .filteredOn(line -> line.startsWith("| `"))
        .isNotEmpty()
        .allMatch(row -> row.matches("(\\| [^|\\s][^|]* ){3}\\|"), "has three filled cells");
  }

  @Test
  void etcdPageExplainsTheOtherValuesOfTheStatus() throws IOException {
    // Given
    String page = Files.readString(REASONS.resolveSibling("etcd.md"));

    // When
    List<String> missing =
        Stream.<Enum<?>[]>of(State.values(), Health.values(), ActionType.values(), Gate.values())
            .flatMap(Arrays::stream)
            .map(Enum::name)
            .filter(word -> !page.contains("| `" + word + "`"))
            .toList();

    // Then
    assertThat(missing).as("values that no table of docs/etcd.md has").isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void reasonOfEventIsNameOfState(State state) {
    assertThat(Conditions.reason(state).text()).isEqualTo(state.name());
  }

  private static void assertListed(String kind, Stream<String> reasons) throws IOException {
    List<String> shared = listed(ALL_KINDS);
    assertThat(listed(kind))
        .containsExactlyInAnyOrderElementsOf(
            reasons.filter(reason -> !shared.contains(reason)).toList());
  }

  private static Stream<String> texts(Reason[]... enums) {
    return Stream.of(enums).flatMap(Arrays::stream).map(Reason::text);
  }

  private static List<String> listed(String heading) throws IOException {
    List<String> section =
        Files.readAllLines(REASONS).stream()
            .dropWhile(line -> !line.equals("## " + heading))
            .skip(1)
            .takeWhile(line -> !line.startsWith("## "))
            .toList();
    return ENTRY
        .matcher(String.join("\n", section))
        .results()
        .flatMap(entry -> NAME.matcher(entry.group()).results())
        .map(name -> name.group(1))
        .toList();
  }
}
