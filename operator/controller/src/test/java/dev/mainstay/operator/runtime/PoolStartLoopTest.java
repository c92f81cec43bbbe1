package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.DAEMON_SETS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.mainstay.operator.token.TokenSecret;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** A pool that has trouble starting, in the whole operator. */
@Execution(CONCURRENT)
class PoolStartLoopTest {
  private static final String POOLS = "/apis/mainstay.dev/v1alpha1/addresspools";
  private static final String OPERAND = "mainstay-pool-main";

  @Test
  void podsWaitForAValidSpecAndTheirRefusalIsCounted(@TempDir Path folder) throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      var user = new User(loop);
      loop.objects().delete(OperatorLoop.ENDPOINTS, "main");
      user.put(
          POOLS,
          """
          {'apiVersion': 'mainstay.dev/v1alpha1', 'kind': 'AddressPool', 'metadata': {'name': 'main'},
           'spec': {'addresses': ['192.0.2.210-213']}}""");

      // When
      loop.start(Map.of("MAINSTAY_ADDRESS_POOLS", "class"));

      // Then
      loop.awaitCondition(POOLS, "Stalled", "True InvalidRange");
      assertThat(loop.names(DAEMON_SETS)).doesNotContain(OPERAND);

      // When
      try (var _ = loop.refuse(Integer.MAX_VALUE, "PATCH", "daemonsets", 403)) {
        user.patch(POOLS, "main", "{'spec': {'addresses': ['192.0.2.210']}}");

        // Then
        loop.eventually(
            () ->
                assertThat(loop.metrics())
                    .contains(
                        "reconcile_failure_total{controller=\"addresspool\"",
                        "reconcile_seconds_count{controller=\"addresspool\"",
                        "reconcile_seconds_count{controller=\"etcdtopology\""));
      }
      loop.eventually(() -> assertThat(loop.names(DAEMON_SETS)).contains(OPERAND));
    }
  }

  @Test
  void upgradeWithoutTheRightToTheDigestsChangesNoPod(@TempDir Path folder) throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      loop.objects().delete(OperatorLoop.ENDPOINTS, "main");
      new User(loop)
          .put(
              POOLS,
              """
          {'apiVersion': 'mainstay.dev/v1alpha1', 'kind': 'AddressPool', 'metadata': {'name': 'main'},
           'spec': {'addresses': ['192.0.2.220']}}""");
      loop.start(Map.of("MAINSTAY_ADDRESS_POOLS", "class"));
      loop.eventually(() -> assertThat(loop.names(DAEMON_SETS)).contains(OPERAND));
      loop.refuse(Integer.MAX_VALUE, "PATCH", "secrets", 403);
      loop.objects().delete(OperatorLoop.SECRETS, TokenSecret.DIGESTS);

      // When
      loop.restart(
          Map.of("MAINSTAY_ADDRESS_POOLS", "class", "MAINSTAY_DATAPLANE_IMAGE", "mainstay/new:1"));

      // Then
      loop.awaitCondition(POOLS, "Stalled", "True SecretWriteForbidden");
      assertThat(loop.dataPlane().toString()).contains(OPERAND).doesNotContain("mainstay/new");
    }
  }
}
