package io.parley.api.admin;

import io.parley.api.http.JsonFields;
import io.parley.api.http.RequestBody;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.crdt.Origin;
import io.parley.gossip.GossipStatistics;
import io.parley.hazelcast.TransportStatistics;
import io.parley.node.Service;
import io.parley.node.admin.Administration;
import io.parley.node.admin.GossipChange;
import io.parley.node.admin.GossipView;
import io.parley.node.config.ProtocolSettings;
import io.parley.replica.Refusal;
import io.parley.text.internal.DurationText;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.List;
import java.util.Set;

/** Settings and statistics of gossip, and rounds on demand. */
@Path("gossip")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class GossipResource {
  private static final List<String> FIELDS =
      List.of("fanout", "interval", "staleRounds", "paused", "splitFrom");

  @Inject private Service<Administration> administration;

  @Inject private AsyncResponses responses;

  /** Settings and statistics. */
  @GET
  public void gossip(@Context UriInfo uri) {
    responses.when(administration.get().gossip(), uri, GossipResource::answer);
  }

  /** Changes the given fields. */
  @PATCH
  public void change(InputStream body, @Context HttpHeaders headers, @Context UriInfo uri) {
    JsonFields fields = RequestBody.patch(body, headers, FIELDS);
    responses.when(administration.get().change(change(fields)), uri, GossipResource::answer);
  }

  public static GossipChange change(JsonFields fields) {
    return new GossipChange(
        fields.number("fanout").map(ProtocolSettings.FANOUT::value).orElse(null),
        fields.duration("interval", DurationText.TIMEOUT).orElse(null),
        fields.number("staleRounds").map(ProtocolSettings.STALE_ROUNDS::value).orElse(null),
        fields.flag("paused").orElse(null),
        fields.texts("splitFrom", "node ids").map(GossipResource::others).orElse(null));
  }

  private static Set<String> others(List<String> nodes) {
    nodes.forEach(Origin::requireNodeId);
    return Set.copyOf(nodes);
  }

  /** Runs one round now. */
  @POST
  @Path("rounds")
  public void round(InputStream body, @Context HttpHeaders headers, @Context UriInfo uri) {
    RequestBody.none(body, headers);
    responses.when(administration.get().runRound(), uri, GossipResource::answer);
  }

  private static Response answer(GossipView view) {
    GossipStatistics gossip = view.gossip();
    TransportStatistics transport = view.transport();
    JsonObjectBuilder refused = Json.object();
    for (Refusal reason : Refusal.values()) {
      refused.add(Json.label(reason), gossip.refused().getOrDefault(reason, 0L));
    }
    JsonObjectBuilder dropped = Json.object();
    transport.dropped().entrySet().stream()
        .sorted(java.util.Map.Entry.comparingByKey())
        .forEach(one -> dropped.add(Json.label(one.getKey()), one.getValue()));
    return Responses.json(
        Json.object()
            .add("fanout", view.settings().fanout())
            .add("interval", view.interval().toString())
            .add("staleRounds", view.settings().staleRounds())
            .add("paused", view.settings().paused())
            .add("splitFrom", Json.strings(view.splitFrom().stream().sorted().toList()))
            .add(
                "statistics",
                Json.object()
                    .add("rounds", gossip.rounds())
                    .add("messagesSent", transport.messagesSent())
                    .add("bytesSent", transport.bytesSent())
                    .add("messagesReceived", transport.messagesReceived())
                    .add("bytesReceived", transport.bytesReceived())
                    .add("syncs", gossip.syncs())
                    .add("incarnations", gossip.incarnations())
                    .add("held", gossip.held())
                    .add("refused", refused)
                    .add("dropped", dropped)));
  }
}
