package io.parley.cli;

import io.parley.archive.store.S3Options;
import io.parley.archive.store.S3Store;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.ConnectionOptions;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.UserFiles;
import java.nio.file.Path;
import java.util.Objects;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How {@code audit} reaches a bucket. No option is a secret. */
final class BucketOptions {
  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description = "The S3-compatible service (default: Amazon S3).")
  @Nullable String endpoint;

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "The bucket's region (default: AWS_REGION, or us-east-1).")
  @Nullable String region;

  @Option(
      names = "--access-key",
      paramLabel = "ID",
      description =
          "With --secret-key-file (default: AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or the AWS profile).")
  @Nullable String accessKey;

  @Option(
      names = "--secret-key-file",
      paramLabel = "FILE",
      description = "The access key's secret.")
  @Nullable Path secretKeyFile;

  @Option(
      names = "--path-style",
      negatable = true,
      description = "Name the bucket in the path, not in the host name (default: with --endpoint).")
  @Nullable Boolean pathStyle;

  /** Null unless the location is a bucket's. */
  @Nullable S3Store open(String location, ConnectionOptions connection, Terminal terminal) {
    if (!S3Options.isUrl(location)) {
      if (endpoint != null
          || region != null
          || accessKey != null
          || secretKeyFile != null
          || pathStyle != null) {
        throw CommandException.usage(
            "the options of a bucket need a URL such as s3://bucket/prefix");
      }
      return null;
    }
    connection
        .tls()
        .ifPresent(tls -> HttpsURLConnection.setDefaultSSLSocketFactory(tls.getSocketFactory()));
    try {
      return new S3Store(
          S3Options.of(
              location,
              endpoint == null ? null : ConnectionOptions.url(endpoint),
              region != null
                  ? region
                  : terminal.environment().getOrDefault("AWS_REGION", "us-east-1"),
              accessKey,
              secretKeyFile == null ? null : UserFiles.secret(secretKeyFile),
              Objects.requireNonNullElse(pathStyle, endpoint != null),
              connection.timeout));
    } catch (IllegalArgumentException e) {
      throw new CommandException(Exit.USAGE, e.getMessage(), e);
    }
  }
}
