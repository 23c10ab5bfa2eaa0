package io.parley.archive.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.retry.RetryMode;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFileSupplier;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * Creates the AWS SDK's client. It turns off features that S3-compatible services do not
 * understand, and puts a timeout on every call.
 */
final class S3Clients {
  private S3Clients() {}

  static S3Client create(S3Options options) {
    SSLSocketFactory sockets = new AbortableTls();
    S3ClientBuilder builder =
        S3Client.builder()
            .httpClient(
                UrlConnectionHttpClient.create(uri -> open(uri, options.timeout(), sockets)))
            .region(Region.of(options.region()))
            .credentialsProvider(credentials(options))
            // A profile could choose "auto", which asks the instance metadata service.
            .defaultsMode(DefaultsMode.STANDARD)
            // Many services refuse trailing checksums, or store the chunk framing as content.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            // The JDK drops the body of an error that answers "Expect: 100-continue".
            .serviceConfiguration(
                s3 ->
                    s3.pathStyleAccessEnabled(options.pathStyle())
                        .chunkedEncodingEnabled(false)
                        .expectContinueEnabled(false))
            .overrideConfiguration(
                calls -> calls.apiCallTimeout(options.timeout()).retryStrategy(RetryMode.STANDARD));
    if (options.endpoint() != null) {
      builder.endpointOverride(options.endpoint());
    }
    return builder.build();
  }

  private static AwsCredentialsProvider credentials(S3Options options) {
    if (options.accessKey() != null) {
      return StaticCredentialsProvider.create(
          AwsBasicCredentials.create(options.accessKey(), options.secretKey()));
    }
    return AwsCredentialsProviderChain.of(
        SystemPropertyCredentialsProvider.create(),
        EnvironmentVariableCredentialsProvider.create(),
        // This supplier reloads the file, so its keys can be rotated.
        ProfileCredentialsProvider.builder()
            .profileFile(ProfileFileSupplier.defaultSupplier())
            .build());
  }

  private static HttpURLConnection open(URI uri, Duration timeout, SSLSocketFactory sockets) {
    try {
      HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
      int millis = (int) Math.min(timeout.toMillis(), Integer.MAX_VALUE);
      connection.setConnectTimeout(millis);
      connection.setReadTimeout(millis);
      if (connection instanceof HttpsURLConnection https) {
        https.setSSLSocketFactory(sockets);
      }
      return connection;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
