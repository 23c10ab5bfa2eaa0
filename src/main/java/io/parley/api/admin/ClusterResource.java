package io.parley.api.admin;

import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.crdt.Origin;
import io.parley.gossip.NodeReport;
import io.parley.node.Node;
import io.parley.node.config.LimitSettings;
import io.parley.node.monitor.ClusterView;
import io.parley.node.monitor.NodeView;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** All nodes as this one sees them, and what each has of the others' writes. */
@Path("cluster")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class ClusterResource {
  /**
   * Only the most recently written origins are shown. A cluster has few active origins, however
   * many it once had.
   */
  private static final int MAX_ORIGINS = 32;

  @Inject private Node node;

  /** Returns the current view of the cluster. */
  @GET
  public Response cluster() {
    ClusterView cluster = node.monitor().cluster();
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
    JsonArrayBuilder nodes = Json.array();
    cluster
        .nodes()
        .forEach(one -> nodes.add(json(one, origins.stream().map(OriginState::origin).toList())));
    JsonArrayBuilder warnings = Json.array();
    node.warnings().forEach(warnings::add);
    return Responses.json(
        Json.object()
            .add("node", state.current().node())
            .add("warnings", warnings)
            .add("nodes", nodes)
            .add("origins", rows)
            .add("otherOrigins", state.states().size() - origins.size())
            .add("usage", usage(state)));
  }

  private JsonObjectBuilder usage(ReplicaState state) {
    Runtime runtime = Runtime.getRuntime();
    return Json.object()
        .add("entries", state.entries())
        .add("storedBytes", state.usage().bytes())
        .add("maxStoredBytes", node.settings().get(LimitSettings.MAX_BYTES))
        .add("heapBytes", runtime.totalMemory() - runtime.freeMemory())
        .add("maxHeapBytes", runtime.maxMemory());
  }

  private static JsonObjectBuilder json(NodeView view, List<Origin> origins) {
    JsonObjectBuilder json =
        Json.object()
            .add("node", view.node())
            .add("self", view.self())
            .add("state", view.presence().name().toLowerCase(Locale.ROOT));
    view.heard().ifPresent(micros -> json.add("heard", Times.rfc3339(micros)));
    view.report().ifPresent(report -> add(json, report));
    json.add("lacks", view.lag().versions()).add("behind", view.lag().behind().toString());
    JsonArrayBuilder versions = Json.array();
    origins.forEach(origin -> versions.add(view.known().get(origin)));
    return json.add("versions", versions);
  }

  private static void add(JsonObjectBuilder json, NodeReport report) {
    json.add("ready", report.problem().isEmpty());
    if (!report.problem().isEmpty()) {
      json.add("problem", report.problem());
    }
    json.add("release", report.release())
        .add("started", Times.rfc3339(report.started()))
        .add("writes", report.writes())
        .add("queued", report.queued())
        .add("damaged", report.damaged())
        .add("stateDigest", report.state().hex());
  }
}
