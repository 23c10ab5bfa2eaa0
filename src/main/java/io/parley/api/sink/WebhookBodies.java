package io.parley.api.sink;

import io.parley.api.cloudevents.CloudEventFeed;
import io.parley.api.log.EntryJson;
import io.parley.api.text.Json;
import io.parley.sink.EntryFormat;
import io.parley.sink.Message;
import io.parley.sink.SinkDefinition;
import jakarta.enterprise.context.ApplicationScoped;

/** A webhook gets an entry as the feed has it, with its id. */
@ApplicationScoped
public class WebhookBodies implements EntryFormat {
  @Override
  public byte[] write(Message message, String webhookId, SinkDefinition.Format format) {
    return format == SinkDefinition.Format.JSON
        ? EntryJson.of(
            message.entry(), message.conflict(), Json.object().add("webhookId", webhookId))
        : CloudEventFeed.event(message.entry(), message.conflict(), webhookId);
  }
}
