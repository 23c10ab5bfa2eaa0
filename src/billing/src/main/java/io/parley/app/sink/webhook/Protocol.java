package io.parley.app.sink.webhook;

import io.parley.app.sink.SinkDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import io.parley.outbound.HttpCalls.Response;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The request body that one kind of webhook receiver expects, and the meaning of its responses. */
interface Protocol {
  /** An entry in the sink's format, and its {@code webhookId}. */
  record Item(String id, byte[] json) {}

  static Protocol of(SinkDefinition.Webhook webhook) {
    boolean array = webhook.batch() > 1;
    return switch (webhook.format()) {
      case JSON -> new Plain("application/json", array);
      case CLOUDEVENTS ->
          new Plain(
              array ? "application/cloudevents-batch+json" : "application/cloudevents+json", array);
      case SPLUNK -> new SplunkCollector();
      case ELASTIC -> new ElasticBulk();
    };
  }

  String mediaType();

  byte[] body(List<Item> items);

  /** How much of the response to a request of this size must be read. */
  default int responseBytes(int items, int requestBytes) {
    return Poster.RESPONSE_BYTES;
  }

  default Receipt read(Response response, int items) {
    return Receipt.of(response);
  }

  /** The members of a response's body; none if it is not a JSON object. */
  static Map<String, @Nullable Object> members(Response response) {
    try {
      return DefinitionJson.parse(response.text());
    } catch (InvalidInputException e) {
      return Map.of();
    }
  }

  /** One entry or an array of entries, for a receiver that takes all of them or none. */
  record Plain(String mediaType, boolean array) implements Protocol {
    @Override
    public byte[] body(List<Item> items) {
      if (!array) {
        return items.get(0).json();
      }
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      for (Item item : items) {
        out.write(out.size() == 0 ? '[' : ',');
        out.writeBytes(item.json());
      }
      out.write(']');
      return out.toByteArray();
    }
  }
}
