package io.parley.api.log;

import io.parley.api.http.Cursor;
import io.parley.api.stream.Payloads;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.crdt.Origin;
import io.parley.node.state.Appended;
import io.parley.persistence.query.LogPosition;
import io.parley.replica.Entry;
import jakarta.json.JsonObjectBuilder;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Log entries and answers to appends, as clients see them. */
public final class EntryJson {
  private static final byte[] ITEMS = "{\"items\":[".getBytes(StandardCharsets.US_ASCII);
  private static final char LIST = 'e';
  private static final Pattern PLACE = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18}) (.+)");

  private EntryJson() {}

  static byte[] of(Entry entry) {
    return Payloads.object(
        Json.object()
            .add("origin", entry.origin().toString())
            .add("sequence", entry.sequence())
            .add("timestamp", Times.rfc3339(entry.timestamp()))
            .add("mediaType", entry.mediaType())
            .add("size", entry.payload().length),
        entry.mediaType(),
        entry.payload());
  }

  /** The array of these entries, and the fields after it. */
  public static byte[] page(List<Entry> entries, JsonObjectBuilder behind) {
    ByteArrayOutputStream page = new ByteArrayOutputStream();
    page.writeBytes(ITEMS);
    for (int i = 0; i < entries.size(); i++) {
      if (i > 0) {
        page.write(',');
      }
      page.writeBytes(of(entries.get(i)));
    }
    page.write(']');
    byte[] fields = Json.bytes(behind);
    if (fields.length > 2) {
      page.write(',');
    }
    page.write(fields, 1, fields.length - 1);
    return page.toByteArray();
  }

  /** The position after an entry in log order. */
  public static String cursor(Entry entry) {
    return Cursor.encode(
        LIST, "%d %d %s".formatted(entry.timestamp(), entry.sequence(), entry.origin()));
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

  public static JsonObjectBuilder one(Appended appended) {
    return Json.object()
        .add("origin", appended.origin().toString())
        .add("sequence", appended.first())
        .add("timestamp", Times.rfc3339(appended.timestamp()));
  }

  public static JsonObjectBuilder many(Appended appended) {
    return Json.object()
        .add("origin", appended.origin().toString())
        .add("first", appended.first())
        .add("last", appended.last())
        .add("count", appended.count());
  }
}
