package dev.mainstay.operator.backup.offsite;

import static java.util.Objects.requireNonNullElse;

import dev.mainstay.operator.backup.Digests;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;

/** The folder of one topology in the bucket. A failed request throws {@link SdkException}. */
final class Bucket implements AutoCloseable {
  /** 8 GiB are 512 parts, and S3 allows 10,000. */
  static final int PART_BYTES = 16 << 20;

  /** A year and a half of backups every 15 minutes, if nothing can be deleted. */
  private static final int MAX_OBJECTS = 50_000;

  private static final int MAX_PAGES = 200;
  private static final String CONTENT_TYPE = "application/octet-stream";

  private final S3Client s3;
  private final String bucket;
  private final String folder;
  private final Timeouts timeouts;

  Bucket(StoreSettings settings, String topology, Timeouts timeouts) {
    this.s3 = StoreClient.create(settings, timeouts);
    this.bucket = settings.bucket();
    this.folder = settings.prefix() + topology + "/";
    this.timeouts = timeouts;
  }

  /**
   * What the store has returned for an object.
   *
   * @param sha256 null if the length is wrong
   * @param modified by the store's clock
   */
  record Download(@Nullable String sha256, @Nullable Instant modified) {}

  /**
   * All objects with names that Mainstay makes, and when the store received them. An incomplete
   * listing is a failure.
   */
  Map<ObjectName, Instant> list() {
    var names = new HashMap<ObjectName, Instant>();
    var request = ListObjectsV2Request.builder().bucket(bucket).prefix(folder).delimiter("/");
    for (int pages = 0; pages < MAX_PAGES && names.size() <= MAX_OBJECTS; pages++) {
      var page = s3.listObjectsV2(request.build());
      for (var object : page.contents()) {
        name(object.key())
            .ifPresent(
                name -> names.put(name, requireNonNullElse(object.lastModified(), name.time())));
      }
      if (!Boolean.TRUE.equals(page.isTruncated())) {
        return names;
      }
      request.continuationToken(page.nextContinuationToken());
    }
    throw SdkClientException.create(
        "The listing does not end", new StoreConnections.AnswerTooLongException());
  }

  void upload(ObjectName name, Path file) throws IOException {
    if (Files.size(file) > PART_BYTES) {
      uploadInParts(key(name), file);
      return;
    }
    var bytes = Files.readAllBytes(file);
    var md5 = Digests.contentMd5(bytes, bytes.length);
    s3.putObject(
        put -> put.bucket(bucket).key(key(name)).contentMD5(md5), body(bytes, bytes.length));
  }

  /** Reads at most one byte more than {@code length}. */
  Download download(ObjectName name, long length) {
    var limit = timeouts.request().multipliedBy(1 + length / PART_BYTES);
    var request =
        GetObjectRequest.builder()
            .bucket(bucket)
            .key(key(name))
            .overrideConfiguration(call -> call.apiCallAttemptTimeout(limit))
            .build();
    return s3.getObject(request, (response, in) -> read(response, in, length));
  }

  void delete(ObjectName name) {
    s3.deleteObject(delete -> delete.bucket(bucket).key(key(name)));
  }

  /** A killed pod leaves parts that no listing of objects shows, but that cost money. */
  void abortUploadsBefore(Instant time) {
    s3.listMultipartUploads(list -> list.bucket(bucket).prefix(folder)).uploads().stream()
        .filter(upload -> name(upload.key()).isPresent())
        .filter(upload -> upload.initiated() != null && upload.initiated().isBefore(time))
        .limit(20) // The next pod continues, and the new backup does not have to wait.
        .forEach(upload -> abort(upload.key(), upload.uploadId()));
  }

  String key(ObjectName name) {
    return folder + name.file();
  }

  @Override
  public void close() {
    s3.close();
  }

  private void uploadInParts(String key, Path file) throws IOException {
    var id =
        s3.createMultipartUpload(create -> create.bucket(bucket).key(key).contentType(CONTENT_TYPE))
            .uploadId();
    try (var in = Files.newInputStream(file)) {
      var parts = new ArrayList<CompletedPart>();
      var buffer = new byte[PART_BYTES];
      for (int length = fill(buffer, in); length > 0; length = fill(buffer, in)) {
        int number = parts.size() + 1;
        var md5 = Digests.contentMd5(buffer, length);
        var answer =
            s3.uploadPart(
                part ->
                    part.bucket(bucket).key(key).uploadId(id).partNumber(number).contentMD5(md5),
                body(buffer, length));
        parts.add(CompletedPart.builder().partNumber(number).eTag(answer.eTag()).build());
      }
      s3.completeMultipartUpload(
          complete ->
              complete.bucket(bucket).key(key).uploadId(id).multipartUpload(m -> m.parts(parts)));
    } catch (IOException | SdkException e) {
      try {
        abort(key, id);
      } catch (SdkException second) {
        e.addSuppressed(second);
      }
      throw e;
    }
  }

  /** Reads in small steps, because the JDK copies each step through native memory of its size. */
  private static int fill(byte[] buffer, InputStream in) throws IOException {
    int length = 0;
    while (length < buffer.length) {
      int count = in.read(buffer, length, Math.min(1 << 16, buffer.length - length));
      if (count < 0) {
        break;
      }
      length += count;
    }
    return length;
  }

  private void abort(String key, String id) {
    s3.abortMultipartUpload(abort -> abort.bucket(bucket).key(key).uploadId(id));
  }

  private Optional<ObjectName> name(@Nullable String key) {
    return key != null && key.startsWith(folder)
        ? ObjectName.parse(key.substring(folder.length()))
        : Optional.empty();
  }

  /** Unlike {@link RequestBody#fromBytes}, this makes no copy. */
  private static RequestBody body(byte[] bytes, int length) {
    return RequestBody.fromContentProvider(
        () -> new ByteArrayInputStream(bytes, 0, length), length, CONTENT_TYPE);
  }

  private static Download read(GetObjectResponse response, AbortableInputStream in, long length) {
    try {
      var announced = response.contentLength();
      if (announced == null || announced == length) {
        var digest = Digests.sha256();
        var buffer = new byte[1 << 16];
        for (long left = length; left > 0; ) {
          int count = in.read(buffer, 0, (int) Math.min(buffer.length, left));
          if (count < 0) {
            throw new EOFException();
          }
          digest.update(buffer, 0, count);
          left -= count;
        }
        if (in.read() < 0) {
          return new Download(Digests.hex(digest), response.lastModified());
        }
      }
      in.abort();
      return new Download(null, null);
    } catch (IOException e) {
      throw RetryableException.create("The download has ended early", e);
    }
  }
}
