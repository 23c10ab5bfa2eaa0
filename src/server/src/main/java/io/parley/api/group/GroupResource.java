package io.parley.api.group;

import io.parley.api.response.Responses;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Consumer groups and their administration. */
@Path("groups")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class GroupResource {
  @Inject private GroupRequests requests;

  @GET
  public Response list(
      @QueryParam("limit") @Nullable String limit, @QueryParam("after") @Nullable String after) {
    return Responses.json(requests.reads().list(limit, after));
  }

  @GET
  @Path("{group}")
  public Response one(@PathParam("group") String group) {
    return Responses.json(requests.reads().one(group));
  }

  @PUT
  @Path("{group}")
  public void put(
      @PathParam("group") String group, InputStream body, @Context HttpHeaders headers) {
    requests.write(group, body, headers, GroupWrites::put);
  }

  @DELETE
  @Path("{group}")
  public void delete(
      @PathParam("group") String group, InputStream body, @Context HttpHeaders headers) {
    requests.write(group, body, headers, GroupWrites::delete);
  }

  @POST
  @Path("{group}/rewind")
  public void rewind(
      @PathParam("group") String group, InputStream body, @Context HttpHeaders headers) {
    requests.write(group, body, headers, GroupWrites::rewind);
  }

  @POST
  @Path("{group}/checkpoints")
  public void requestCheckpoint(
      @PathParam("group") String group, InputStream body, @Context HttpHeaders headers) {
    requests.write(group, body, headers, GroupWrites::requestCheckpoint);
  }

  @GET
  @Path("{group}/parked")
  public Response parked(
      @PathParam("group") String group,
      @QueryParam("limit") @Nullable String limit,
      @QueryParam("after") @Nullable String after) {
    return Responses.json(requests.reads().parked(group, limit, after));
  }

  @POST
  @Path("{group}/parked/replay")
  public void replay(
      @PathParam("group") String group, InputStream body, @Context HttpHeaders headers) {
    requests.write(group, body, headers, GroupWrites::replay);
  }

  @POST
  @Path("{group}/parked/discard")
  public void discard(
      @PathParam("group") String group, InputStream body, @Context HttpHeaders headers) {
    requests.write(group, body, headers, GroupWrites::discard);
  }

  @GET
  @Path("{group}/rebalance")
  public Response rebalance(
      @PathParam("group") String group,
      @QueryParam("join") List<String> join,
      @QueryParam("leave") List<String> leave,
      @QueryParam("assign") List<String> assign) {
    return Responses.json(requests.reads().rebalance(group, join, leave, assign));
  }

  @GET
  @Path("{group}/moves")
  public Response moves(@PathParam("group") String group) {
    return Responses.json(requests.reads().moves(group));
  }
}
