package io.parley.api.cloudevents;

import io.parley.api.http.MediaTypes;
import io.parley.api.http.TextBody;
import io.parley.api.problem.LocatedException;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.JsonMembers;
import io.parley.api.text.JsonText;
import io.parley.api.text.ParseLimit;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.NewEntry;
import jakarta.json.JsonException;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.stream.JsonParser;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Turns the events of a request into entries of one stream.
 *
 * @param maxBytes of an event as it is stored
 * @param knative whether the request is a {@link KnativeDelivery}
 */
public record CloudEventReader(
    String stream, @Nullable String writer, int maxEvents, int maxBytes, boolean knative) {
  /**
   * The entries, in the order of their events.
   *
   * @param warning names the {@code ce-} headers that were not stored in any entry
   */
  public record Result(List<NewEntry> entries, Optional<String> warning) {}

  /** Reads a request in any mode. One invalid event fails all. */
  public Result read(@Nullable String contentType, CloudEventHeaders headers, byte[] body) {
    return ParseLimit.parse(
        body,
        () ->
            switch (ContentMode.of(contentType)) {
              case BINARY -> single(binary(contentType, headers, body), headers);
              case STRUCTURED -> single(body, headers);
              case BATCHED -> new Result(batch(body), headers.warningBeside(Map.of()));
            });
  }

  private static byte[] binary(
      @Nullable String contentType, CloudEventHeaders headers, byte[] body) {
    JsonObjectBuilder attributes = Json.object();
    headers.attributes().forEach(attributes::add);
    if (contentType == null) {
      return EventData.event(attributes, MediaTypes.BYTES, body);
    }
    String type = MediaTypes.ofBody(contentType);
    boolean json = EventData.isJson(type) && body.length > 0;
    return EventData.event(
        attributes.add(ContextAttributes.CONTENT_TYPE, type),
        type,
        json ? TextBody.payload(MediaTypes.JSON, body) : body);
  }

  private Result single(byte[] json, CloudEventHeaders headers) {
    StructuredEvent event = StructuredEvent.parse(withinLimit(json));
    return new Result(
        List.of(event.toEntry(stream, writer, knative)), headers.warningBeside(event.attributes()));
  }

  /** Validates and reads in one pass. A fault anywhere in the JSON comes before other errors. */
  private List<NewEntry> batch(byte[] body) {
    String text = TextBody.text(body);
    try (JsonParser parser = JsonText.parser(text)) {
      if (parser.next() != JsonParser.Event.START_ARRAY) {
        throw RequestException.invalid(
            "body: got no array, want an array of events, or one event as "
                + StructuredEvent.MEDIA_TYPE);
      }
      List<NewEntry> entries = new ArrayList<>();
      // Each event is stored as it was sent, but the parser's positions are too imprecise to cut it
      // out. So JsonMembers finds each item's text, while the parser reads the same item in step.
      JsonMembers.forEach(text, item -> entries.add(item(parser, entries.size(), item)));
      if (parser.next() != JsonParser.Event.END_ARRAY || parser.hasNext()) {
        throw new JsonException("no end of the array");
      }
      return entries;
    } catch (RuntimeException e) {
      // If the JSON has a fault anywhere, this throws that instead of the first error met.
      TextBody.reject(JsonText.faultOfArray(text));
      throw e;
    }
  }

  private NewEntry item(JsonParser parser, int index, String text) {
    if (index == maxEvents) {
      throw RequestException.tooLarge(
          "body: got more than %d events, want at most that (parley.max-lines)"
              .formatted(maxEvents));
    }
    try {
      byte[] json = withinLimit(text.getBytes(StandardCharsets.UTF_8));
      return StructuredEvent.read(parser, json, text).toEntry(stream, writer, knative);
    } catch (RequestException | InvalidInputException e) {
      throw new LocatedException("event " + (index + 1), e);
    }
  }

  private byte[] withinLimit(byte[] json) {
    if (json.length > maxBytes) {
      throw RequestException.tooLarge(
          "size: got %d bytes as JSON, with attributes and encoded data, want at most %d (parley.max-value)"
              .formatted(json.length, maxBytes));
    }
    return json;
  }
}
