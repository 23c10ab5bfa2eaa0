package io.parley.api.admin;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.parley.access.Rights;
import io.parley.api.guard.ApiPlugin;
import io.parley.api.route.RequestContext;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.retention.CleanerTask;
import io.parley.node.retention.WipeStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;

/** All metrics, for Prometheus. */
@Path("metrics")
@ApplicationScoped
public class MetricsResource {
  /** The text format that every version of Prometheus reads. */
  private static final String TEXT_FORMAT = "text/plain;version=0.0.4;charset=utf-8";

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
    Rights rights = RequestContext.of(request).caller().rights();
    String text =
        new DataMetrics(node, data.get(), cleaner.get(), wipe.get())
            .scrape(
                nodeMetrics.get(),
                rights,
                registry -> plugin.addMetrics(registry, rights, node.ready()));
    return Response.ok(text.getBytes(StandardCharsets.UTF_8), TEXT_FORMAT).build();
  }
}
