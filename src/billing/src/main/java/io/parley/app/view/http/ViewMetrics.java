package io.parley.app.view.http;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewStatus;
import io.parley.app.view.service.Views;
import io.parley.replica.EntryFilter;

/** The metrics of the views that a caller may see, for one scrape. They cost no query. */
public record ViewMetrics(MeterRegistry registry, String view) {

  /**
   * Registers the metrics of each view that the caller may see.
   *
   * @param rights selects the streams that the caller may read
   */
  public static void register(
      MeterRegistry registry, Views views, BilledPeriods statements, EntryFilter rights) {
    ViewAccess access = new ViewType(views, statements, rights).access();
    for (View view : views.known()) {
      if (access.isVisible(view)) {
        ViewMetrics metrics = new ViewMetrics(registry, view.name());
        metrics.add(view.status(rights::matchesStream));
        access
            .size(view)
            .ifPresent(
                bytes ->
                    metrics.gauge(
                        "bytes", "Bytes that a view's index takes in the database", bytes));
      }
    }
  }

  private void add(ViewStatus status) {
    gauge("lag", "Writes that a view has yet to pass", status.lag());
    gauge("entries", "Entries that a view counts", status.counts().entries());
    gauge("voided", "Entries that corrections have voided or replaced", status.counts().voided());
    gauge("rejected", "Entries that a view cannot read", status.counts().rejected());
    gauge(
        "conflicts",
        "Entries with the identity of an earlier one, and other content",
        status.counts().conflicts());
    gauge(
        "rebuilding",
        "1 while a view reads entries again after a change or an upgrade",
        status.rebuilding().isPresent() ? 1 : 0);
    gauge(
        "failing",
        "1 while a view cannot follow the log",
        status.state() == ViewStatus.State.FAILING ? 1 : 0);
  }

  private void gauge(String name, String description, long value) {
    Gauge.builder("parley.view." + name, () -> value)
        .description(description)
        .tag("view", view)
        .register(registry);
  }
}
