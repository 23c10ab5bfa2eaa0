package io.parley.api.cloudevents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.http.MediaTypes;
import io.parley.api.http.TextBody;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.JsonMembers;
import io.parley.api.text.JsonString;
import io.parley.api.text.Times;
import io.parley.entry.FirstWrite;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.Feed;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** A page of the feed as a batch of CloudEvents. */
public final class CloudEventFeed {
  public static final String MEDIA_TYPE = "application/cloudevents-batch+json";

  private static final String CONFLICT = "parleyconflict";
  private static final String SITE = "parleysite";
  private static final String WEBHOOK_ID = "parleywebhookid";

  /** Servers limit a response's head to 8 KiB, and {@code Parley-Cursor} needs room too. */
  private static final int MAX_CURSOR_CHARS = 4096;

  private CloudEventFeed() {}

  public static byte[] batch(Feed page) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write('[');
    for (Entry entry : page.entries()) {
      if (out.size() > 1) {
        out.write(',');
      }
      out.writeBytes(event(entry, page.isConflict(entry)));
    }
    out.write(']');
    return out.toByteArray();
  }

  /** Labels a batch. An array has no place for the cursor, so it goes into a header. */
  public static Response response(Response page, String next, boolean more) {
    if (next.length() > MAX_CURSOR_CHARS) {
      throw new RequestException(
          ProblemKind.NOT_ACCEPTABLE,
          "The cursor has %d characters, but Parley-Next holds at most %d. Read the feed as %s."
              .formatted(next.length(), MAX_CURSOR_CHARS, MediaTypes.JSON));
    }
    return Response.fromResponse(page)
        .type(MEDIA_TYPE)
        .header("Parley-Next", next)
        .header("Parley-More", more)
        .build();
  }

  static byte[] event(Entry entry, boolean conflict) {
    byte[] event = stored(entry).orElseGet(() -> wrapped(entry));
    String site = FirstWrite.site(entry);
    event = site == null ? event : with(event, SITE, JsonString.of(site));
    return conflict ? with(event, CONFLICT, Json.bytes(JsonValue.TRUE)) : event;
  }

  /** An event for a webhook, whose receiver needs an id that all copies of the entry share. */
  public static byte[] event(Entry entry, boolean conflict, String webhookId) {
    return with(event(entry, conflict), WEBHOOK_ID, JsonString.of(webhookId));
  }

  /**
   * Sets one of Parley's attributes, and replaces any that the event has under that name. Otherwise
   * a writer could pose as another site, hide a conflict, or make a receiver drop another entry as
   * a repeat.
   */
  private static byte[] with(byte[] event, String attribute, byte[] json) {
    Map<String, String> members = JsonMembers.byName(TextBody.text(event));
    String own = members.remove(attribute);
    if (own == null) {
      return EventData.withMember(event, attribute, json);
    }
    if (own.equals(new String(json, UTF_8))) {
      return event;
    }
    // The names of a valid event's members need no escapes.
    StringJoiner rest = new StringJoiner(",", "{", "}");
    members.forEach((name, value) -> rest.add("\"" + name + "\":" + value));
    return EventData.withMember(rest.toString().getBytes(UTF_8), attribute, json);
  }

  /**
   * The entry's payload if it is a valid CloudEvent. It is validated again, because any append may
   * claim the media type, and one invalid event would fail a consumer's whole batch.
   */
  private static Optional<byte[]> stored(Entry entry) {
    if (!entry.hasBody()
        || !MediaTypes.essence(entry.mediaType()).equals(StructuredEvent.MEDIA_TYPE)) {
      return Optional.empty();
    }
    try {
      return Optional.of(StructuredEvent.parse(entry.payload()).json());
    } catch (RequestException e) {
      return Optional.empty();
    }
  }

  /** Makes a CloudEvent of an entry that is not one itself, or whose body is gone. */
  private static byte[] wrapped(Entry entry) {
    String type = MediaTypes.valid(entry.mediaType()) ? entry.mediaType() : MediaTypes.BYTES;
    String sequence = Long.toString(entry.sequence());
    JsonObjectBuilder attributes =
        Json.object()
            .add(ContextAttributes.SPEC_VERSION, ContextAttributes.VERSION)
            .add(ContextAttributes.ID, sequence)
            .add(ContextAttributes.SOURCE, "urn:parley:origin:" + entry.origin())
            .add(ContextAttributes.TYPE, entry.stream())
            .add(ContextAttributes.TIME, Times.rfc3339(entry.timestamp()))
            .add(ContextAttributes.CONTENT_TYPE, type)
            // Consumers compare this CloudEvents extension as text, so it is padded with zeros.
            .add("sequence", "0".repeat(20 - sequence.length()) + sequence);
    String key = entry.attributes().key();
    if (key != null) {
      attributes.add(ContextAttributes.KEY, key);
    }
    Absence absence = entry.absence();
    if (absence != null) {
      attributes
          .add("parleyabsent", Json.label(absence.cause()))
          .add("parleyabsenttime", Times.rfc3339(absence.time()));
      Optional.ofNullable(absence.reason())
          .ifPresent(reason -> attributes.add("parleyabsentreason", reason));
    }
    return EventData.event(attributes, type, entry.hasBody() ? entry.payload() : new byte[0]);
  }
}
