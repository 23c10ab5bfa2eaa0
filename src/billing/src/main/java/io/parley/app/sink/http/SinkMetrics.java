package io.parley.app.sink.http;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.parley.access.Rights;
import io.parley.app.sink.service.SinkStatus;
import io.parley.app.sink.service.Sinks;
import io.parley.replica.StoreException;

/** The metrics of the sinks that a caller may see, for one scrape. */
public record SinkMetrics(MeterRegistry registry, String sink) {
  private static final System.Logger LOG = System.getLogger(SinkMetrics.class.getName());

  /** Adds nothing if the database fails, because the other metrics must then report that. */
  public static void register(MeterRegistry registry, Sinks sinks, Rights rights) {
    try {
      for (SinkStatus status : sinks.all()) {
        if (SinkType.isVisible(status, rights)) {
          new SinkMetrics(registry, status.stored().name()).add(status);
        }
      }
    } catch (StoreException e) {
      LOG.log(System.Logger.Level.DEBUG, "The metrics of sinks are left out", e);
    }
  }

  private void add(SinkStatus status) {
    gauge("lag.entries", "Entries that a sink has yet to deliver", status.lag().entries());
    gauge("lag.seconds", "Age of the oldest undelivered entry", status.lag().seconds());
    gauge("parked", "Entries that the target has refused", status.parked());
    gauge("paused", "1 while a sink is paused", status.state() == SinkStatus.State.PAUSED ? 1 : 0);
    gauge(
        "failing",
        "1 while a sink cannot deliver",
        status.state() == SinkStatus.State.FAILING ? 1 : 0);
    gauge(
        "overrun.timestamp.seconds",
        "When entries were last found to be gone before their delivery; 0 if never",
        status.overrun() / 1e6);
    gauge(
        "skipped.entries",
        "Undelivered entries that rewinds have skipped",
        status.skipped().entries());
    gauge("lost.rows", "Rows of a table whose entries the log has lost", status.loss().rows());
    gauge(
        "unverified",
        "1 while a table may be wrong, until a check that repairs it has passed",
        status.isUnverified() ? 1 : 0);
    count("delivered", "Entries that this node has delivered", status.delivered());
    count("failures", "Deliveries that have failed at this node", status.failures());
  }

  private void gauge(String name, String description, Number value) {
    Gauge.builder("parley.sink." + name, () -> value)
        .description(description)
        .tag("sink", sink)
        .register(registry);
  }

  private void count(String name, String description, long value) {
    Counter.builder("parley.sink." + name)
        .description(description)
        .tag("sink", sink)
        .register(registry)
        .increment((double) value);
  }
}
