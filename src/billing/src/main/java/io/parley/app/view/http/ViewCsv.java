package io.parley.app.view.http;

import io.parley.api.csv.CsvRequest;
import io.parley.api.csv.CsvWriter;
import io.parley.api.http.Paging;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.app.view.EntryReader;
import io.parley.app.view.EventTime;
import io.parley.app.view.Measure;
import io.parley.app.view.Omissions;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Total;
import io.parley.app.view.query.TotalsQuery;
import io.parley.replica.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes a view's totals, entries or rejected entries as one CSV table, fetching page after page.
 */
public final class ViewCsv {
  private interface Cells<T> {
    void write(CsvWriter csv, T item) throws IOException;
  }

  private static final List<String> REFERENCE = List.of("origin", "sequence");

  private final ViewQuery query;
  private final ViewDefinition view;

  /** The positions of the fields and of the values that the caller may see. */
  private final List<Integer> fields;

  private final List<Integer> values;

  ViewCsv(ViewQuery query) {
    this.query = query;
    this.view = query.definition();
    this.fields = query.columns().fieldPositions(view);
    this.values = query.columns().valuePositions(view);
  }

  CsvRequest.Table totals() {
    TotalsQuery totals = query.totalsQuery();
    int asked = query.totalsLimit(ViewLimits.GROUPS);
    // Each page of sorted or running totals adds up all groups again, so those use the largest
    // pages.
    int limit =
        totals.sort().isEmpty() && !totals.derivation().isRunning() ? asked : ViewLimits.GROUPS;
    List<String> columns =
        new ArrayList<>(totals.window() == null ? List.of() : List.of("start", "end"));
    totals.by().forEach(dimension -> columns.add(ViewJson.name(view, dimension)));
    totals.values().forEach(index -> columns.add(totals.derivation().name(view, index)));
    return new CsvRequest.Table() {
      private Map<String, String> headers = Map.of();

      @Override
      public void writeTo(CsvWriter out) throws IOException {
        table(columns, this::page, (csv, total) -> total(csv, totals, total)).writeTo(out);
      }

      private ResultPage<Total> page(@Nullable String after) {
        ViewQuery.Totals page = query.totals(totals, after, limit);
        headers = headersOf(page.omissions(), !page.warnings().isEmpty());
        return page.page().value();
      }

      @Override
      public Map<String, String> headers() {
        return headers;
      }
    };
  }

  /** The header that says what the totals lack, for which a table has no place. */
  private static Map<String, String> headersOf(Omissions omissions, boolean warnings) {
    String counts = "rejected=" + omissions.rejected() + ", conflicts=" + omissions.conflicts();
    String flags =
        omissions.doubts().stream()
                .sorted()
                .map(doubt -> ", " + doubt.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .collect(Collectors.joining())
            + (warnings ? ", warnings" : "");
    return omissions.isEmpty() && !warnings ? Map.of() : Map.of("Parley-Omitted", counts + flags);
  }

  private void total(CsvWriter csv, TotalsQuery totals, Total total) throws IOException {
    if (totals.window() != null) {
      csv.literal(EventTime.format(total.start(), view.zone()));
      csv.literal(EventTime.format(total.end(), view.zone()));
    }
    for (String text : total.group()) {
      csv.text(text);
    }
    for (int i = 0; i < total.values().size(); i++) {
      int slot = totals.values().get(i);
      if (totals.derivation().isDerived(slot)) {
        csv.numberOrText(total.values().get(i));
      } else {
        value(csv, view.values().get(slot), total.values().get(i));
      }
    }
  }

  /** Writes one value of a total. */
  public static void value(CsvWriter csv, Measure measure, @Nullable String text)
      throws IOException {
    if (measure.kind() == Measure.Kind.LATEST) {
      csv.numberOrText(text);
    } else {
      csv.number(text);
    }
  }

  CsvRequest.Table entries() {
    int limit = entriesLimit();
    List<String> columns = new ArrayList<>(List.of("time", "key", "stream", "site"));
    query.columns().fields(view).forEach(field -> columns.add(field.name()));
    query.columns().values(view).stream()
        .filter(value -> value.kind() != Measure.Kind.COUNT)
        .forEach(value -> columns.add(value.name()));
    columns.addAll(REFERENCE);
    if (query.showsPayloads()) {
      columns.addAll(CsvWriter.PAYLOAD);
    }
    return table(
        columns, after -> query.withEntries(query.search(after, limit)).value(), this::entry);
  }

  private void entry(CsvWriter csv, ViewQuery.Found found) throws IOException {
    Reading reading = found.row().reading();
    csv.literal(EventTime.format(reading.time(), view.zone()));
    csv.text(reading.key());
    csv.text(found.entry().stream());
    csv.text(found.row().site());
    for (int i : fields) {
      csv.text(cell(reading.fields().get(i)));
    }
    for (int i : values) {
      Measure.Kind kind = view.values().get(i).kind();
      List<String> value = reading.values().get(i);
      if (kind.readsNumbers() && value.size() == 1) {
        csv.number(value.get(0));
      } else if (kind == Measure.Kind.LATEST) {
        csv.numberOrText(cell(value));
      } else if (kind != Measure.Kind.COUNT) {
        csv.text(cell(value));
      }
    }
    referenceAndPayload(csv, found.entry());
  }

  CsvRequest.Table rejected() {
    int limit = entriesLimit();
    List<String> columns =
        new ArrayList<>(List.of("timestamp", "key", "stream", "site", "outcome", "reason"));
    columns.addAll(REFERENCE);
    columns.addAll(CsvWriter.PAYLOAD);
    return table(
        columns,
        after -> query.withEntries(query.listed(after, limit)).value(),
        (csv, found) -> {
          csv.literal(Times.rfc3339(found.entry().timestamp()));
          csv.text(found.entry().attributes().key());
          csv.text(found.entry().stream());
          csv.text(found.row().site());
          csv.literal(Json.label(found.row().status()));
          csv.text(ViewJson.reason(found.row()));
          referenceAndPayload(csv, found.entry());
        });
  }

  private int entriesLimit() {
    if (query.allowsPartial()) {
      throw RequestException.invalid(
          "partial: got true, want it only for JSON, because CSV cannot say that it is partial");
    }
    return Paging.limit(query.parameter("limit"), Paging.MAX, Paging.MAX);
  }

  private void referenceAndPayload(CsvWriter csv, Entry entry) throws IOException {
    csv.text(entry.origin().toString());
    csv.number(Long.toString(entry.sequence()));
    if (query.showsPayloads()) {
      csv.payload(EntryReader.event(entry).orElse(entry));
    }
  }

  /** Several texts are a JSON array, because any separator could be part of one. */
  private static @Nullable String cell(List<String> texts) {
    if (texts.size() > 1) {
      return Json.strings(texts).build().toString();
    }
    return texts.isEmpty() ? null : texts.get(0);
  }

  private <T> CsvRequest.Table table(
      List<String> columns, Function<@Nullable String, ResultPage<T>> pages, Cells<T> cells) {
    return csv -> {
      csv.header(columns);
      String after = query.parameter("after");
      do {
        ResultPage<T> page = pages.apply(after);
        for (T item : page.items()) {
          cells.write(csv, item);
          csv.endRow();
        }
        csv.flush();
        after = page.next();
      } while (after != null);
    };
  }
}
