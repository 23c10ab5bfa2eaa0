package io.parley.api.admin;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.parley.access.Rights;
import io.parley.api.group.GroupMetrics;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.retention.CleanerTask;
import io.parley.node.retention.WipeStatus;
import io.parley.node.state.StreamService;
import java.util.Comparator;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The gauges of streams and groups. They depend on the caller, so the node's registry lacks them.
 */
public record DataMetrics(
    NodeStatus node, DataServices data, CleanerTask cleaner, WipeStatus wipe) {
  private static final String SCRAPE_FORMAT = "text/plain; version=0.0.4";

  /** Callers can create any number of streams, so only the largest get time series of their own. */
  private static final int MAX_STREAMS = 100;

  /**
   * The node's own metrics and these, in Prometheus's text format.
   *
   * @param more adds further gauges that depend on the caller
   */
  public String scrape(
      PrometheusMeterRegistry ofNode, Rights rights, Consumer<PrometheusMeterRegistry> more) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    StreamService streams = data.streams();
    // The totals in memory include removed streams. Only names() leaves those out, but it reads
    // the database, which may be down while the node is not ready.
    Set<String> names = node.ready() ? streams.names() : streams.all().keySet();
    streams.all().entrySet().stream()
        .filter(stream -> names.contains(stream.getKey()))
        .filter(stream -> rights.mayReadStream(stream.getKey()))
        .sorted(Comparator.comparingLong(stream -> -stream.getValue().bytes()))
        .limit(MAX_STREAMS)
        .forEach(
            stream -> {
              Gauge.builder("parley.stream.entries", stream.getValue()::entries)
                  .description("Entries of a stream")
                  .tag("stream", stream.getKey())
                  .register(registry);
              Gauge.builder("parley.stream.bytes", stream.getValue()::bytes)
                  .description("Payload bytes of a stream")
                  .tag("stream", stream.getKey())
                  .register(registry);
            });
    RetentionMetrics retention = new RetentionMetrics(registry);
    retention.addStatus(cleaner.status(), rights, node.time());
    retention.addCounts(data.retention().dropped(), node.state());
    more.accept(registry);
    // These are read from the database, and a scrape must not wait for one that is down.
    if (node.ready()) {
      GroupMetrics.register(registry, data, rights);
      retention.addWipe(wipe);
    }
    return ofNode.scrape(SCRAPE_FORMAT) + registry.scrape(SCRAPE_FORMAT);
  }
}
