package dev.mainstay.operator.endpoint.observe;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.testing.Seeds;
import java.io.IOException;

/** The pages that the operator reads from agents and from other replicas. */
public final class ReportsFuzzer {

  private ReportsFuzzer() {}

  public static void fuzzerInitialize() throws IOException {
    Seeds.add(
        JsonPages.STATUS,
        JsonPages.OBSERVATIONS,
        JsonPages.CURES,
        JsonPages.COMPONENTS,
        """
        mainstay-pool-report 1
        node name=n1 config=0123456789 ipvs=false problem=100+%25
        interface name=eth0 addresses=192.0.2.11/24,2001:db8::11/64 unstable=2001:db8::11
        address ip=192.0.2.200 state=FOREIGN detail=02:00:00:00:00:99
        end
        """);
  }

  public static void fuzzerTestOneInput(byte[] input) throws ReflectiveOperationException {
    String page = new String(input, UTF_8);
    JsonPages.assertComplete(page, JsonPages.read(page));
    try {
      var _ = PoolReport.read(page);
    } catch (IllegalArgumentException e) {
      // The operator takes this for no answer.
    }
  }
}
