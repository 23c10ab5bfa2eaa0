package io.parley.api.admin;

import io.parley.api.http.Cursor;
import io.parley.api.http.Paging;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.Responses;
import io.parley.crdt.Origin;
import io.parley.node.Service;
import io.parley.node.admin.Administration;
import io.parley.node.admin.PeerView;
import io.parley.node.monitor.NodeMonitor;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The nodes that this one talks to. */
@Path("peers")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class PeerResource {
  /** Marks the cursors of this list, so that the cursor of another list is refused. */
  private static final char LIST = 'p';

  @Inject private Service<Administration> administration;
  @Inject private Service<NodeMonitor> monitor;

  @Inject private AsyncResponses responses;

  /** All peers, by node id. */
  @GET
  public void list(
      @QueryParam("limit") String limitText,
      @QueryParam("after") String after,
      @Context UriInfo uri) {
    int limit = Paging.limit(limitText);
    String last = after == null ? "" : Cursor.decode(LIST, after);
    responses.when(
        administration.get().peers(),
        uri,
        peers -> {
          List<PeerView> remaining =
              peers.stream().filter(p -> p.peer().node().compareTo(last) > 0).toList();
          return Responses.json(
              Paging.first(
                  limit, remaining, this::json, p -> Cursor.encode(LIST, p.peer().node())));
        });
  }

  /** One peer. */
  @GET
  @Path("{node}")
  public void peer(@PathParam("node") String id, @Context UriInfo uri) {
    Origin.requireNodeId(id);
    responses.when(administration.get().peer(id), uri, peer -> Responses.json(json(peer)));
  }

  /** Registers a peer, even if it was removed, unless it has writes that this node lacks. */
  @PUT
  @Path("{node}")
  public void register(
      @PathParam("node") String id,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    Origin.requireNodeId(id);
    RequestBody.none(body, headers);
    responses.when(administration.get().register(id), uri, peer -> Responses.json(json(peer)));
  }

  /** Removes a peer. */
  @DELETE
  @Path("{node}")
  public void remove(
      @PathParam("node") String id,
      @QueryParam("confirm") @Nullable String confirm,
      @Context UriInfo uri) {
    Origin.requireNodeId(id);
    responses.when(
        administration.get().remove(id, QueryFlag.confirmation(confirm)::require),
        uri,
        peer -> Responses.json(json(peer)));
  }

  private JsonObjectBuilder json(PeerView peer) {
    return PeerJson.of(peer, monitor.get().nodes());
  }
}
