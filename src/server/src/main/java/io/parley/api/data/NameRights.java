package io.parley.api.data;

import io.parley.access.Rights;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.node.error.MergeConflictException;
import io.parley.node.writer.Write;
import io.parley.persistence.query.NamedPage;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Applies a caller's rights to writes and lists of named items. */
@NullMarked
public final class NameRights {
  /** The response fields that describe the caller's own write, and nothing that was there. */
  private static final List<String> OWN_FIELDS =
      List.of(
          "name",
          "set",
          "member",
          "map",
          "key",
          "stamp",
          "origin",
          "timestamp",
          "mediaType",
          "size",
          "expires");

  /** Reads the items with one prefix. */
  interface Pages<T> {
    NamedPage<T> read(String prefix, String after, int max);
  }

  private NameRights() {}

  /** Refuses a forbidden write, and hides the value from a caller who may only write it. */
  public static <T> DataWrite<T> write(Rights rights, String name, DataWrite<T> write) {
    rights.requireWriteName(name);
    if (rights.mayReadName(name)) {
      return write;
    }
    return new DataWrite<>(
        withoutConflictDetail(name, write.write()),
        result -> ownFields(write.json().apply(result).build()),
        // Another fingerprint, so that a reader's idempotency key does not replay its response.
        Stream.<Object>concat(Stream.of("write-only"), write.request().stream()).toList());
  }

  /**
   * Replaces the message of a conflict, because that of an overflow would reveal the counter's
   * total.
   */
  private static <T> Write<T> withoutConflictDetail(String name, Write<T> write) {
    return new Write<>(
        batch -> {
          try {
            return write.operation().stage(batch);
          } catch (MergeConflictException e) {
            // The node refuses all writes with this exception, which reveals nothing about the
            // value.
            if (batch.refusesWritesWith(e)) {
              throw e;
            }
            throw new MergeConflictException(
                "The write conflicts with the value of %s, which the caller may not read."
                    .formatted(Quoted.of(name)));
          }
        },
        write.bytes());
  }

  /** The part of a write's response that the caller may see. */
  static JsonObjectBuilder shown(Rights rights, String name, JsonObjectBuilder response) {
    return rights.mayReadName(name) ? response : ownFields(response.build());
  }

  private static JsonObjectBuilder ownFields(JsonObject response) {
    JsonObjectBuilder json = Json.object();
    OWN_FIELDS.stream()
        .filter(response::containsKey)
        .forEach(field -> json.add(field, response.get(field)));
    return json;
  }

  /**
   * A page of the readable items. It reads one readable prefix after the other, so hidden names are
   * neither scanned nor put into a cursor.
   */
  static <T> NamedPage<T> page(
      Rights rights, NamedList list, Pages<T> pages, Function<T, String> name) {
    if (rights.mayReadName(list.prefix())) {
      return pages.read(list.prefix(), list.after(), list.limit());
    }
    List<T> items = new ArrayList<>();
    for (String prefix : rights.readablePrefixes(list.prefix())) {
      // The prefixes are sorted, so earlier pages have covered those before the cursor.
      boolean resumed = list.after().startsWith(prefix);
      if (!resumed && prefix.compareTo(list.after()) < 0) {
        continue;
      }
      // A full page still reads one item, to learn whether it is the last page.
      int max = Math.max(1, list.limit() - items.size());
      NamedPage<T> page = pages.read(prefix, resumed ? list.after() : "", max);
      items.addAll(page.items());
      if (items.size() > list.limit()) {
        return NamedPage.first(list.limit(), items, name);
      }
      if (page.next().isPresent()) {
        return new NamedPage<>(items, page.next());
      }
    }
    return new NamedPage<>(items, Optional.empty());
  }
}
