package io.parley.app.sink.http;

import io.parley.access.Rights;
import io.parley.api.definition.DefinitionType;
import io.parley.api.group.GroupJson;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.api.text.WarningJson;
import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.service.SinkStatus;
import io.parley.app.sink.service.Sinks;
import io.parley.archive.format.Layout;
import io.parley.replica.internal.kind.Definition;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.Optional;

/**
 * The JSON of a sink.
 *
 * @param admin whether the caller may see a webhook's whole URL, which may hold a token
 */
record SinkJson(SinkStatus sink, Rights rights, boolean admin) implements DefinitionType.Visible {
  @Override
  public Definition stored() {
    return sink.stored();
  }

  @Override
  public JsonObject definition() {
    SinkDefinition definition = sink.definition();
    if (definition == null) {
      // This release cannot tell which parts are confidential.
      return admin ? DefinitionType.Visible.super.definition() : JsonValue.EMPTY_JSON_OBJECT;
    }
    JsonObjectBuilder json = definition.json();
    if (!admin && definition.destination() instanceof SinkDefinition.Webhook webhook) {
      json.add(
          "webhook",
          Json.object()
              .add("url", webhook.origin())
              .add("format", Json.label(webhook.format()))
              .add("batch", webhook.batch()));
    }
    return json.build();
  }

  @Override
  public JsonObjectBuilder status() {
    JsonObjectBuilder json = Json.object().add("state", Json.label(sink.state()));
    Optional.ofNullable(sink.node()).ifPresent(node -> json.add("node", node));
    json.add("group", Sinks.groupOf(stored().name()));
    Optional.ofNullable(sink.group())
        .map(group -> group.definition().from())
        .filter(from -> from != 0)
        .ifPresent(from -> json.add("start", Times.rfc3339(from)));
    json.add("lag", GroupJson.lag(sink.lag())).add("parked", sink.parked());
    Optional.ofNullable(sink.failure()).ifPresent(failure -> json.add("error", error(failure)));
    Optional.ofNullable(sink.problem()).ifPresent(problem -> json.add("problem", shown(problem)));
    sink.blocker().ifPresent(entry -> json.add("stoppedAt", entry(entry)));
    if (sink.skipped().entries() > 0) {
      json.add("skipped", GroupJson.skipped(sink.skipped()));
    }
    if (sink.loss().rows() > 0 || sink.loss().erasures()) {
      json.add(
          "lost",
          Json.object().add("rows", sink.loss().rows()).add("erasures", sink.loss().erasures()));
    }
    if (sink.isUnverified()) {
      WarningJson.add(json.add("unverified", true), sink.doubts());
    }
    return sink.overrun() == 0 ? json : json.add("overrun", Times.rfc3339(sink.overrun()));
  }

  private static JsonObjectBuilder entry(SinkStatus.Blocker entry) {
    return Json.object()
        .add("ref", entry.ref().toString())
        .add("stream", entry.stream())
        .add("origin", entry.ref().origin().toString())
        .add("sequence", entry.sequence());
  }

  private JsonObjectBuilder error(SinkStatus.Failure failure) {
    JsonObjectBuilder json =
        Json.object()
            .add("message", shown(failure.message()))
            .add("node", failure.node())
            .add("time", Times.rfc3339(failure.time()))
            .add("since", Times.rfc3339(failure.since()))
            .add("current", failure.isCurrent());
    return failure.isCurrent()
        ? json.add("tries", failure.tries()).add("retry", Times.rfc3339(failure.retry()))
        : json;
  }

  /**
   * Hides the streams that the caller may not read. An error can name one as part of an archived
   * object's name.
   */
  private String shown(String message) {
    return Layout.hidingStreams(message, rights::mayReadStream);
  }
}
