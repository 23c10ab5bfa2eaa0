package io.parley.app.sink.http;

import io.parley.api.cloudevents.CloudEventFeed;
import io.parley.api.log.EntryJson;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.app.sink.EntryFormat;
import io.parley.app.sink.Message;
import io.parley.app.sink.SinkDefinition;
import io.parley.replica.internal.Provenance;
import jakarta.json.JsonObjectBuilder;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Writes the JSON that a webhook gets for an entry: the entry as the feed shows it, with its
 * webhook id, in the envelope of the sink's format.
 */
public final class WebhookBodies implements EntryFormat {
  @Override
  public byte[] write(Message message, String webhookId, SinkDefinition.Format format) {
    return switch (format) {
      case JSON -> entry(message, webhookId, Json.object());
      case CLOUDEVENTS -> cloudEvent(message, webhookId);
      case SPLUNK -> splunkEvent(time(message), entry(message, webhookId, Json.object()));
      case ELASTIC ->
          entry(message, webhookId, Json.object().add("@timestamp", Times.rfc3339(time(message))));
    };
  }

  private static byte[] entry(Message message, String webhookId, JsonObjectBuilder first) {
    first.add("webhookId", webhookId);
    corrected(message).ifPresent(id -> first.add("correctsWebhookId", id));
    return EntryJson.of(message.entry(), message.conflict(), first);
  }

  private static byte[] cloudEvent(Message message, String webhookId) {
    byte[] event = CloudEventFeed.event(message.entry(), message.conflict(), webhookId);
    if (!message.isCorrection()) {
      return event;
    }
    // Splicing is safe: the node made this JSON, a non-empty object without these members.
    String members =
        ",\"parleycorrection\":true"
            + corrected(message).map(id -> ",\"parleycorrects\":\"" + id + "\"").orElse("");
    String text = new String(event, StandardCharsets.UTF_8);
    return (text.substring(0, text.lastIndexOf('}')) + members + "}")
        .getBytes(StandardCharsets.UTF_8);
  }

  private static Optional<String> corrected(Message message) {
    return Optional.ofNullable(message.corrects()).map(Message::webhookId);
  }

  /** When the entry was first appended, which may be long before it came from a site. */
  private static long time(Message message) {
    Provenance from = message.entry().attributes().from();
    return from == null ? message.original().timestamp() : from.timestamp();
  }

  private static byte[] splunkEvent(long micros, byte[] entry) {
    String head = "{\"time\":" + BigDecimal.valueOf(micros, 6).toPlainString() + ",\"event\":";
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(head.getBytes(StandardCharsets.US_ASCII));
    out.writeBytes(entry);
    out.write('}');
    return out.toByteArray();
  }
}
