package io.parley.app.sink;

import io.parley.app.view.ViewDefinition;
import io.parley.json.DefinitionJson;
import io.parley.replica.StreamPattern;
import jakarta.json.JsonObjectBuilder;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a <b>sink</b>, which delivers log entries to a webhook or to a SQL table. A
 * table gets either the whole entries of some streams, or the rows of a view.
 *
 * @param streams the streams to deliver; for a view, the streams that it reads
 * @param view the name of the view; null if the sink delivers whole entries
 * @param reads the view's definition, which its table's rows follow. The stored one is from when
 *     the sink was defined
 * @param parks whether an entry that the target refuses is set aside. Otherwise the sink waits
 */
public record SinkDefinition(
    List<StreamPattern> streams,
    @Nullable String view,
    @Nullable ViewDefinition reads,
    Destination destination,
    boolean parks) {
  /** The kind under which it is stored. */
  public static final String KIND = "sink";

  public sealed interface Destination permits Webhook, Sql {}

  /**
   * A URL to post to.
   *
   * @param secret the name of the file with the signing secrets; null: requests are not signed
   * @param batch the most entries in a request
   * @param headers by a header's name, the name of the file with its value
   * @param corrections whether it gets corrections too; null if nobody has said so
   */
  public record Webhook(
      URI url,
      @Nullable String secret,
      Format format,
      int batch,
      SortedMap<String, String> headers,
      Duration timeout,
      @Nullable Boolean corrections)
      implements Destination {

    /** Without the path and query, which may hold a token. */
    public String origin() {
      return url.getScheme() + "://" + url.getRawAuthority();
    }
  }

  /**
   * A table of a server's data source.
   *
   * @param schema null: the connection's
   */
  public record Sql(String dataSource, @Nullable String schema, String table)
      implements Destination {}

  public enum Format {
    JSON,
    CLOUDEVENTS,
    SPLUNK,
    ELASTIC;

    /** Splunk and Elasticsearch verify no signature. */
    boolean needsSecret() {
      return this == JSON || this == CLOUDEVENTS;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A definition as an administrator sends it. {@code start} and {@code paused} apply only when the
   * sink is created.
   *
   * @param start the least timestamp of its entries; empty: now
   */
  public record Request(SinkDefinition definition, OptionalLong start, boolean paused) {
    /**
     * Reads the body of a request.
     *
     * @param views gives a view's definition by its name
     * @throws InvalidInputException naming the field that is wrong
     */
    public static Request parse(String json, Function<String, ViewDefinition> views) {
      return SinkParser.request(json, views);
    }
  }

  /** Reads the result of {@link #stored}, or throws an {@link InvalidInputException}. */
  public static SinkDefinition read(String stored) {
    return SinkParser.stored(stored);
  }

  /**
   * Returns this sink with the view's present definition, if that only changes {@link #reads} from
   * some billing period on. After any other change, it returns this sink as it is.
   */
  public SinkDefinition following(ViewDefinition present) {
    if (reads == null || present.earlier().isEmpty()) {
      return this;
    }
    ViewDefinition next = present.forTables();
    return next.continues(reads)
        ? new SinkDefinition(streams, view, next, destination, parks)
        : this;
  }

  /**
   * The view's oldest version, from before any change that applies from some period on. A sink's
   * table is identified by hashes of this version, so that it stays the same table when, for
   * example, a price changes from March on.
   */
  public static ViewDefinition first(ViewDefinition view) {
    return view.earlier().isEmpty() ? view : view.earlier().get(0).definition();
  }

  public String stored() {
    // A stored sink parks unless it says otherwise, which is the opposite of a request.
    JsonObjectBuilder json = parks ? json().remove("park") : json().add("park", false);
    if (destination instanceof Webhook webhook && !Boolean.TRUE.equals(webhook.corrections())) {
      // In the same way, a stored webhook skips corrections unless it says otherwise.
      JsonObjectBuilder stored = json(webhook);
      json.add(
          "webhook",
          webhook.corrections() == null
              ? stored.addNull("corrections")
              : stored.remove("corrections"));
    }
    return (reads == null ? json : json.add(SinkParser.READS, reads.stored())).build().toString();
  }

  /** The form that {@link Request#parse} reads, with the defaults filled in. */
  public JsonObjectBuilder json() {
    JsonObjectBuilder json =
        view == null
            ? DefinitionJson.object().add("streams", DefinitionJson.strings(patterns()))
            : DefinitionJson.object().add("view", view);
    if (parks) {
      json.add("park", true);
    }
    return destination instanceof Webhook webhook
        ? json.add("webhook", json(webhook))
        : json.add("sql", json((Sql) destination));
  }

  private static JsonObjectBuilder json(Webhook webhook) {
    JsonObjectBuilder headers = DefinitionJson.object();
    webhook.headers().forEach(headers::add);
    JsonObjectBuilder json = DefinitionJson.object().add("url", webhook.url().toString());
    if (webhook.secret() != null) {
      json.add("secret", webhook.secret());
    }
    if (webhook.corrections() != null) {
      json.add("corrections", webhook.corrections());
    }
    return json.add("format", webhook.format().label())
        .add("batch", webhook.batch())
        .add("headers", headers)
        .add("timeout", webhook.timeout().toString());
  }

  private static JsonObjectBuilder json(Sql sql) {
    JsonObjectBuilder json = DefinitionJson.object().add("dataSource", sql.dataSource());
    if (sql.schema() != null) {
      json.add("schema", sql.schema());
    }
    return json.add("table", sql.table());
  }

  /** The stream patterns, sorted as in the definition of the sink's consumer group. */
  public List<String> patterns() {
    return streams.stream().map(StreamPattern::text).sorted().toList();
  }
}
