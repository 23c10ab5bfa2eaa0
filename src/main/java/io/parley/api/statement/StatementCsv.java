package io.parley.api.statement;

import io.parley.api.csv.CsvRequest;
import io.parley.api.csv.CsvWriter;
import io.parley.api.view.ViewCsv;
import io.parley.api.view.ViewJson;
import io.parley.statement.Statement;
import io.parley.view.EventTime;
import io.parley.view.Period;
import io.parley.view.ViewDefinition;
import io.parley.view.ViewLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** All pages of a statement, or of what is unbilled, as one table. It reads when it is written. */
public final class StatementCsv {
  private final StatementQuery query;

  public StatementCsv(StatementQuery query) {
    this.query = query;
  }

  /** A line that is gone leaves a row with the status {@code erased}, and no key or value. */
  public CsvRequest.Table statement(String period, String number) {
    return csv -> {
      Statement statement = query.find(period, number);
      Breakdown breakdown = query.breakdown(statement.heading().definition());
      int limit = query.limit(ViewLimits.GROUPS);
      write(
          new Rows(csv, breakdown, statement.period(), number),
          StatementJson.status(statement) + (statement.summary().partial() ? "-partial" : ""),
          after -> query.lines(statement, breakdown, after, limit));
    };
  }

  /** Its rows have the status {@code unbilled}, and no number. */
  public CsvRequest.Table unbilled(String name) {
    return csv -> {
      Period period = query.named(name);
      Breakdown breakdown = query.breakdown(query.books().definition());
      int limit = query.limit(ViewLimits.GROUPS);
      write(
          new Rows(csv, breakdown, period, null),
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
        rows.item(status, item);
      }
      for (int i = 0; i < page.erased(); i++) {
        rows.erased();
      }
      rows.csv().flush();
      after = page.next();
    } while (after != null);
  }

  private record Rows(CsvWriter csv, Breakdown breakdown, Period period, @Nullable String number) {
    void header() throws IOException {
      ViewDefinition view = breakdown.view();
      List<String> columns =
          new ArrayList<>(List.of("period", "number", "status", "start", "end", "key"));
      breakdown.by().forEach(dimension -> columns.add(ViewJson.name(view, dimension)));
      view.values().forEach(value -> columns.add(value.name()));
      csv.header(columns);
    }

    void item(String status, Breakdown.Item item) throws IOException {
      begin(status);
      csv.text(item.key());
      for (String text : item.group()) {
        csv.text(text);
      }
      for (int i = 0; i < item.values().size(); i++) {
        ViewCsv.value(csv, breakdown.view().values().get(i), item.values().get(i));
      }
      csv.endRow();
    }

    void erased() throws IOException {
      begin("erased");
      for (int i = 0; i < 1 + breakdown.by().size() + breakdown.view().values().size(); i++) {
        csv.text(null);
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
