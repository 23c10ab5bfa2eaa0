package io.parley.node.config;

import io.parley.archive.store.S3Options;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The settings of the archive. Errors quote no URL or key, because those may contain a secret. */
@NullMarked
public final class ArchiveSettings {

  public static final Setting<Optional<String>> URL =
      new Setting<>(
          "parley.archive.url",
          "",
          "an absolute folder path, a file: URL, or s3://bucket/prefix without login or query",
          "The folder or bucket to which nodes move old entries. It must exist, and all"
              + " nodes must share it. If unset, nothing is archived.",
          optional(ArchiveSettings::location),
          true);

  public static final Setting<Optional<URI>> ENDPOINT =
      new Setting<>(
          "parley.archive.s3.endpoint",
          "",
          "an http or https URL without login or query",
          "The URL of an S3-compatible server. If unset, the node uses Amazon S3.",
          optional(Setting::httpUrl),
          true);

  public static final Setting<String> REGION =
      new Setting<>(
          "parley.archive.s3.region",
          "us-east-1",
          "letters, digits, hyphens and underscores",
          "The bucket's region.",
          text -> matching("[\\w-]+", text));

  public static final Setting<Optional<String>> ACCESS_KEY =
      new Setting<>(
          "parley.archive.s3.access-key",
          "",
          "an access key id without blanks",
          "The id of the access key for the bucket. If unset, the node takes its"
              + " credentials from the AWS system properties, environment variables or profile.",
          optional(text -> matching("\\p{Graph}+", text)),
          true);

  public static final Setting<Optional<Path>> SECRET_KEY_FILE =
      Setting.file(
          "parley.archive.s3.secret-key-file",
          "A private file with the secret key for parley.archive.s3.access-key.");

  public static final Setting<Optional<Boolean>> PATH_STYLE =
      new Setting<>(
          "parley.archive.s3.path-style",
          "",
          "true or false",
          "If true, requests name the bucket in the URL's path instead of its host name. If"
              + " unset, it is true when parley.archive.s3.endpoint is set.",
          optional(text -> Boolean.valueOf(matching("(?i)true|false", text))));

  public static final Setting<Duration> TIMEOUT =
      Setting.duration(
          "parley.archive.timeout",
          Duration.ofSeconds(20),
          Duration.ofSeconds(1),
          Duration.ofMinutes(10),
          "The time limit for one request to the archive. A request carries up to 8 MiB, so"
              + " raise the limit on a slow network.");

  static final List<Setting<?>> ALL =
      List.of(URL, ENDPOINT, REGION, ACCESS_KEY, SECRET_KEY_FILE, PATH_STYLE, TIMEOUT);

  private ArchiveSettings() {}

  /** Refuses settings that contradict each other. */
  static void check(Settings settings) {
    boolean bucket = settings.get(URL).filter(S3Options::isUrl).isPresent();
    for (Setting<? extends Optional<?>> setting :
        List.of(ENDPOINT, ACCESS_KEY, SECRET_KEY_FILE, PATH_STYLE)) {
      if (!bucket && settings.get(setting).isPresent()) {
        throw new IllegalArgumentException(
            setting.name() + " is set, but " + URL.name() + " is not an s3:// URL");
      }
    }
    if (settings.get(ACCESS_KEY).isPresent() != settings.get(SECRET_KEY_FILE).isPresent()) {
      throw new IllegalArgumentException(
          "Set both " + ACCESS_KEY.name() + " and " + SECRET_KEY_FILE.name() + ", or neither");
    }
  }

  private static <T> Setting.Parser<Optional<T>> optional(Setting.Parser<T> parser) {
    return text -> text.isEmpty() ? Optional.empty() : Optional.of(parser.parse(text));
  }

  private static String matching(String pattern, String text) {
    Setting.require(text.matches(pattern), pattern);
    return text;
  }

  private static String location(String text) {
    if (S3Options.isUrl(text)) {
      // The five characters are "s3://". The rest may have no query, fragment or login.
      return matching(".{5}[^?#@]+", text).replaceFirst("/+$", "");
    }
    Path path = text.matches("(?i)file:.*") ? Path.of(URI.create(text)) : Path.of(text);
    // Servers differ in their working directory. This also refuses all other URLs.
    Setting.require(path.isAbsolute(), "an absolute path");
    return path.toString();
  }
}
