package io.parley.cli.sink;

import static io.parley.cli.support.CommandException.refuse;

import com.google.gson.JsonObject;
import io.parley.cli.remote.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A sink's definition as options. The node checks the values, and fills in the defaults. */
final class DefinitionOptions {
  @Option(
      names = "--stream",
      paramLabel = "STREAM",
      split = ",",
      description = "Deliver the entries of these streams, given as names or patterns.")
  List<String> streams = new ArrayList<>();

  @Option(names = "--view", paramLabel = "VIEW", description = "Write this view's rows to a table.")
  @Nullable String view;

  @Option(
      names = "--webhook",
      paramLabel = "URL",
      description =
          "Post to this URL. If it holds a token, use JSON, because other users can see arguments.")
  @Nullable String url;

  @Option(
      names = "--secret",
      paramLabel = "NAME",
      description =
          "Sign with the secrets in this file of the nodes' folder parley.sinks.secrets. Optional for splunk and elastic.")
  @Nullable String secret;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description = "Post json, cloudevents, splunk or elastic (default: json).")
  @Nullable String format;

  @Option(
      names = "--batch",
      paramLabel = "N",
      description =
          "The most entries in a request. Above 1, json and cloudevents are arrays (default: 1).")
  @Nullable Integer batch;

  @Option(
      names = "--header",
      paramLabel = "HEADER=NAME",
      description =
          "Send a header whose value is in this file of parley.sinks.secrets. Repeat it for others.")
  List<String> headers = new ArrayList<>();

  @Option(
      names = "--webhook-timeout",
      paramLabel = "DURATION",
      description = "How long the receiver may take (default: 15s).")
  @Nullable String timeout;

  @Option(
      names = "--corrections",
      description = "Also post the corrections that void or replace entries.")
  boolean corrections;

  @Option(
      names = "--skip-corrections",
      description = "Leave corrections out. Otherwise a webhook waits at one.")
  boolean skipCorrections;

  @Option(names = "--table", paramLabel = "TABLE", description = "Write to this SQL table.")
  @Nullable String table;

  @Option(
      names = "--data-source",
      paramLabel = "NAME",
      description = "The table's database, as parley.sinks.data-sources names it.")
  @Nullable String dataSource;

  @Option(
      names = "--schema",
      paramLabel = "SCHEMA",
      description = "The table's schema (default: that of the connection).")
  @Nullable String schema;

  @Option(
      names = "--start",
      paramLabel = "START",
      description = "Where a new sink begins: " + Start.HELP + " (default: beginning).")
  @Nullable String start;

  @Option(
      names = "--park",
      description =
          "Set an entry that the target refuses aside, and go on. By default, wait at it.")
  boolean park;

  @Option(names = "--paused", description = "Create it paused, so that you can test it first.")
  boolean paused;

  boolean anyGiven() {
    return !streams.isEmpty() || anyOf(view, start) || park || paused || forWebhook() || forTable();
  }

  Fields definition() {
    refuse(streams.isEmpty() == (view == null), "give either --stream or --view");
    refuse(forWebhook() && forTable(), "give the options of either a webhook or a table, not both");
    refuse(
        !forWebhook() && !forTable(), "give --webhook and --secret, or --table and --data-source");
    return (view == null ? Fields.of("streams", streams) : Fields.of("view", view))
        .with(forWebhook() ? "webhook" : "sql", forWebhook() ? webhook() : sql())
        .with("start", start == null ? null : Start.parse("--start", start))
        .with("park", park ? true : null)
        .with("paused", paused ? true : null);
  }

  private boolean forWebhook() {
    return anyOf(url, secret, format, batch, timeout)
        || !headers.isEmpty()
        || corrections
        || skipCorrections;
  }

  private boolean forTable() {
    return anyOf(table, dataSource, schema);
  }

  private static boolean anyOf(@Nullable Object... values) {
    return Stream.of(values).anyMatch(Objects::nonNull);
  }

  private JsonObject webhook() {
    refuse(view != null, "--view needs a table; give a webhook --stream");
    boolean unsigned = "splunk".equals(format) || "elastic".equals(format);
    refuse(
        url == null || (secret == null && !unsigned),
        "a webhook needs --webhook URL, and --secret with the name of a file in the nodes' folder parley.sinks.secrets");
    refuse(corrections && skipCorrections, "give either --corrections or --skip-corrections");
    return Fields.of()
        .with("url", url)
        .with("secret", secret)
        .with("format", format)
        .with("batch", batch)
        .with("timeout", timeout)
        .with("corrections", (corrections || skipCorrections) ? corrections : null)
        .with("headers", headers.isEmpty() ? null : headerFiles())
        .json();
  }

  /**
   * Maps each header to the file with its value. The errors do not quote the argument, because a
   * user may have put a token there.
   */
  private JsonObject headerFiles() {
    JsonObject files = new JsonObject();
    for (String header : headers) {
      String[] parts = header.split("=", 2);
      refuse(
          parts.length < 2 || !parts[0].matches("[\\w-]+"),
          "--header: got another text, want HEADER=NAME with the name of a file in the nodes' folder parley.sinks.secrets");
      refuse(files.has(parts[0]), "--header: got a header twice, want each once");
      files.addProperty(parts[0], parts[1]);
    }
    return files;
  }

  private JsonObject sql() {
    refuse(table == null || dataSource == null, "a table needs --table and --data-source");
    return Fields.of()
        .with("dataSource", dataSource)
        .with("table", table)
        .with("schema", schema)
        .json();
  }
}
