package io.parley.app.statement.http;

import io.parley.api.csv.CsvRequest;
import io.parley.api.csv.CsvWriter;
import io.parley.api.http.QueryFlag;
import io.parley.api.text.Times;
import io.parley.app.statement.Statement;
import io.parley.app.view.EventTime;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.http.ViewCsv;
import io.parley.app.view.http.ViewJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** All pages of a statement, or of what is unbilled, as one table. It reads when it is written. */
public record StatementCsv(StatementQuery query) {
  private static final List<String> OWN_COLUMNS =
      List.of("period", "number", "status", "start", "end", "key");

  /** They tell apart two statements with one number. No field or value has a dot in its name. */
  private static final List<String> ID_COLUMNS = List.of("statement.id", "statement.opened");

  /** A line that is gone leaves a row with the status {@code erased}, and no key or value. */
  public CsvRequest.Table statement(String period, String number) {
    return csv -> {
      Statement statement = query.find(period, number);
      Breakdown breakdown = query.breakdown(statement.heading().definition());
      int limit = query.limit(ViewLimits.GROUPS);
      List<String> ids =
          QueryFlag.of("ids", query.parameter("ids"))
              ? List.of(statement.id(), Times.rfc3339(statement.summary().place().opened()))
              : List.of();
      write(
          new Rows(csv, breakdown, statement.period(), number, ids),
          StatementJson.status(statement) + (statement.summary().partial() ? "-partial" : ""),
          after -> query.lines(statement, breakdown, after, limit));
    };
  }

  /** Its rows have the status {@code unbilled} or {@code unbilled-partial}, and no number. */
  public CsvRequest.Table unbilled(String name) {
    return csv -> {
      Period period = query.named(name);
      Breakdown breakdown = query.breakdown(query.books().definition().at(period));
      int limit = query.limit(ViewLimits.GROUPS);
      write(
          new Rows(csv, breakdown, period, null, List.of()),
          "unbilled",
          after -> query.unbilledLines(period, breakdown, after, limit));
    };
  }

  private void write(
      Rows rows, String status, Function<@Nullable String, StatementQuery.Page> pages)
      throws IOException {
    rows.header();
    String after = query.parameter("after");
    do {
      StatementQuery.Page page = pages.apply(after);
      for (Breakdown.Item item : page.items()) {
        rows.item(page.omissions().isEmpty() ? status : status + "-partial", item);
      }
      for (int i = 0; i < page.erased(); i++) {
        rows.erased();
      }
      rows.csv().flush();
      after = page.next();
    } while (after != null);
  }

  /**
   * @param ids the cells of {@link #ID_COLUMNS}, or none
   */
  private record Rows(
      CsvWriter csv,
      Breakdown breakdown,
      Period period,
      @Nullable String number,
      List<String> ids) {
    void header() throws IOException {
      ViewDefinition view = breakdown.view();
      List<String> columns = new ArrayList<>(OWN_COLUMNS);
      breakdown
          .by()
          .forEach(dimension -> columns.add(column("fields.", ViewJson.name(view, dimension))));
      breakdown.values().forEach(value -> columns.add(column("values.", value.name())));
      if (!ids.isEmpty()) {
        columns.addAll(ID_COLUMNS);
      }
      csv.header(columns);
    }

    /** A column's name, with the prefix if the plain name is one of {@link #OWN_COLUMNS}. */
    private static String column(String prefix, String name) {
      return OWN_COLUMNS.contains(name) ? prefix + name : name;
    }

    void item(String status, Breakdown.Item item) throws IOException {
      begin(status);
      csv.text(item.key());
      for (String text : item.group()) {
        csv.text(text);
      }
      for (int i = 0; i < item.values().size(); i++) {
        ViewCsv.value(csv, breakdown.values().get(i), item.values().get(i));
      }
      end();
    }

    void erased() throws IOException {
      begin("erased");
      // The key, the groups and the values are all empty.
      for (int i = 0; i < 1 + breakdown.by().size() + breakdown.values().size(); i++) {
        csv.text(null);
      }
      end();
    }

    private void end() throws IOException {
      for (String id : ids) {
        csv.literal(id);
      }
      csv.endRow();
    }

    private void begin(String status) throws IOException {
      csv.literal(period.name());
      csv.number(number);
      csv.literal(status);
      csv.literal(EventTime.format(period.start(), breakdown.view().zone()));
      csv.literal(EventTime.format(period.end(), breakdown.view().zone()));
    }
  }
}
