package dev.mainstay.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.operator.endpoint.observe.ComponentWatch;
import dev.mainstay.operator.etcd.repair.io.NoSpaceRecoveryNotes;
import dev.mainstay.operator.pool.plan.Ledger;
import dev.mainstay.operator.protocol.pool.PeerReport;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.report.LeavingNodes;
import dev.mainstay.operator.token.TokenSecret;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the operator and the agents of released versions wrote must open whole. */
class ReleasedFormatsTest {
  private static final Path FOLDER = Path.of("../golden/released/formats");
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .findAndRegisterModules()
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);

  record Sample(String file, String pointer, Class<?> type) {}

  static Stream<Sample> samples() {
    return Stream.of(
        new Sample("objects/status-with-permit.json", "", EtcdTopologyStatus.class),
        new Sample("objects/status-with-repairs.json", "", EtcdTopologyStatus.class),
        new Sample("objects/status-with-restore.json", "", EtcdTopologyStatus.class),
        new Sample("objects/backups-with-problem.json", "", BackupStatus.class),
        new Sample("objects/endpoint-status.json", "", ControlPlaneEndpointStatus.class),
        new Sample("objects/status-with-warning.json", "", ControlPlaneEndpointStatus.class),
        new Sample("replica/cures.json", "", NoSpaceRecoveryNotes.Page.class),
        new Sample("replica/components.json", "", ComponentWatch.Page.class),
        new Sample("pool/leases.json", "", Ledger.class));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void jsonKeepsEveryValue(Sample sample) throws IOException {
    // Given
    JsonNode released = JSON.readTree(text(sample.file())).requiredAt(sample.pointer());

    // When
    String written = JSON.writeValueAsString(JSON.treeToValue(released, sample.type()));

    // Then
    assertContains(JSON.readTree(written), released, "");
  }

  @Test
  void textsKeepEveryLine() throws IOException {
    String pool = text("pool/pool.conf");
    String peer = text("pool/peer.txt");
    String leaving = text("replica/leaving.txt");
    String avoided = text("replica/leaving-with-avoided.txt");

    assertThat(PoolConfig.read(pool).text()).isEqualTo(pool);
    assertThat(PeerReport.read(peer).map(PeerReport::text)).contains(peer);
    assertThat(LeavingNodes.parse(leaving).map(LeavingNodes::page)).contains(leaving);
    assertThat(LeavingNodes.parse(avoided).map(LeavingNodes::page)).contains(avoided);
  }

  @Test
  void replicaFindsItsCureAndTheStopFile(@TempDir Path volume) throws IOException {
    // Given
    Files.writeString(volume.resolve("cures.json"), text("replica/cures.json"));
    Files.createFile(volume.resolve("stop-cure"));

    // When
    NoSpaceRecoveryNotes.Page page =
        new NoSpaceRecoveryNotes(volume, JSON, _ -> Optional.empty()).page();

    // Then
    assertThat(page.stopped()).isTrue();
    assertThat(page.cures()).containsOnlyKeys("main");
  }

  @Test
  void tokenHasTheDigestThatAgentsAccept() throws IOException {
    // Given
    Secret digests = JSON.readValue(text("objects/status-digests.json"), Secret.class);
    byte[] accepted = Base64.getDecoder().decode(digests.getData().get(TokenSecret.ACCEPTED_KEY));

    // When
    var token = TokenSecret.read(JSON.readValue(text("objects/status-token.json"), Secret.class));

    // Then
    assertThat(digests.getMetadata().getName()).isEqualTo(TokenSecret.DIGESTS);
    assertThat(token.orElseThrow().digests())
        .containsExactly(new String(accepted, StandardCharsets.UTF_8).strip());
  }

  /** A later version may add fields. */
  private static void assertContains(JsonNode written, JsonNode released, String pointer) {
    if (released.isObject()) {
      released.forEachEntry(
          (key, value) -> assertContains(written.path(key), value, pointer + "/" + key));
    } else if (released.isArray()) {
      assertThat(written).as(pointer).hasSameSizeAs(released);
      for (int i = 0; i < released.size(); i++) {
        assertContains(written.get(i), released.get(i), pointer + "/" + i);
      }
    } else {
      assertThat(written).as(pointer).isEqualTo(released);
    }
  }

  private static String text(String file) throws IOException {
    return Files.readString(FOLDER.resolve(file));
  }
}
