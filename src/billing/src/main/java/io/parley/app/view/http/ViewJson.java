package io.parley.app.view.http;

import io.parley.api.http.Paging;
import io.parley.api.log.EntryJson;
import io.parley.api.text.Json;
import io.parley.app.view.EntryReader;
import io.parley.app.view.EventTime;
import io.parley.app.view.Measure;
import io.parley.app.view.Reading;
import io.parley.app.view.Rejections;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.Revision;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.Columns;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Slice;
import io.parley.app.view.query.Total;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.service.View;
import io.parley.entry.FirstWrite;
import io.parley.replica.Entry;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The results of views, as clients see them. */
public final class ViewJson {
  private static final String CONFLICT = "An earlier entry has its identity, with other content";

  private ViewJson() {}

  static <T> byte[] page(
      View.Result<ResultPage<T>> result, Function<T, byte[]> item, JsonObjectBuilder notes) {
    String next = result.value().next();
    JsonObjectBuilder end = next == null ? Json.object() : Json.object().add("next", next);
    end.add("more", next != null).addAll(notes);
    return Paging.bytes(
        result.value().items(), item, result.partial() ? end.add("partial", true) : end);
  }

  static byte[] total(ViewDefinition view, TotalsQuery query, Total total) {
    JsonObjectBuilder json = Json.object();
    if (query.window() != null) {
      json.add("start", EventTime.format(total.start(), view.zone()))
          .add("end", EventTime.format(total.end(), view.zone()));
    }
    JsonObjectBuilder fields = Json.object();
    for (int i = 0; i < query.by().size(); i++) {
      int dimension = query.by().get(i);
      // The key, stream and site have negative numbers, and are members of the total itself.
      (dimension < 0 ? json : fields).add(name(view, dimension), text(total.group().get(i)));
    }
    JsonObjectBuilder values = Json.object();
    for (int i = 0; i < query.values().size(); i++) {
      values.add(query.derivation().name(view, query.values().get(i)), text(total.values().get(i)));
    }
    return Json.bytes(json.add("fields", fields).add("values", values));
  }

  /** The name of an element of {@link TotalsQuery#by}. */
  public static String name(ViewDefinition view, int dimension) {
    return switch (dimension) {
      case Selection.KEY -> "key";
      case Selection.STREAM -> "stream";
      case Selection.SITE -> "site";
      default -> view.fields().get(dimension).name();
    };
  }

  static byte[] entry(
      ViewDefinition view, ViewQuery.Found found, Slice slice, boolean withPayload) {
    JsonObjectBuilder json = reading(view, slice.columns(), found.row().reading());
    if (!withPayload) {
      Entry entry = found.entry();
      return Json.bytes(
          ScopedJson.withoutPayload(EntryJson.withoutPayload(entry, false, withSite(entry, json))));
    }
    return slice.isAll() ? item(found.entry(), json) : item(found.entry(), json, ScopedJson::entry);
  }

  /** An entry in any list of a view, which begins with the fields of {@code json}. */
  static byte[] item(Entry entry, JsonObjectBuilder json) {
    return item(entry, json, UnaryOperator.identity());
  }

  private static byte[] item(
      Entry entry, JsonObjectBuilder json, UnaryOperator<JsonObjectBuilder> shown) {
    return EntryJson.ofEvent(
        entry, EntryReader.event(entry).orElse(entry), withSite(entry, json), shown);
  }

  private static JsonObjectBuilder withSite(Entry entry, JsonObjectBuilder json) {
    String site = FirstWrite.site(entry);
    return site == null ? json : json.add("site", site);
  }

  /** The fields that a view adds to an entry that it counts. */
  static JsonObjectBuilder reading(ViewDefinition view, Columns shown, Reading reading) {
    JsonObjectBuilder json =
        Json.object().add("eventTime", EventTime.format(reading.time(), view.zone()));
    String key = reading.key();
    if (key != null) {
      json.add("viewKey", key);
    }
    JsonObjectBuilder fields = Json.object();
    for (int i : shown.fieldPositions(view)) {
      fields.add(view.fields().get(i).name(), texts(reading.fields().get(i)));
    }
    JsonObjectBuilder values = Json.object();
    for (int i : shown.valuePositions(view)) {
      Measure measure = view.values().get(i);
      if (measure.kind() != Measure.Kind.COUNT) {
        values.add(measure.name(), texts(reading.values().get(i)));
      }
    }
    return json.add("fields", fields).add("values", values);
  }

  static byte[] rejected(ViewQuery.Found found) {
    ViewRow row = found.row();
    return item(
        found.entry(),
        Json.object().add("outcome", Json.label(row.status())).add("reason", reason(row)));
  }

  /** Why a listed row is not counted. */
  static String reason(ViewRow row) {
    if (row.status() == ViewRow.Status.CONFLICT && row.correction() != null) {
      return Revision.NO_CREDIT;
    }
    String rejection = row.reading().rejection();
    return row.status() == ViewRow.Status.CONFLICT || rejection == null
        ? CONFLICT
        : Rejections.plain(rejection);
  }

  public static JsonValue text(@Nullable String text) {
    return text == null ? JsonValue.NULL : Json.PROVIDER.createValue(text);
  }

  private static JsonValue texts(List<String> texts) {
    return texts.size() > 1
        ? Json.strings(texts).build()
        : text(texts.isEmpty() ? null : texts.get(0));
  }
}
