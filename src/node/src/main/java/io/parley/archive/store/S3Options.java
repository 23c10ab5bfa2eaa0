package io.parley.archive.store;

import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Where a bucket is, and how to call it. Invalid values cause an {@link IllegalArgumentException}
 * that shows no secret.
 *
 * @param prefix of all keys, possibly empty; slashes at its ends are dropped
 * @param endpoint null for Amazon S3
 * @param accessKey null for the credentials in the AWS system properties, environment variables or
 *     profile
 * @param pathStyle whether the bucket is named in the path, rather than in the host name
 * @param timeout of one request, with its retries
 */
public record S3Options(
    String bucket,
    String prefix,
    @Nullable URI endpoint,
    String region,
    @Nullable String accessKey,
    @Nullable String secretKey,
    boolean pathStyle,
    Duration timeout) {
  private static final String SCHEME = "s3://";

  /**
   * S3 allows 1,024 bytes in a key, which must hold the prefix, a slash and the longest own key.
   */
  private static final int MAX_PREFIX = 1024 - Keys.MAX_LENGTH - 1;

  public S3Options {
    prefix = prefix.replaceAll("^/+|/+$", "");
    require(!(bucket + prefix + endpoint).contains("@"), "a URL must not contain credentials");
    // Wider than Amazon's rule for new buckets: old ones and other services have such names.
    require(
        bucket.matches("[A-Za-z0-9][A-Za-z0-9._-]{2,254}"),
        "bucket: got \"" + bucket + "\", want at least 3 letters, digits, dots or hyphens");
    require(
        prefix.isEmpty() || (Keys.isValid(prefix) && prefix.length() <= MAX_PREFIX),
        "prefix: got \"%s\", want at most %s of A-Z a-z 0-9 . _ - ~ and single slashes"
            .formatted(prefix, MAX_PREFIX));
    require(
        endpoint == null
            || (endpoint.getHost() != null && endpoint.toString().matches("(?i)https?://[^?#]+")),
        "endpoint: got \"" + endpoint + "\", want a URL such as https://s3.example.org");
    require(
        region.matches("[A-Za-z0-9_-]+"),
        "region: got \"" + region + "\", want a name such as us-east-1");
    require(
        (accessKey == null) == (secretKey == null),
        "give both the access key and the secret key, or neither");
    require(
        accessKey == null || accessKey.matches("\\p{Graph}+"),
        "the access key is empty, or has blanks or other than ASCII characters");
    require(secretKey == null || !secretKey.isBlank(), "the secret key is empty");
    require(timeout.toMillis() > 0, "timeout: got " + timeout + ", want at least 1 ms");
  }

  /** Whether a location is meant as {@code s3://bucket/prefix}. */
  public static boolean isUrl(String location) {
    return location.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
  }

  /** Takes the bucket and the prefix from {@code s3://bucket/prefix}. */
  public static S3Options of(
      String url,
      @Nullable URI endpoint,
      String region,
      @Nullable String accessKey,
      @Nullable String secretKey,
      boolean pathStyle,
      Duration timeout) {
    require(isUrl(url), "want a URL such as s3://bucket/prefix");
    String[] parts = (url.substring(SCHEME.length()) + "/").split("/", 2);
    return new S3Options(
        parts[0], parts[1], endpoint, region, accessKey, secretKey, pathStyle, timeout);
  }

  private static void require(boolean holds, String problem) {
    if (!holds) {
      throw new IllegalArgumentException(problem);
    }
  }

  /** The URL, without credentials. */
  @Override
  public String toString() {
    return SCHEME + bucket + (prefix.isEmpty() ? "" : "/" + prefix);
  }
}
