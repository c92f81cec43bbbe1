package dev.mainstay.operator.token;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.token.StatusToken.Phase;
import dev.mainstay.operator.training.StandInApi;
import dev.mainstay.operator.vrrp.dataplane.NodeAgent;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The stand-in has no node authorizer. ServiceFaultsE2E asks as a real kubelet. */
class TokenSecretTest {
  private static final String NAMESPACE = "mainstay-system";
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant LATER = START.plus(StatusToken.LIFETIME);
  private static final StatusToken KNOWN =
      new StatusToken("a".repeat(64), null, Phase.STEADY, START);

  private StandInApi api;
  private KubernetesClient client;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    api = new StandInApi(folder);
    client = api.client();
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    api.close();
  }

  @Test
  void secretOfThePodsHasOnlyDigests() {
    // When
    keep(START);

    // Then
    assertThat(mounted().get().getData()).containsOnlyKeys("accepted");
    assertThat(accepted(mounted())).isEqualTo(token().digests());
  }

  /** A GitOps tool would undo a change. */
  @Test
  void existingSecretIsNotWritten() {
    // Given
    Secret stored = client.resource(TokenSecret.of(NAMESPACE, KNOWN)).create();

    // When
    keep(START);

    // Then
    assertThat(original().get()).isEqualTo(stored);
    assertThat(accepted(mounted())).isEqualTo(KNOWN.digests());
  }

  @ParameterizedTest
  @EnumSource
  void podsFollowEachPhase(Phase phase) {
    // Given
    store(
        new StatusToken(
            KNOWN.token(), phase == Phase.STEADY ? null : "b".repeat(64), phase, START));

    // When
    keep(LATER);

    // Then
    assertThat(token().phase()).isNotEqualTo(phase);
    assertThat(accepted(mounted()))
        .hasSize(phase == Phase.RETIRING ? 1 : 2)
        .contains(token().digests().getFirst());
  }

  /** That may be a user, or an older operator after a rollback. */
  @Test
  void digestsFollowATokenThatSomebodyElseHasChanged() {
    // Given
    keep(START);
    original().delete();
    store(KNOWN);

    // When
    keep(START);

    // Then
    assertThat(accepted(mounted())).isEqualTo(KNOWN.digests());
  }

  @Test
  void nothingIsWrittenWithoutAChange() {
    // Given
    keep(START);
    try (var writes = api.forbid("PATCH", "secrets")) {
      // When
      keep(START);

      // Then
      assertThat(writes.refused()).isZero();
    }
  }

  @ParameterizedTest(name = "status {0} holds the pods back: {1}")
  @CsvSource({"403, true", "400, true", "422, true", "409, false", "404, false"})
  void refusalLastsUntilTheDigestsAreWritten(int status, boolean holdsBack) {
    // Given
    store(KNOWN);
    var secret = new TokenSecret(client, NAMESPACE, Clock.fixed(LATER, ZoneOffset.UTC));

    // When
    try (var _ = api.refuse("PATCH", "secrets", status)) {
      secret.keep();
    }

    // Then
    assertThat(secret.refusal().isPresent()).isEqualTo(holdsBack);
    assertThat(secret.pause()).hasSeconds(10);

    // When
    secret.keep();

    // Then
    assertThat(secret.refusal()).isEmpty();
    assertThat(secret.pause()).hasMinutes(1);
  }

  private void keep(Instant now) {
    new TokenSecret(client, NAMESPACE, Clock.fixed(now, ZoneOffset.UTC)).keep();
  }

  private void store(StatusToken token) {
    client.resource(TokenSecret.of(NAMESPACE, token)).create();
  }

  private StatusToken token() {
    return TokenSecret.read(original().get()).orElseThrow();
  }

  private Resource<Secret> original() {
    return client.secrets().inNamespace(NAMESPACE).withName("mainstay-status-token");
  }

  private Resource<Secret> mounted() {
    return client
        .secrets()
        .inNamespace(NAMESPACE)
        .withName(NodeAgent.acceptedTokens().getSecret().getSecretName());
  }

  private static List<String> accepted(Resource<Secret> secret) {
    byte[] line = Base64.getDecoder().decode(secret.get().getData().getOrDefault("accepted", ""));
    return List.of(new String(line, UTF_8).strip().split(" ", -1));
  }
}
