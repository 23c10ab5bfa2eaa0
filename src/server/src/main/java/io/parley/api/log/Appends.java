package io.parley.api.log;

import io.parley.access.Caller;
import io.parley.api.http.Paths;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.node.state.Appended;
import io.parley.replica.EntryAttributes;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What all routes that append share: the writer's name, and the response. */
@NullMarked
public final class Appends {
  private static final int REPLACEMENT = 0xFFFD;

  private Appends() {}

  /** The caller's name as an entry can hold it. A token's subject may be any text. */
  public static @Nullable String writer(Caller caller) {
    StringBuilder name = new StringBuilder();
    caller
        .name()
        .codePoints()
        .limit(EntryAttributes.MAX_CHARS)
        .forEach(c -> name.appendCodePoint(isText(c) ? c : REPLACEMENT));
    return name.isEmpty() ? null : name.toString();
  }

  private static boolean isText(int c) {
    return !Character.isISOControl(c) && Character.getType(c) != Character.SURROGATE;
  }

  public static Response.Status status(Appended appended) {
    return appended.duplicate() ? Response.Status.OK : Response.Status.CREATED;
  }

  public static JsonObjectBuilder one(String stream, Appended appended) {
    JsonObjectBuilder json =
        Json.object()
            .add("origin", appended.origin().toString())
            .add("sequence", appended.sequence())
            .add("timestamp", Times.rfc3339(appended.timestamp()))
            .add("stream", stream)
            .add("duplicate", appended.duplicate());
    return appended.erased() ? json.add("erased", true) : json;
  }

  /** The range of the new entries. If there are none, it names the entry of the first line. */
  public static JsonObjectBuilder many(String stream, List<Appended> all) {
    Appended first = first(all);
    long count = all.stream().filter(one -> !one.duplicate()).count();
    return Json.object()
        .add("origin", first.origin().toString())
        .add("first", first.sequence())
        .add("last", first.sequence() + Math.max(0, count - 1))
        .add("count", count)
        .add("stream", stream)
        .add("duplicate", first.duplicate())
        .addAll(duplicates(all));
  }

  /** The counts of the known entries, and of the erased ones among them if there are any. */
  public static JsonObjectBuilder duplicates(List<Appended> all) {
    JsonObjectBuilder json =
        Json.object().add("duplicates", all.stream().filter(Appended::duplicate).count());
    long erased = all.stream().filter(Appended::erased).count();
    return erased > 0 ? json.add("erased", erased) : json;
  }

  /**
   * 201 if any entry is new, and 200 otherwise.
   *
   * @param base the {@link Paths#base} of the request
   */
  public static Response response(String base, List<Appended> all, JsonObjectBuilder body) {
    Appended first = first(all);
    String entry = Paths.encoded(first.origin().toString()) + "/" + first.sequence();
    return Responses.jsonBuilder(status(first), body)
        .header(HttpHeaders.LOCATION, base + "log/entries/" + entry)
        .build();
  }

  /** The first new entry, or the first of all if they are all duplicates. */
  private static Appended first(List<Appended> all) {
    for (Appended one : all) {
      if (!one.duplicate()) {
        return one;
      }
    }
    return all.get(0);
  }
}
