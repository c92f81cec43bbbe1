package dev.mainstay.operator.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.SendResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The sender with a store that misbehaves. */
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
class SenderFaultsTest {
  private static final String LIST = "GET /backups/?\\?.*list-type";
  private static final String PUT_BACKUP = "PUT /backups/main/etcd-";
  private static final String GET_BACKUP = "GET /backups/main/etcd-";
  private static final String EXPIRED = "main/etcd-20200101T000000Z-cp-2.tar.age";
  private static final Duration SHORT = Duration.ofSeconds(2);
  private static final Duration LONG = Duration.ofMinutes(10);

  private NodeFixture node;
  private FakeStore store;
  private String backup;

  @BeforeEach
  void startStore(@TempDir Path folder) throws Exception {
    store = new FakeStore();
    store.objects.put(EXPIRED, new byte[1]);
    store.objects.put(EXPIRED.replace("T00", "T01"), new byte[1]); // the copy of that day
    node = new NodeFixture(folder);
    node.useStore(store.endpoint(), "backups");
    backup = node.sealNewBackup(Instant.now(), 100_000);
  }

  @AfterEach
  void stopStore() {
    store.close();
  }

  @ParameterizedTest
  @CsvSource({
    "403, AccessDenied, they need to put objects",
    "403, '', the bucket's quota",
    "403, QuotaExceeded, The bucket is full",
    "404, '', has lost the upload",
    "503, SlowDown, overloaded"
  })
  void refusalIsNamed(int status, String code, String remedy) {
    // Given
    store.on(PUT_BACKUP, FakeStore.error(status, code));

    // When, Then
    assertFails(node.send(), "answers " + status, remedy);
    assertThat(store.requests)
        .filteredOn(request -> request.startsWith(PUT_BACKUP))
        .hasSizeLessThanOrEqualTo(StoreClient.ATTEMPTS);
  }

  @ParameterizedTest
  @CsvSource({
    "403, InvalidAccessKeyId, current accessKey and secretKey",
    "404, XAdminUserNotFound, current accessKey and secretKey",
    "404, NoSuchKey, without the bucket's name",
    "501, NotImplemented, without the bucket's name",
    "400, AuthorizationHeaderMalformed, the key region",
    "301, PermanentRedirect, own endpoint and region"
  })
  void nothingIsSentWhenTheListingShowsWrongSettings(int status, String code, String remedy) {
    // Given
    store.on(LIST, FakeStore.error(status, code));

    // When, Then
    assertFails(node.send(), remedy);
    assertThat(store.requests).noneMatch(request -> request.startsWith("PUT"));
  }

  @Test
  void missingPermissionToGetIsNamed() {
    // Given
    store.on(GET_BACKUP, FakeStore.error(403, "AccessDenied"));

    // When, Then
    assertFails(node.send(), "they need to get objects");
  }

  @Test
  void singleErrorIsRetried() {
    // Given
    var first = new AtomicBoolean(true);
    var slowDown = FakeStore.error(503, "SlowDown");
    store.on(PUT_BACKUP, x -> (first.getAndSet(false) ? slowDown : normal()).send(x));

    // When, Then
    SenderTest.assertStored(node.send(), backup);
    assertThat(store.objects).doesNotContainKey(EXPIRED);
  }

  @Test
  void failedBackupLeavesTheStoredCopyOfAnOlderOneAlone() {
    // Given
    var snapshot = new BackupOrder.Snapshot("m0", "", "", null);
    var order =
        new BackupOrder(
            "main", "cp-1", true, "ab", List.of(), 2, snapshot, true, true, 0, false, List.of(), 0,
            null, null);
    SenderTest.assertStored(Sender.send(order, node.outbox, node.store, Clock.systemUTC()), backup);
    var proven = List.copyOf(store.objects.keySet());
    store.on(GET_BACKUP, FakeStore.xml(200, "the page of a proxy"));

    // When the next pod has only the same backup to send
    var result = Sender.send(order, node.outbox, node.store, Clock.systemUTC());

    // Then
    assertThat(store.objects.keySet()).containsExactlyElementsOf(proven);
    assertThat(result.backup()).isNull();
  }

  @Test
  void silentStoreTimesOut() {
    // Given
    store.on("", store.hang());

    // When, Then
    assertFails(send(new Timeouts(SHORT, LONG)), "timed out");
  }

  @Test
  void uploadThatTheStoreDoesNotReadTimesOut() throws Exception {
    // Given
    backup = node.sealNewBackup(Instant.now(), Bucket.PART_BYTES - 100_000);
    store.on(PUT_BACKUP, store.hang());

    // When, Then
    assertFails(send(new Timeouts(LONG, SHORT)), "timed out");
  }

  @Test
  void failedUploadInPartsIsAborted() throws Exception {
    // Given
    backup = node.sealNewBackup(Instant.now(), Bucket.PART_BYTES);
    store.on("PUT .*partNumber=2", FakeStore.error(403, "AccessDenied"));

    // When, Then
    assertFails(node.send(), "answers 403");
    assertThat(store.requests).last().asString().startsWith("DELETE").endsWith("uploadId=7");
  }

  @Test
  void downloadThatEndsHalfWayFails() {
    // Given
    store.on(
        GET_BACKUP,
        exchange -> {
          var object = store.object(exchange);
          exchange.sendResponseHeaders(200, object.length);
          exchange.getResponseBody().write(object, 0, object.length / 2);
          exchange.getResponseBody().flush();
        });

    // When, Then
    assertFails(node.send(), "Cannot read back", "connection broke");
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 1})
  void objectWithOtherBytesIsDeleted(int moreBytes) {
    // Given
    store.on(
        GET_BACKUP,
        exchange -> {
          var object = store.object(exchange);
          var other = Arrays.copyOf(object, object.length + moreBytes);
          if (moreBytes == 0) {
            other[500] ^= 1;
          }
          FakeStore.send(exchange, 200, other);
        });

    // When, Then
    assertFails(node.send(), "differs from what was sent");
  }

  @ParameterizedTest
  @CsvSource({"200, differs from what was sent", "500, too long"})
  void endlessDownloadIsCutOff(int status, String cause) {
    // Given
    store.on(GET_BACKUP, FakeStore.endless(status));

    // When, Then
    assertFails(node.send(), cause);
  }

  @Test
  void backupOfAnEarlierPodSurvivesAFailedDownload() {
    // Given
    SenderTest.assertStored(node.send(), backup);
    store.on(GET_BACKUP, FakeStore.error(503, "SlowDown"));

    // When, Then
    assertThat(SenderTest.failure(node.send())).contains("503");
    assertThat(store.objects).containsKey("main/" + backup + ".tar.age");
  }

  static Stream<FakeStore.Answer> badListings() {
    return Stream.of(
        FakeStore.endless(200),
        FakeStore.error(403, "AccessDenied"),
        FakeStore.xml(200, "<!DOCTYPE a [<!ENTITY b 'c'>]><a>&b;</a>"),
        FakeStore.xml(
            200,
            "<a><IsTruncated>true</IsTruncated><NextContinuationToken>1</NextContinuationToken>"
                + ("<Contents><Key>" + EXPIRED + "</Key></Contents></a>")));
  }

  @ParameterizedTest
  @MethodSource("badListings")
  void backupIsSentButNothingIsDeletedWithoutAListing(FakeStore.Answer listing) {
    // Given
    store.on(LIST, listing);

    // When
    var result = node.send();

    // Then
    assertThat(result.backup()).isEqualTo(backup);
    assertThat(result.failure().message()).contains("old backups are not deleted");
    assertThat(store.objects).containsKey(EXPIRED).hasSize(5);
  }

  @Test
  void refusedDeletionIsNoFailure() {
    // Given
    store.on("DELETE", FakeStore.error(403, "AccessDenied"));

    // When, Then
    SenderTest.assertStored(node.send(), backup);
    assertThat(store.requests).contains("DELETE /backups/" + EXPIRED);
  }

  @Test
  void redirectIsNotFollowed() throws IOException {
    try (var other = new FakeStore()) {
      // Given
      store.on(
          "",
          exchange -> {
            exchange.getResponseHeaders().set("Location", other.endpoint() + "/backups/x");
            FakeStore.send(exchange, 307, new byte[0]);
          });

      // When, Then
      assertFails(node.send(), "follows no redirect");
      assertThat(other.requests).isEmpty();
    }
  }

  private FakeStore.Answer normal() {
    return store::answerNormally;
  }

  private SendResult send(Timeouts timeouts) {
    return Sender.send(NodeFixture.ORDER, node.outbox, node.store, Clock.systemUTC(), timeouts);
  }

  private void assertFails(SendResult result, String... words) {
    assertThat(SenderTest.failure(result))
        .contains(words)
        .contains("bucket backups at " + store.endpoint())
        .doesNotContain(NodeFixture.ACCESS_KEY, NodeFixture.SECRET_KEY);
    assertThat(store.objects).containsKey(EXPIRED).doesNotContainKey("main/" + backup + ".tar.age");
  }
}
