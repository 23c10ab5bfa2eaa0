package io.parley.api.admin;

import io.parley.api.response.AsyncResponses;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.admin.Administration;
import io.parley.node.admin.GossipView;
import io.parley.node.checkpoint.NodeCheckpoints;
import io.parley.node.state.AppendCounts;
import io.parley.node.state.CounterService;
import io.parley.persistence.CheckpointTotals;
import io.parley.replica.Counters;
import io.parley.replica.ReplicaState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.math.BigInteger;

/** The figures of this node at a glance. */
@Path("stats")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class StatsResource {

  @Inject private NodeStatus node;
  @Inject private Service<DataServices> data;
  @Inject private Service<CounterService> counters;
  @Inject private Service<NodeCheckpoints> nodeCheckpoints;
  @Inject private Service<Administration> administration;

  @Inject private AsyncResponses responses;

  /** Log, replication, checkpoints. */
  @GET
  public void stats(@Context UriInfo uri) {
    JsonObjectBuilder log = log();
    JsonObjectBuilder checkpoints = checkpoints();
    responses.when(
        administration
            .get()
            .gossip()
            .thenCombine(
                administration.get().peers(),
                (gossip, peers) ->
                    Json.object()
                        .add("log", log)
                        .add("replication", replication(gossip, peers.size()))
                        .add("checkpoints", checkpoints)),
        uri,
        Responses::json);
  }

  private JsonObjectBuilder log() {
    ReplicaState state = node.state();
    AppendCounts appends = data.get().log().counts();
    return Json.object()
        .add("entries", state.entries())
        .add("streams", data.get().streams().names().size())
        .add("accepted", appends.accepted())
        .add("duplicates", appends.duplicates())
        .add("conflicts", appends.conflicts())
        .add("contributingNodes", state.contributingNodes())
        .add("events", value(Counters.EVENTS))
        .add("activity", value(Counters.ACTIVITY));
  }

  private BigInteger value(String counter) {
    return counters.get().value(counter).orElse(BigInteger.ZERO);
  }

  private static JsonObjectBuilder replication(GossipView view, int peers) {
    return Json.object()
        .add("messagesSent", view.transport().messagesSent())
        .add("messagesReceived", view.transport().messagesReceived())
        .add("syncs", view.gossip().syncs())
        .add("trackedNodes", peers)
        .add("round", view.gossip().rounds());
  }

  private JsonObjectBuilder checkpoints() {
    CheckpointTotals totals = nodeCheckpoints.get().totals();
    JsonObjectBuilder json =
        Json.object()
            .add("completed", totals.completed())
            .add("failedVerifications", nodeCheckpoints.get().counts().failedVerifications());
    nodeCheckpoints
        .get()
        .service()
        .latest()
        .ifPresentOrElse(
            latest -> json.add("latest", latest.checkpoint().id()), () -> json.addNull("latest"));
    return json.add(
        "averageStateBytes", totals.nodes() == 0 ? 0 : totals.stateBytes() / totals.nodes());
  }
}
