package io.parley.app.sink;

import static io.parley.json.DefinitionJson.members;
import static io.parley.json.DefinitionJson.only;
import static io.parley.json.DefinitionJson.wrong;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.sink.SinkDefinition.Destination;
import io.parley.app.sink.SinkDefinition.Format;
import io.parley.app.sink.SinkDefinition.Request;
import io.parley.app.sink.SinkDefinition.Sql;
import io.parley.app.sink.SinkDefinition.Webhook;
import io.parley.app.view.EventTime;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import io.parley.text.Durations;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a {@link SinkDefinition}. Each error names the field. */
final class SinkParser {
  static final String READS = "reads";

  private static final int MAX_BATCH = 1000;
  private static final int MAX_HEADERS = 16;
  private static final int MAX_URL_CHARS = 2048;
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration MAX_TIMEOUT = Duration.ofMinutes(2);

  /** PostgreSQL would cut a longer name without an error. */
  private static final int MAX_SQL_NAME_BYTES = 63;

  private static final Pattern FILE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");
  private static final Pattern HEADER = Pattern.compile("[A-Za-z0-9_-]{1,64}");

  /** The headers that the node or its HTTP client controls, which a definition must not set. */
  private static final Pattern OWN_HEADER =
      Pattern.compile(
          "(?i)webhook-.*|content-.*|host|connection|transfer-encoding|expect|te|trailer|upgrade");

  /**
   * Finds a segment "..", also if it is percent-encoded. A receiver may resolve it, and the request
   * would then leave the URL prefix that the settings allow.
   */
  private static final Pattern ESCAPING_PATH =
      Pattern.compile("(?i)(/|%2f|%5c)(\\.|%2e){2}(/|%2f|%5c|;|$)");

  private SinkParser() {}

  static Request request(String json, Function<String, ViewDefinition> views) {
    Map<String, @Nullable Object> all =
        DefinitionJson.parse(
            json, List.of("streams", "view", "webhook", "sql", "park", "start", "paused"));
    boolean paused = flag("paused", all.get("paused"));
    return new Request(
        definition(all, flag("park", all.get("park")), views), start(all.get("start")), paused);
  }

  private static boolean flag(String field, @Nullable Object value) {
    if (value != null && !(value instanceof Boolean)) {
      throw wrong(field, value, "true or false");
    }
    return Boolean.TRUE.equals(value);
  }

  static SinkDefinition stored(String json) {
    Map<String, @Nullable Object> all =
        new HashMap<>(
            DefinitionJson.parse(
                json, List.of("streams", "view", "webhook", "sql", "park", READS)));
    boolean parks = !Boolean.FALSE.equals(all.get("park"));
    if (all.get("webhook") instanceof Map<?, ?> webhook && !webhook.containsKey("corrections")) {
      Map<Object, @Nullable Object> skipping = new HashMap<>(webhook);
      skipping.put("corrections", false);
      all.put("webhook", skipping);
    }
    return definition(all, parks, name -> ViewDefinition.parse(String.valueOf(all.get(READS))));
  }

  private static SinkDefinition definition(
      Map<String, @Nullable Object> all, boolean parks, Function<String, ViewDefinition> views) {
    requireOne(all, "streams", "view");
    requireOne(all, "webhook", "sql");
    Destination destination =
        all.get("sql") == null ? webhook(all.get("webhook")) : sql(all.get("sql"));
    if (all.get("view") == null) {
      return new SinkDefinition(
          DefinitionJson.streams(all.get("streams")), null, null, destination, parks);
    }
    if (destination instanceof Webhook) {
      throw wrong("view", all.get("view"), "it only with sql; give a webhook streams");
    }
    String view = text("view", all.get("view"), "the name of a view");
    ViewDefinition reads = views.apply(view).forTables();
    return new SinkDefinition(reads.streams(), view, reads, destination, parks);
  }

  private static void requireOne(Map<String, @Nullable Object> all, String one, String other) {
    if ((all.get(one) == null) == (all.get(other) == null)) {
      throw new InvalidInputException(
          "definition: got %s, want either %s or %s"
              .formatted(all.get(one) == null ? "neither" : "both", one, other));
    }
  }

  private static OptionalLong start(@Nullable Object value) {
    if (value == null || "beginning".equals(value)) {
      return OptionalLong.of(0);
    }
    try {
      return "now".equals(value)
          ? OptionalLong.empty()
          : OptionalLong.of(EventTime.micros(OffsetDateTime.parse(value.toString()).toInstant()));
    } catch (DateTimeException | ArithmeticException e) {
      throw wrong("start", value, "beginning, now or an RFC 3339 time");
    }
  }

  private static Webhook webhook(@Nullable Object value) {
    Map<String, @Nullable Object> all =
        only(
            "webhook.",
            members("webhook", value, Integer.MAX_VALUE),
            List.of("url", "secret", "format", "batch", "headers", "timeout", "corrections"));
    Format format = format(all.get("format"));
    Object secret = all.get("secret");
    Object corrections = all.get("corrections");
    return new Webhook(
        url(all.get("url")),
        secret == null && !format.needsSecret() ? null : file("webhook.secret", secret),
        format,
        batch(all.get("batch")),
        headers(all.get("headers")),
        timeout(all.get("timeout")),
        corrections == null ? null : flag("webhook.corrections", corrections));
  }

  /** The error does not quote the URL, which may hold a token. */
  private static URI url(@Nullable Object value) {
    String want = "an http or https URL without a login, a fragment or .. in its path";
    String text = text("webhook.url", value, want);
    try {
      URI url = new URI(new URI(text).toASCIIString());
      if (text.length() <= MAX_URL_CHARS
          && text.matches("(?i)https?://.*")
          && url.getHost() != null
          && url.getPort() <= 65_535
          && url.getRawUserInfo() == null
          && url.getRawFragment() == null
          && !ESCAPING_PATH.matcher(url.getRawPath()).find()) {
        return url;
      }
    } catch (URISyntaxException e) {
      // The error below covers a malformed URL too.
    }
    throw new InvalidInputException("webhook.url: got an unfit URL (not shown), want " + want);
  }

  /** The error does not quote the value, which may be the secret itself. */
  private static String file(String field, @Nullable Object value) {
    if (value instanceof String name
        && FILE.matcher(name).matches()
        && !name.startsWith("whsec_")) {
      return name;
    }
    throw new InvalidInputException(
        "%s: got %s, want the name of a file in the folder parley.sinks.secrets"
            .formatted(field, value == null ? "nothing" : "what may be a secret itself"));
  }

  private static Format format(@Nullable Object value) {
    return value == null
        ? Format.JSON
        : Arrays.stream(Format.values())
            .filter(one -> one.label().equals(value))
            .findFirst()
            .orElseThrow(
                () -> wrong("webhook.format", value, "json, cloudevents, splunk or elastic"));
  }

  private static int batch(@Nullable Object value) {
    String text = value == null ? "1" : value.toString();
    if (!text.matches("[1-9][0-9]{0,3}") || Integer.parseInt(text) > MAX_BATCH) {
      throw wrong("webhook.batch", value, "1 to " + MAX_BATCH);
    }
    return Integer.parseInt(text);
  }

  private static SortedMap<String, String> headers(@Nullable Object value) {
    SortedMap<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    members("webhook.headers", value, MAX_HEADERS)
        .forEach(
            (name, file) -> {
              if (!HEADER.matcher(name).matches()
                  || OWN_HEADER.matcher(name).matches()
                  || headers.containsKey(name)) {
                throw wrong(
                    "webhook.headers",
                    name,
                    "each header's name once, and none that the node sets itself");
              }
              headers.put(name, file("webhook.headers." + name, file));
            });
    return Collections.unmodifiableSortedMap(headers);
  }

  private static Duration timeout(@Nullable Object value) {
    try {
      Duration timeout = value == null ? TIMEOUT : Durations.parse(value.toString());
      if (timeout.toMillis() >= 100 && timeout.compareTo(MAX_TIMEOUT) <= 0) {
        return timeout;
      }
    } catch (DateTimeException | ArithmeticException e) {
      // The error below covers a malformed duration too.
    }
    throw wrong("webhook.timeout", value, "a duration from 100ms to 2m, such as 15s");
  }

  private static Sql sql(@Nullable Object value) {
    Map<String, @Nullable Object> all =
        only(
            "sql.",
            members("sql", value, Integer.MAX_VALUE),
            List.of("dataSource", "schema", "table"));
    String table = sqlName("sql.table", all.get("table"));
    if (table.toLowerCase(Locale.ROOT).startsWith("parley_sinks")) {
      throw wrong("sql.table", table, "another name, because the sinks keep their cursors there");
    }
    return new Sql(
        text("sql.dataSource", all.get("dataSource"), "a name from parley.sinks.data-sources"),
        all.get("schema") == null ? null : sqlName("sql.schema", all.get("schema")),
        table);
  }

  private static String sqlName(String field, @Nullable Object value) {
    String want =
        "a name of 1 to %d bytes without control characters".formatted(MAX_SQL_NAME_BYTES);
    String name = text(field, value, want);
    if (name.getBytes(UTF_8).length > MAX_SQL_NAME_BYTES
        || name.codePoints()
            .anyMatch(
                c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE)) {
      throw wrong(field, name, want);
    }
    return name;
  }

  private static String text(String field, @Nullable Object value, String want) {
    if (value instanceof String text && !text.isBlank()) {
      return text;
    }
    throw wrong(field, value, want);
  }
}
