package io.parley.app.sink.service;

import io.parley.app.sink.EntryFormat;
import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.Target;
import io.parley.app.sink.service.sql.SqlTarget;
import io.parley.app.sink.webhook.AllowedUrls;
import io.parley.app.sink.webhook.Poster;
import io.parley.app.sink.webhook.Secrets;
import io.parley.app.sink.webhook.WebhookTarget;
import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import io.parley.node.config.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Makes the targets that this node's settings allow. Thread-safe.
 *
 * @param poster is asked only once there is a webhook
 * @param time in microseconds since the epoch
 */
public record Targets(
    Settings settings,
    EntryFormat formats,
    Supplier<Poster> poster,
    SqlTarget.DataSources dataSources,
    LongSupplier time) {

  /** Connects to nothing. Throws an {@link InvalidInputException} if the settings forbid it. */
  Target of(String name, SinkDefinition definition, Sinks.Parts parts) {
    if (definition.destination() instanceof SinkDefinition.Webhook webhook) {
      if (!new AllowedUrls(settings.get(SinkSettings.URLS)).allow(webhook.url())) {
        throw new InvalidInputException(
            "webhook.url: got a URL of %s, want one whose scheme, host, port and first path segments are those of a prefix in this node's setting %s"
                .formatted(webhook.origin(), SinkSettings.URLS.name()));
      }
      return new WebhookTarget(webhook, definition.parks(), secrets(), formats, poster.get(), time);
    }
    SinkDefinition.Sql sql = (SinkDefinition.Sql) definition.destination();
    List<String> allowed = settings.get(SinkSettings.DATA_SOURCES);
    if (!allowed.contains(sql.dataSource())) {
      throw DefinitionJson.wrong(
          "sql.dataSource",
          sql.dataSource(),
          "one in this node's setting %s, which has %s"
              .formatted(SinkSettings.DATA_SOURCES.name(), allowed.isEmpty() ? "none" : allowed));
    }
    return table(name, definition, parts);
  }

  /** A new target for a sink with a table. */
  SqlTarget table(String name, SinkDefinition definition, Sinks.Parts parts) {
    return new SqlTarget(
        name,
        (SinkDefinition.Sql) definition.destination(),
        definition.reads(),
        dataSources,
        parts.log(definition.view()));
  }

  /** As {@link #of}, and also reads the secret files. */
  void check(String name, SinkDefinition definition, Sinks.Parts parts) {
    of(name, definition, parts);
    if (definition.destination() instanceof SinkDefinition.Webhook webhook) {
      Path folder = secrets();
      try {
        var _ = new Secrets(folder, webhook);
      } catch (IllegalArgumentException e) {
        throw new InvalidInputException(String.valueOf(e.getMessage()), e);
      }
    }
  }

  private Path secrets() {
    return settings
        .get(SinkSettings.SECRETS)
        .orElseThrow(
            () ->
                new InvalidInputException(
                    "webhook.secret: got a name, want this node's setting %s to give its folder"
                        .formatted(SinkSettings.SECRETS.name())));
  }
}
