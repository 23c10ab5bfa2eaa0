package io.parley.api.sink;

import io.parley.api.cloudevents.CloudEventFeed;
import io.parley.api.log.EntryJson;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.replica.internal.Provenance;
import io.parley.sink.EntryFormat;
import io.parley.sink.Message;
import io.parley.sink.SinkDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.JsonObjectBuilder;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;

/** A webhook gets an entry as the feed has it, with its id. */
@ApplicationScoped
public class WebhookBodies implements EntryFormat {
  @Override
  public byte[] write(Message message, String webhookId, SinkDefinition.Format format) {
    return switch (format) {
      case JSON -> entry(message, webhookId, Json.object());
      case CLOUDEVENTS -> CloudEventFeed.event(message.entry(), message.conflict(), webhookId);
      case SPLUNK -> splunkEvent(time(message), entry(message, webhookId, Json.object()));
      case ELASTIC ->
          entry(message, webhookId, Json.object().add("@timestamp", Times.rfc3339(time(message))));
    };
  }

  private static byte[] entry(Message message, String webhookId, JsonObjectBuilder first) {
    return EntryJson.of(message.entry(), message.conflict(), first.add("webhookId", webhookId));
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
