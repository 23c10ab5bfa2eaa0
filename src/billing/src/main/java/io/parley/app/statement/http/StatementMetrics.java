package io.parley.app.statement.http;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.parley.api.text.Json;
import io.parley.app.statement.service.PeriodStatus;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.ViewRights;
import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.replica.EntryFilter;
import java.util.List;

/** The metrics of the periods that a caller may read, for one scrape. They cost no query. */
public record StatementMetrics(MeterRegistry registry, String view) {

  /**
   * Registers the metrics of each view whose statements the caller may read.
   *
   * @param rights selects the streams that the caller may read
   */
  public static void register(
      MeterRegistry registry, Views views, Statements statements, EntryFilter rights) {
    for (View view : views.known()) {
      if (view.hasPeriods() && ViewRights.covers(rights, view.definition())) {
        List<PeriodStatus> periods = statements.reviewed(view.name());
        if (periods.stream().allMatch(one -> StatementRights.cover(rights, one.statements()))) {
          new StatementMetrics(registry, view.name()).add(periods);
        }
      }
    }
  }

  private void add(List<PeriodStatus> periods) {
    for (PeriodStatus.State state : PeriodStatus.State.values()) {
      gauge(
              "periods",
              "Periods of a view that have entries or statements",
              periods.stream().filter(one -> one.state() == state).count())
          .tag("state", Json.label(state))
          .register(registry);
    }
    gauge(
            "overdue.periods",
            "Periods of a view whose next statement is overdue",
            periods.stream().filter(PeriodStatus::overdue).count())
        .register(registry);
    gauge(
            "unbilled.entries",
            "Entries of closed periods that are in no statement",
            periods.stream()
                .filter(one -> one.state() == PeriodStatus.State.CLOSED)
                .mapToLong(PeriodStatus::unbilled)
                .sum())
        .register(registry);
    gauge(
            "provisional.statements",
            "Statements that are not final yet",
            periods.stream()
                .flatMap(one -> one.statements().stream())
                .filter(one -> !one.isSealed())
                .count())
        .register(registry);
    addFates(
        periods.stream()
            .filter(one -> one.state() != PeriodStatus.State.EXCLUDED)
            .map(one -> one.account().total())
            .toList());
  }

  /** A sum is a lower bound while some period does not know its count. */
  private void addFates(List<Fates> accounts) {
    for (Fate fate : Fate.values()) {
      gauge(
              "period.entries",
              "Entries of a view's periods by what has become of them, as far as that is known",
              accounts.stream().mapToLong(one -> one.count(fate)).sum())
          .tag("fate", fate.label())
          .register(registry);
      gauge(
              "unknown.periods",
              "Periods of a view in which the number of entries with a fate is unknown",
              accounts.stream().filter(one -> !one.isKnown(fate)).count())
          .tag("fate", fate.label())
          .register(registry);
    }
  }

  private Gauge.Builder<?> gauge(String name, String description, long value) {
    return Gauge.builder("parley.view." + name, () -> value)
        .description(description)
        .tag("view", view);
  }
}
