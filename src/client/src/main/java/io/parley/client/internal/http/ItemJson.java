package io.parley.client.internal.http;

import io.parley.client.SetMember;
import io.parley.client.Stored;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemType;
import io.parley.text.internal.UsualTime;
import java.math.BigInteger;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Decodes the items in a node's responses and events. */
public final class ItemJson {
  private ItemJson() {}

  /** The path of all items of a type, which is also their field in a shared read. */
  public static String plural(ItemType type) {
    return switch (type) {
      case COUNTER -> "counters";
      case MAXIMUM -> "maxima";
      case REGISTER -> "registers";
      case SET -> "sets";
      case MAP -> "maps";
    };
  }

  /** An item of a list, a shared read or a watch. */
  public static Item of(ItemType type, JsonObject item) {
    return switch (type) {
      case COUNTER, MAXIMUM -> new Item.Amount(new BigInteger(item.text("value")));
      case REGISTER -> new Item.RegisterValue(stored(item));
      case SET ->
          new Item.Member(
              new SetMember(
                  item.text("member"),
                  item.text("version"),
                  time(item.text("timestamp")),
                  item.find("expires").map(ItemJson::time)));
      case MAP -> {
        // The item itself is the latest value, and its rivals follow from newer to older.
        List<Stored<byte[]>> values = new ArrayList<>(List.of(stored(item)));
        values.addAll(item.objects("rivals", ItemJson::stored));
        yield new Item.Values(item.text("version"), values);
      }
    };
  }

  /** The response to a read of one item. */
  public static Item of(ItemType type, HttpResponse<byte[]> response) {
    if (type != ItemType.REGISTER) {
      return of(type, Calls.object(response));
    }
    // The ETag is the stamp in quotes.
    String tag = response.headers().firstValue("ETag").orElseThrow();
    return new Item.RegisterValue(
        new Stored<>(
            response.body(),
            tag.substring(1, tag.length() - 1),
            time(response.headers().firstValue("Parley-Timestamp").orElseThrow()),
            response.headers().firstValue("Parley-Expires").map(ItemJson::time)));
  }

  private static Stored<byte[]> stored(JsonObject value) {
    return new Stored<>(
        value.payload(),
        value.text("stamp"),
        time(value.text("timestamp")),
        value.find("expires").map(ItemJson::time));
  }

  /** Parses a node's timestamp, and tries the quick parser for its usual form first. */
  private static Instant time(String text) {
    Instant usual = UsualTime.parse(text);
    return usual == null ? Instant.parse(text) : usual;
  }
}
