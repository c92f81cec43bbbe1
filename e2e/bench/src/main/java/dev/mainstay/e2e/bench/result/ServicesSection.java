package dev.mainstay.e2e.bench.result;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Makes the table of Services. Pure. */
public final class ServicesSection {

  private ServicesSection() {}

  public static Table table(List<ServiceResult> results) {
    String machines =
        results.stream()
            .map(r -> r.machine().text())
            .distinct()
            .collect(Collectors.joining(" and on "));
    Table table = Table.of("services", "what | provider | result");
    for (ServiceResult result :
        results.stream().sorted(Comparator.comparing(ServiceResult::row)).toList()) {
      ServiceRow row = result.row();
      table = table.withRow(row.what(), row.provider().label(), result.figures().text());
    }
    return table.measuredWith("bench-services", machines);
  }
}
