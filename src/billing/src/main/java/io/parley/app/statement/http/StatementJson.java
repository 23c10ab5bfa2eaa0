package io.parley.app.statement.http;

import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.api.text.WarningJson;
import io.parley.app.statement.Records;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.statement.service.AccountWarnings;
import io.parley.app.statement.service.ClosingNotes;
import io.parley.app.statement.service.PeriodStatus;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.ClosedBounds;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.http.ScopedJson;
import io.parley.app.view.http.ViewJson;
import io.parley.app.view.query.Columns;
import io.parley.app.view.query.Slice;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObjectBuilder;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Periods and statements, as a caller with this slice sees them. A link gets no accounts, which
 * cannot be divided by key.
 */
record StatementJson(Slice slice) {
  private static final StatementJson WHOLE = new StatementJson(Slice.ALL);

  private JsonObjectBuilder account(JsonObjectBuilder account) {
    return slice.isAll() ? Json.object().add("account", account) : Json.object();
  }

  JsonObjectBuilder period(ViewDefinition view, PeriodStatus status) {
    JsonObjectBuilder json =
        Json.object()
            .add("period", status.period().name())
            .addAll(bounds(view, status.period()))
            .add("state", Json.label(status.state()))
            .add("billed", status.billed())
            .add("unbilled", status.unbilled())
            .add("rejected", status.rejected());
    json.addAll(count("credits", status.credits()))
        .add("partial", status.isPartial())
        .addAll(account(AccountJson.brief(status.account())));
    status.due().ifPresent(due -> json.add("due", Times.rfc3339(due)));
    return json.add("overdue", status.overdue())
        .add("missing", Json.strings(status.missing()))
        .add("statements", Json.array(status.statements(), this::statement));
  }

  /** With its account by site. */
  JsonObjectBuilder detailed(ViewDefinition view, PeriodStatus status) {
    return period(view, status).addAll(account(AccountJson.bySite(status.account())));
  }

  static JsonObjectBuilder closed(Statements.Closed closed, ClosingNotes notes) {
    Set<Warning> warnings = new LinkedHashSet<>(notes.warnings(closed.statement()));
    if (!closed.created()) {
      warnings.addAll(notes.warnings(closed.statement().period()));
    } else {
      warnings.addAll(notes.ofTheMoment(closed.statement()));
    }
    JsonObjectBuilder json = WHOLE.statement(closed.statement(), warnings);
    if (!closed.supplements().isEmpty()) {
      json.add("supplements", Json.array(closed.supplements(), WHOLE::statement));
    }
    return json;
  }

  static JsonObjectBuilder bounds(ViewDefinition view, Period period) {
    ClosedBounds.Bounds bounds = view.bounds(period);
    return Json.object().add("start", bounds.start()).add("end", bounds.end());
  }

  /** Of a statement that is not superseded. */
  static String status(Statement statement) {
    return statement.isSealed() ? "final" : "provisional";
  }

  /** With only the warnings that follow from its summary, which cost no query. */
  JsonObjectBuilder statement(Statement statement) {
    return statement(statement, List.of());
  }

  private JsonObjectBuilder statement(Statement statement, Collection<Warning> further) {
    return WarningJson.add(
        summary(statement),
        Stream.concat(further.stream(), AccountWarnings.of(statement).stream()).toList());
  }

  private JsonObjectBuilder summary(Statement statement) {
    Summary summary = statement.summary();
    ViewDefinition view = statement.heading().definition();
    JsonObjectBuilder json =
        statement
            .heading()
            .title()
            .add("status", status(statement))
            .add("id", statement.id())
            .add("opened", Times.rfc3339(summary.place().opened()))
            .addAll(bounds(view, statement.period()))
            .add("closed", Times.rfc3339(statement.stamp().timestamp()))
            .add("node", statement.stamp().origin().node());
    Columns shown = slice.columns();
    if (!shown.cover(view)) {
      json.add("narrowed", true);
    }
    String by = summary.by();
    if (by != null) {
      json.add("by", by);
    }
    return json.add("forced", summary.forced())
        .add("missing", Json.strings(summary.missing()))
        .add("partial", summary.partial())
        .add("entries", summary.figures().entries())
        .addAll(count("credited", summary.figures().credited()))
        .add("keys", summary.figures().keys())
        .add("rejected", summary.figures().rejected())
        .add("repeats", summary.figures().repeats())
        .addAll(account(AccountJson.brief(summary.account())))
        .add(
            "values",
            Records.values(shown.values(view), shown.ofValues(view, summary.figures().values())))
        .add("origin", statement.stamp().origin().toString())
        .add("sequence", statement.sequence());
  }

  JsonObjectBuilder superseded(Statement statement) {
    return summary(statement).add("status", "superseded");
  }

  /** With what it takes to compute the statement again. */
  JsonObjectBuilder detailed(Statement statement, boolean showsPayloads, List<Warning> further) {
    ViewDefinition view = statement.heading().definition();
    return statement(statement, further)
        .addAll(account(AccountJson.bySite(statement.summary().account())))
        .add(
            "definition",
            slice.isAll()
                ? view.json()
                : ScopedJson.definition(view, slice.columns(), showsPayloads).build())
        .add("logs", Json.array(statement.summary().logs(), Summary.Log::json))
        .add("hash", statement.summary().place().hash().hex());
  }

  static JsonObjectBuilder item(Breakdown breakdown, Period period, Breakdown.Item item) {
    ViewDefinition view = breakdown.view();
    JsonObjectBuilder json = bounds(view, period).add("key", ViewJson.text(item.key()));
    JsonObjectBuilder fields = Json.object();
    for (int i = 0; i < breakdown.by().size(); i++) {
      int dimension = breakdown.by().get(i);
      // The stream and the site have negative numbers, and are members of the item itself.
      (dimension < 0 ? json : fields)
          .add(ViewJson.name(view, dimension), ViewJson.text(item.group().get(i)));
    }
    return json.add("entries", item.entries())
        .addAll(count("credited", item.credited()))
        .add("fields", fields)
        .add("values", Records.values(breakdown.values(), item.values()));
  }

  /** A member that is left out if it is 0. */
  static JsonObjectBuilder count(String name, long count) {
    return count == 0 ? Json.object() : Json.object().add(name, count);
  }

  /** The members that end a page. */
  static JsonObjectBuilder end(@Nullable String next) {
    return (next == null ? Json.object() : Json.object().add("next", next))
        .add("more", next != null);
  }
}
