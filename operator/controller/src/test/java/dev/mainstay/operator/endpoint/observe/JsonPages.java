package dev.mainstay.operator.endpoint.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.mainstay.operator.etcd.repair.io.NoSpaceRecoveryNotes;
import dev.mainstay.operator.protocol.report.NodeReportReader;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A sample of each page in JSON that the operator reads, and what must hold for any such page. */
final class JsonPages {
  static final String STATUS =
      """
      {"node":"cp-1","slot":0,"agent":{"version":"dev","time":"2026-01-01T00:00:00Z"},
      "vrrp":[{"address":"192.0.2.100","interface":"eth0","state":"MASTER","present":true}],
      "config":{"generation":7,"hash":"01"},"kubelet":{"server":"s"},"listening":[6443],
      "loadBalancers":{"a":{"backendsUp":2,"down":["cp-3"],"checkCodes":{"cp-3":401}}},
      "interfaces":[{"name":"eth0","addresses":["192.0.2.11/24"],"unstable":["2001:db8::1"]}],
      "woken":{"192.0.2.100":1},"alsoAnswering":{"192.0.2.100":["02:00:00:00:00:99"]},
      "excluded":["cp-2"],"drained":["cp-3"]}
      """;
  static final String OBSERVATIONS =
      """
      {"observer":"cp-2","endpoints":{"main":[{"address":"192.0.2.100","from":"cp-1","to":"cp-3",
      "at":"2026-01-01T00:00:00Z","outageMillis":400,"failedAttempts":4,"observer":"cp-2"}]},
      "holders":{"main":{"answers":{"192.0.2.100":"cp-3"},"claims":{"192.0.2.100":["cp-3"]},
      "kernels":{"192.0.2.100":["cp-3"]},"heard":["cp-3"],
      "clientPorts":{"192.0.2.100":{"port":6443,"result":"OPEN","local":false}}}}}
      """;
  static final String CURES =
      """
      {"stopped":false,"cures":{"main":{"began":"2026-01-01T00:00:00Z","phase":"RUNNING",
      "message":"m","calls":[{"kind":"COMPACT","member":0}],"compacted":"2026-01-01T00:00:01Z",
      "error":""}}}
      """;

  static final String COMPONENTS =
      """
      {"node":"cp-2","states":{"SCHEDULER":"UP","CONTROLLER_MANAGER":"DOWN"}}
      """;

  private static final ObjectMapper JSON =
      new ObjectMapper()
          .registerModule(new JavaTimeModule())
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  private static final Fetcher FETCHER = new Fetcher(JSON, () -> "", () -> 0, Fetcher.TIMEOUT);

  private JsonPages() {}

  /** The results of all readers that accept the page. */
  static List<Object> read(String page) {
    return Stream.of(
            new NodeReportReader(JSON).read(page),
            FETCHER.parsed(page, PeerTransitions.Observations.class),
            FETCHER.parsed(page, NoSpaceRecoveryNotes.Page.class),
            FETCHER.parsed(page, ComponentWatch.Page.class))
        .<Object>flatMap(Optional::stream)
        .toList();
  }

  /** Nothing is null unless it is marked so, and each time fits into a status. */
  static void assertComplete(String path, Object value) throws ReflectiveOperationException {
    switch (value) {
      case null -> throw new AssertionError(path + " is null");
      case Instant time -> assertThat(time.toString()).as("%s", path).matches("\\d{4}-.*");
      case Map<?, ?> map -> assertComplete(path, map.values());
      case Collection<?> elements -> {
        for (Object element : elements) {
          assertComplete(path + "[]", element);
        }
      }
      case Record whole -> {
        for (RecordComponent part : whole.getClass().getRecordComponents()) {
          Object content = part.getAccessor().invoke(whole);
          if (content != null || !part.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
            assertComplete(path + "." + part.getName(), content);
          }
        }
      }
      default -> {}
    }
  }
}
