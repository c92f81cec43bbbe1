package dev.mainstay.operator.backup.offsite;

import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Configures the SDK so that it takes everything from the Secret and asks no other host. */
final class StoreClient {
  static final int ATTEMPTS = 3;

  private StoreClient() {}

  static S3Client create(StoreSettings settings, Timeouts timeouts) {
    var keys = AwsBasicCredentials.create(settings.accessKey(), settings.secretKey());
    var retries =
        AwsRetryStrategy.standardRetryStrategy().toBuilder().maxAttempts(ATTEMPTS).build();
    return S3Client.builder()
        .httpClient(new StoreConnections(settings, timeouts))
        .endpointOverride(settings.endpoint())
        .forcePathStyle(true)
        // If one of these three were left open, the SDK could ask a cloud's metadata service.
        .region(Region.of(settings.region()))
        .credentialsProvider(StaticCredentialsProvider.create(keys))
        .defaultsMode(DefaultsMode.STANDARD)
        .dualstackEnabled(false)
        .fipsEnabled(false)
        .disableS3ExpressSessionAuth(true)
        // Many stores refuse the SDK's default checksums and its chunked uploads.
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
        .overrideConfiguration(
            client ->
                client
                    .defaultProfileFile(ProfileFile.aggregator().build())
                    .retryStrategy(retries)
                    .apiCallAttemptTimeout(timeouts.request()))
        .build();
  }
}
