package io.parley.api.group.state;

import io.parley.access.Caller;
import io.parley.api.group.GroupFields;
import io.parley.api.group.GroupJson;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.RequestBody;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.PageBudget;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Json;
import io.parley.node.DataServices;
import io.parley.node.Service;
import io.parley.node.checkpoint.KeptStates;
import io.parley.node.config.LimitSettings;
import io.parley.node.group.PartitionStateReader;
import io.parley.node.group.PartitionStates;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.IntFunction;

/** Uploads, checkpoints and restores the states of a partition. */
@Path("groups/{group}/partitions/{partition}")
@ApplicationScoped
public class PartitionStateResource {
  @Inject private Service<DataServices> data;
  @Inject private Service<PartitionStates> states;
  @Inject private AsyncResponses responses;
  @Inject private PageBudget budget;

  /** Stores a state for a later checkpoint. */
  @POST
  @Path("states")
  @Produces(MediaType.APPLICATION_JSON)
  public Response upload(
      @PathParam("group") String group,
      @PathParam("partition") String partition,
      @QueryParam("base") String base,
      @QueryParam("size") String size,
      @QueryParam("chunks") String chunks,
      InputStream body,
      @Context HttpHeaders headers,
      @Context HttpServletRequest request)
      throws IOException {
    IntFunction<InputStream> limited =
        max -> RequestBody.limited(body, headers, max, LimitSettings.MAX_GROUP_STATE.name());
    return Responses.json(of(group, partition, request).upload(base, size, chunks, limited));
  }

  /** Stores states, their cursor and the parked entries as one unit. */
  @POST
  @Path("checkpoints")
  @Produces(MediaType.APPLICATION_JSON)
  public void checkpoint(
      @PathParam("group") String group,
      @PathParam("partition") String partition,
      InputStream body,
      @Context HttpHeaders headers,
      @Context HttpServletRequest request,
      @Context UriInfo uri) {
    responses.whenAllStored(
        of(group, partition, request).checkpoint(GroupFields.body(body, headers)),
        uri,
        stored -> Responses.json(GroupJson.checkpoint(stored)),
        stored -> KeptStates.heads(stored.states()));
  }

  /** The kept checkpoints, newest first. */
  @GET
  @Path("checkpoints")
  @Produces(MediaType.APPLICATION_JSON)
  public Response checkpoints(
      @PathParam("group") String group,
      @PathParam("partition") String partition,
      @Context HttpServletRequest request) {
    return budget.page(request, () -> Json.bytes(of(group, partition, request).checkpoints()));
  }

  /** The latest checkpoint that verifies. */
  @GET
  @Path("restore")
  @Produces(MediaType.APPLICATION_JSON)
  public Response restore(
      @PathParam("group") String group,
      @PathParam("partition") String partition,
      @Context HttpServletRequest request) {
    return Responses.json(of(group, partition, request).restore());
  }

  /** The verified bytes of a state. */
  @GET
  @Path("states/{name}")
  @Produces(MediaType.APPLICATION_OCTET_STREAM)
  public Response download(
      @PathParam("group") String group,
      @PathParam("partition") String partition,
      @PathParam("name") String name,
      @QueryParam("root") String root,
      @Context HttpServletRequest request) {
    PartitionStateReader.OpenStates state = of(group, partition, request).download(name, root);
    RequestContext.of(request).onEnd(state::close);
    StreamingOutput bytes = state::copy;
    return Response.ok(bytes, MediaTypes.BYTES)
        .header(HttpHeaders.CONTENT_LENGTH, state.size())
        .build();
  }

  private StateRequest of(String group, String partition, HttpServletRequest request) {
    Caller caller = RequestContext.of(request).caller();
    return new StateRequest(
        data.get(), states.get(), caller.name(), caller.rights(), group, partition);
  }
}
