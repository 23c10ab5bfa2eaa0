package io.parley.api.admin;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.parley.access.Rights;
import io.parley.api.group.GroupMetrics;
import io.parley.api.guard.ApiPlugin;
import io.parley.api.route.RequestContext;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.retention.CleanerTask;
import io.parley.node.retention.WipeStatus;
import io.parley.node.state.StreamService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Set;

/** All metrics, for Prometheus. */
@Path("metrics")
@ApplicationScoped
public class MetricsResource {
  /** The text format that every version of Prometheus reads. */
  private static final String TEXT_FORMAT = "text/plain;version=0.0.4;charset=utf-8";

  private static final String SCRAPE_FORMAT = "text/plain; version=0.0.4";

  /** Callers can create any number of streams, so only the largest get time series of their own. */
  private static final int MAX_STREAMS = 100;

  @Inject private NodeStatus node;
  @Inject private Service<DataServices> data;
  @Inject private Service<CleanerTask> cleaner;
  @Inject private Service<WipeStatus> wipe;
  @Inject private ApiPlugin plugin;
  @Inject private Service<PrometheusMeterRegistry> nodeMetrics;

  /** One scrape. */
  @GET
  @Produces(TEXT_FORMAT)
  public Response scrape(@Context HttpServletRequest request) {
    String text =
        nodeMetrics.get().scrape(SCRAPE_FORMAT)
            + visibleTo(RequestContext.of(request).caller().rights());
    return Response.ok(text.getBytes(StandardCharsets.UTF_8), TEXT_FORMAT).build();
  }

  /** These gauges depend on the caller, so they are not in the node's registry. */
  private String visibleTo(Rights rights) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    StreamService streams = data.get().streams();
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
    retention.addStatus(cleaner.get().status(), rights, node.time());
    retention.addCounts(data.get().retention().dropped(), node.state());
    plugin.addMetrics(registry, rights, node.ready());
    // These are read from the database, and a scrape must not wait for one that is down.
    if (node.ready()) {
      GroupMetrics.register(registry, data.get(), rights);
      retention.addWipe(wipe.get());
    }
    return registry.scrape(SCRAPE_FORMAT);
  }
}
