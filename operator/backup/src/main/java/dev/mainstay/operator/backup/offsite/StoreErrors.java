package dev.mainstay.operator.backup.offsite;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;

/**
 * Turns a failed request into a cause and a remedy. The store's own text is left out, because some
 * stores repeat the access key and the signed request in it.
 */
final class StoreErrors {
  private StoreErrors() {}

  /** {@code action}: what the request does with objects, such as "put". */
  static String explain(Throwable e, String action) {
    if (e instanceof AwsServiceException refusal) {
      return explainRefusal(refusal, action);
    }
    if (isTimeout(e)) {
      return "the request has timed out. Check the store, and the network between the"
          + " control-plane nodes and it.";
    }
    if (has(e, UnknownHostException.class)) {
      return "the host name is unknown. Check the key endpoint of the Secret, and DNS.";
    }
    if (lacksFamily(e)) {
      return "the node has no route to the store's address. Check the key endpoint of the Secret,"
          + " and that the store has an address of the nodes' family, IPv4 or IPv6.";
    }
    if (has(e, ConnectException.class) || has(e, NoRouteToHostException.class)) {
      return "there is no connection. Check the key endpoint of the Secret, and that the store"
          + " runs.";
    }
    if (has(e, SSLException.class)) {
      return "TLS has failed. Check that the endpoint speaks https, that its certificate is valid"
          + " for this host name, and that the key ca.crt of the Secret has its CA.";
    }
    if (has(e, StoreConnections.AnswerTooLongException.class)) {
      return "the answer is too long. Check that the endpoint is an S3 store, and that old backups"
          + " can be deleted.";
    }
    if (has(e, IOException.class)) {
      return "the connection broke before the answer was complete. Check the store, and any proxy"
          + " in front of it.";
    }
    return "the answer cannot be understood ("
        + e.getClass().getSimpleName()
        + "). Check that the endpoint is an S3 store.";
  }

  /** Whether each further request would only wait as long again. */
  static boolean isTimeout(Throwable e) {
    return has(e, SocketTimeoutException.class) || has(e, ApiCallAttemptTimeoutException.class);
  }

  /**
   * Whether a listing was refused because the Secret is wrong, and not for a missing permission.
   */
  static boolean blamesTheSettings(Throwable e) {
    return e instanceof AwsServiceException refusal
        && (refusal.statusCode() < 429 || refusal.statusCode() == 501)
        && !(refusal.statusCode() == 403 && code(refusal).matches("AccessDenied|"));
  }

  /** Only a word: the code, too, could repeat a key. */
  private static String code(AwsServiceException e) {
    var given = e.awsErrorDetails() == null ? null : e.awsErrorDetails().errorCode();
    return given != null && given.matches("X?([A-Z][a-z]+){1,8}") ? given : "";
  }

  private static String explainRefusal(AwsServiceException e, String action) {
    var code = code(e);
    return ("the store answers " + e.statusCode() + " " + code).strip()
        + ". "
        + switch (code) {
          case "RequestTimeTooSkewed" -> "Correct the clock of the node or of the store.";
          case "InvalidAccessKeyId", "XAdminUserNotFound" ->
              "It does not know the access key. Put the current accessKey and secretKey into the"
                  + " Secret.";
          case "SignatureDoesNotMatch" ->
              "Check accessKey and secretKey in the Secret, and that no proxy changes the requests.";
          case "AuthorizationHeaderMalformed", "IllegalLocationConstraintException" ->
              "Put the bucket's own region into the key region of the Secret.";
          case "NoSuchBucket" ->
              "The bucket does not exist. Create it, or correct the key bucket of the Secret.";
          case "QuotaExceeded", "XMinioStorageFull", "XMinioAdminBucketQuotaExceeded" ->
              "The bucket is full. Raise its quota, or free some space there.";
          default -> remedy(e.statusCode(), action);
        };
  }

  /** A store that refuses a large upload at once leaves no code, because the JDK drops the body. */
  private static String remedy(int status, String action) {
    return switch (status) {
      case 401, 403 ->
          "Check accessKey and secretKey in the Secret, and their permissions: they need to %s objects.%s"
              .formatted(action, action.equals("put") ? " Also check the bucket's quota." : "");
      case 404, 405, 501 ->
          action.equals("list")
              ? "The endpoint does not lead to this bucket. Give the store's S3 address without"
                  + " the bucket's name, such as https://s3.example.com."
              : "The store has lost the upload. Check its health and its lifecycle rules.";
      case 301, 302, 303, 307, 308 ->
          "Mainstay follows no redirect. Put the bucket's own endpoint and region into the"
              + " Secret.";
      case 429, 500, 502, 503, 504 ->
          "It is overloaded or unavailable. Check its health. The next backup tries again.";
      case 507 -> "It is full. Free some space there.";
      default -> "Check endpoint, bucket and region in the Secret, and the store's log.";
    };
  }

  /** The JDK has no class for a missing route, nor for a kernel without IPv6. */
  private static boolean lacksFamily(Throwable e) {
    return causes(e)
        .filter(SocketException.class::isInstance)
        .map(cause -> String.valueOf(cause.getMessage()))
        .anyMatch(text -> text.matches("(Network is unreachable|Protocol family unavailable).*"));
  }

  private static boolean has(Throwable e, Class<? extends Throwable> type) {
    return causes(e).anyMatch(type::isInstance);
  }

  private static Stream<Throwable> causes(Throwable e) {
    return Stream.iterate(e, Objects::nonNull, Throwable::getCause).limit(20);
  }
}
