package io.parley.archive.store;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Objects;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Turns a failed S3 request into a message that tells an administrator the likely cause. */
final class S3Problems {
  private S3Problems() {}

  /**
   * Returns the S3 error code. It is empty if the response had none, as when it came from a proxy.
   */
  static String code(S3Exception e) {
    return e.awsErrorDetails() == null ? "" : Objects.toString(e.awsErrorDetails().errorCode(), "");
  }

  static String describe(RuntimeException failure, S3Options options) {
    if (failure instanceof S3Exception e && e.awsErrorDetails() != null) {
      String answer =
          e.statusCode()
              + " "
              + code(e)
              + " "
              + Objects.toString(e.awsErrorDetails().errorMessage(), "");
      return "%s (%.300s)"
          .formatted(meaning(e, options), answer.replaceAll("[\\s\\p{Cc}]+", " ").strip());
    }
    Throwable cause = failure;
    while (!(cause instanceof IOException) && cause.getCause() != null) {
      cause = cause.getCause();
    }
    String service = Objects.toString(options.endpoint(), "S3 in " + options.region());
    if (failure instanceof ApiCallTimeoutException || cause instanceof SocketTimeoutException) {
      return "%s did not answer within %s ms".formatted(service, options.timeout().toMillis());
    }
    if (String.valueOf(failure.getMessage()).startsWith("Unable to load credentials")) {
      return "no credentials. Configure an access key, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or an AWS profile";
    }
    return service
        + (cause instanceof IOException ? " is unreachable: " : " gave no valid S3 answer: ")
        + cause;
  }

  private static String meaning(S3Exception e, S3Options options) {
    return switch (code(e)) {
      case "NoSuchBucket" -> "the bucket " + options.bucket() + " does not exist";
      case "InvalidAccessKeyId" -> "wrong credentials: the access key is unknown";
      case "SignatureDoesNotMatch" -> "wrong credentials: the secret key does not match";
      case "ExpiredToken", "InvalidToken" ->
          "wrong credentials: the session token has expired or is invalid";
      case "RequestTimeTooSkewed" ->
          "this machine's clock differs too much from the store's. Correct the clock";
      case "PermanentRedirect",
          "AuthorizationHeaderMalformed",
          "IllegalLocationConstraintException",
          "InvalidRegion" ->
          "wrong region "
              + options.region()
              + e.awsErrorDetails()
                  .sdkHttpResponse()
                  .firstMatchingHeader("x-amz-bucket-region")
                  .map(region -> ", the bucket is in " + region)
                  .orElse("");
      case "QuotaExceeded", "XMinioAdminBucketQuotaExceeded" -> "the store is full";
      case "InvalidObjectState" -> "the object's storage class needs a restore before a read";
      default ->
          switch (e.statusCode()) {
            case 401, 403 -> "the credentials are wrong or lack this right";
            case 404, 405 ->
                "the endpoint does not serve this bucket. Check its URL and the path style";
            case 429, 503 -> "the store is overloaded or down";
            case 501 -> "the store lacks a feature, such as conditional writes";
            case 507 -> "the store is full";
            default -> "the store refused the request";
          };
    };
  }
}
