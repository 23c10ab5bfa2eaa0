package io.parley.api.admin;

import io.parley.access.Caller;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.api.text.WarningJson;
import io.parley.gossip.NodeReport;
import io.parley.node.DataServices;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.monitor.ClusterView;
import io.parley.node.monitor.NodeMonitor;
import io.parley.node.monitor.NodeView;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Comparator;
import java.util.List;

/** All nodes as this node sees them, and how far each has received the writes of each origin. */
@Path("cluster")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class ClusterResource {
  /**
   * Only the most recently written origins are shown. A cluster has few active origins, however
   * many it once had.
   */
  private static final int MAX_ORIGINS = 32;

  @Inject private Service<Settings> settings;
  @Inject private Service<DataServices> data;
  @Inject private Service<NodeMonitor> monitor;

  /** Returns the current view of the cluster. */
  @GET
  public Response cluster(@Context HttpServletRequest request) {
    Caller caller = RequestContext.of(request).caller();
    ClusterView cluster = monitor.get().cluster();
    ReplicaState state = cluster.state();
    List<OriginState> origins =
        state.latestWritten().stream()
            .limit(MAX_ORIGINS)
            .sorted(Comparator.comparing(OriginState::origin))
            .toList();
    JsonArrayBuilder rows = Json.array();
    origins.forEach(
        one ->
            rows.add(
                Json.object()
                    .add("origin", one.origin().toString())
                    .add("node", one.origin().node())
                    .add("version", one.version())));
    return Responses.json(
        Json.object()
            .add("node", state.current().node())
            .addAll(
                WarningJson.addAlways(
                    Json.object(), StatusWarnings.visible(monitor.get().warnings(), caller)))
            .add("nodes", Json.array(cluster.nodes(), one -> json(one, origins)))
            .add("origins", rows)
            .add("otherOrigins", state.states().size() - origins.size())
            .add("usage", usage(state)));
  }

  private JsonObjectBuilder usage(ReplicaState state) {
    Runtime runtime = Runtime.getRuntime();
    return Json.object()
        .add("entries", state.entries())
        .add("storedBytes", state.usage().bytes() + data.get().log().keys().usage().bytes())
        .add("maxStoredBytes", settings.get().get(LimitSettings.MAX_BYTES))
        .add("heapBytes", runtime.totalMemory() - runtime.freeMemory())
        .add("maxHeapBytes", runtime.maxMemory());
  }

  private static JsonObjectBuilder json(NodeView view, List<OriginState> origins) {
    JsonObjectBuilder json =
        Json.object()
            .add("node", view.node())
            .add("self", view.self())
            .add("state", Json.label(view.presence()));
    view.heard().ifPresent(micros -> json.add("heard", Times.rfc3339(micros)));
    view.report().ifPresent(report -> add(json, report));
    json.add("lacks", view.lag().versions()).add("behind", view.lag().behind().toString());
    JsonArrayBuilder versions = Json.array();
    origins.forEach(one -> versions.add(view.known().get(one.origin())));
    return json.add("versions", versions);
  }

  private static void add(JsonObjectBuilder json, NodeReport report) {
    json.add("ready", report.problem().isEmpty());
    if (!report.problem().isEmpty()) {
      json.add("problem", report.problem());
    }
    if (report.paused()) {
      json.add("paused", true);
    }
    json.add("release", report.release())
        .add("started", Times.rfc3339(report.started()))
        .add("writes", report.writes())
        .add("queued", report.queued())
        .add("damaged", report.damaged())
        .add("stateDigest", report.state().hex());
  }
}
