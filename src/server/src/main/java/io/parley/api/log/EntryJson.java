package io.parley.api.log;

import io.parley.api.http.Cursor;
import io.parley.api.http.Paging;
import io.parley.api.stream.FeedCursor;
import io.parley.api.stream.Payloads;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.entry.CorrectionBody;
import io.parley.entry.FirstWrite;
import io.parley.entry.Original;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogPosition;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Feed;
import io.parley.replica.Identity;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Corrections;
import jakarta.json.JsonObjectBuilder;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Log entries and answers to appends, as clients see them. */
public final class EntryJson {

  /** Marks the cursors of lists of entries; see {@link Cursor}. */
  private static final char LIST = 'e';

  /** The key in such a cursor: an entry's timestamp, sequence and origin. */
  private static final Pattern PLACE = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18}) (.+)");

  private EntryJson() {}

  /** An item of this page of the feed. */
  static byte[] of(Entry entry, Feed page) {
    return of(entry, page.isConflict(entry));
  }

  private static byte[] of(Entry entry, boolean conflict) {
    return of(entry, conflict, Json.object());
  }

  /** An item that begins with the fields of {@code json}. */
  public static byte[] of(Entry entry, boolean conflict, JsonObjectBuilder json) {
    JsonObjectBuilder fields = withoutPayload(entry, conflict, json);
    return entry.hasBody()
        ? Payloads.object(fields, entry.mediaType(), entry.payload())
        : Json.bytes(fields);
  }

  /**
   * An entry with the payload of {@code event}, such as a correction with its replacement.
   *
   * @param shown chooses among the fields before the payload
   */
  public static byte[] ofEvent(
      Entry entry, Entry event, JsonObjectBuilder json, UnaryOperator<JsonObjectBuilder> shown) {
    JsonObjectBuilder fields =
        shown.apply(
            withoutPayload(entry, false, json)
                .add("mediaType", event.mediaType())
                .add("size", event.header().size()));
    return event.hasBody()
        ? Payloads.object(fields, event.mediaType(), event.payload())
        : Json.bytes(fields);
  }

  private static JsonObjectBuilder correction(Entry entry, CorrectionBody body) {
    return Json.object()
        .add("reason", body.reason())
        .add("by", body.by())
        .add("time", Times.rfc3339(FirstWrite.time(entry)))
        .add("corrects", body.corrects().json())
        .add("void", body.replacement() == null);
  }

  /** Adds the members that precede the payload to {@code json}. */
  public static JsonObjectBuilder withoutPayload(
      Entry entry, boolean conflict, JsonObjectBuilder json) {
    json.add("origin", entry.origin().toString())
        .add("sequence", entry.sequence())
        .add("timestamp", Times.rfc3339(entry.timestamp()))
        .add("stream", entry.stream());
    EntryAttributes attributes = entry.attributes();
    addIfPresent(json, "key", attributes.key());
    addIfPresent(json, "writer", attributes.writer());
    addIfPresent(json, "copyOf", attributes.copyOf());
    addIdentity(json, attributes.identity());
    if (conflict) {
      json.add("conflict", true);
    }
    json.add("mediaType", entry.mediaType()).add("size", entry.header().size());
    if (Corrections.isCorrection(entry.mediaType(), entry.attributes().writer())) {
      json.add(
          "correction",
          CorrectionBody.in(entry).map(body -> correction(entry, body)).orElseGet(Json::object));
    }
    addAbsence(json, entry);
    Provenance from = attributes.from();
    return from == null ? json : json.add("from", from(entry, from));
  }

  private static void addIdentity(JsonObjectBuilder json, @Nullable Identity identity) {
    if (identity != null) {
      addIfPresent(json, "id", identity.id());
      addIfPresent(json, "source", identity.source());
      if (identity.sequence() > 0) {
        json.add("sourceSequence", identity.sequence());
      }
    }
  }

  /** The original of a copy from another cluster. */
  private static JsonObjectBuilder from(Entry copy, Provenance from) {
    JsonObjectBuilder json =
        Json.object()
            .add("site", from.site())
            .add("origin", from.origin().toString())
            .add("sequence", from.sequence())
            .add("timestamp", Times.rfc3339(from.timestamp()));
    EntryAttributes original = originalAttributes(copy);
    addIfPresent(json, "writer", original.writer());
    addIdentity(json, original.identity());
    return json;
  }

  private static EntryAttributes originalAttributes(Entry copy) {
    try {
      return Original.of(copy).map(one -> one.entry().attributes()).orElse(EntryAttributes.NONE);
    } catch (IllegalArgumentException e) {
      // An import can bring a copy whose proof has an unknown form. That must not stop every reader
      // of the feed, so the original's attributes are left out.
      return EntryAttributes.NONE;
    }
  }

  /** Says why an entry has no body, if so. */
  public static void addAbsence(JsonObjectBuilder json, Entry entry) {
    Absence absence = entry.absence();
    if (absence != null) {
      json.add(Json.label(absence.cause()), absence(absence));
    }
  }

  static JsonObjectBuilder absence(Absence absence) {
    JsonObjectBuilder json = Json.object().add("time", Times.rfc3339(absence.time()));
    addIfPresent(json, "reason", absence.reason());
    return json;
  }

  private static void addIfPresent(JsonObjectBuilder json, String name, @Nullable String value) {
    if (value != null) {
      json.add(name, value);
    }
  }

  /** A page of the feed. */
  public static byte[] feed(Feed feed) {
    return feed(
        feed, Json.object().add("next", FeedCursor.encode(feed.next())).add("more", feed.more()));
  }

  /** The same, with these fields after the items. */
  static byte[] feed(Feed feed, JsonObjectBuilder fields) {
    return Paging.bytes(feed.entries(), entry -> of(entry, feed), fields);
  }

  /**
   * A page of a list, in either direction.
   *
   * @param archived whether the list leaves out archived entries
   */
  public static byte[] list(LogPage page, boolean archived) {
    return list(page, archived, entry -> of(entry, false));
  }

  /** The same, with another form of its items. */
  public static byte[] list(LogPage page, boolean archived, Function<Entry, byte[]> item) {
    JsonObjectBuilder next = listFields(archived);
    if (page.more()) {
      next.add(
          "next",
          cursor(
              Objects.requireNonNullElseGet(
                  page.passed(),
                  () -> LogPosition.of(page.entries().get(page.entries().size() - 1)))));
    }
    return Paging.bytes(page.entries(), item, next);
  }

  /** A page of the latest entries, with the feed's cursor at the end of the log. */
  public static byte[] latest(LogPage page, VersionVector end, boolean archived) {
    JsonObjectBuilder fields =
        listFields(archived).add("feed", FeedCursor.encode(end)).add("more", page.more());
    LogPosition passed = page.passed();
    if (passed != null) {
      fields.add("before", passed.origin() + "/" + passed.sequence());
    }
    return Paging.bytes(page.entries(), entry -> of(entry, false), fields);
  }

  private static JsonObjectBuilder listFields(boolean archived) {
    return archived ? Json.object().add("archived", true) : Json.object();
  }

  /** The position after an entry in log order. */
  private static String cursor(LogPosition entry) {
    return Cursor.encode(
        LIST, "%s %s %s".formatted(entry.timestamp(), entry.sequence(), entry.origin()));
  }

  public static LogPosition position(String cursor) {
    Matcher place = PLACE.matcher(Cursor.decode(LIST, cursor));
    if (!place.matches()) {
      throw Cursor.notOne(cursor);
    }
    try {
      return new LogPosition(
          Long.parseLong(place.group(1)),
          Origin.parse(place.group(3)),
          Long.parseLong(place.group(2)));
    } catch (IllegalArgumentException e) {
      throw Cursor.notOne(cursor);
    }
  }
}
