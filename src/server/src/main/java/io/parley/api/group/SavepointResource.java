package io.parley.api.group;

import io.parley.access.Caller;
import io.parley.api.http.LimitedBody;
import io.parley.api.http.MediaTypes;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.session.IdempotencyKey;
import io.parley.node.DataServices;
import io.parley.node.Service;
import io.parley.node.group.PartitionStates;
import io.parley.node.group.Savepoints;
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
import org.jspecify.annotations.Nullable;

/** Downloads and loads a group's savepoint. */
@Path("groups/{group}/savepoint")
@ApplicationScoped
public class SavepointResource {
  @Inject private Service<DataServices> data;
  @Inject private Service<PartitionStates> states;
  @Inject private AsyncResponses responses;

  /**
   * Sends the savepoint with a Content-Length, so that any client notices a download that broke
   * off.
   */
  @GET
  @Produces(MediaType.APPLICATION_OCTET_STREAM)
  public Response save(@PathParam("group") String group, @Context HttpServletRequest request) {
    Savepoints.Saved file = of(group, request).save();
    RequestContext.of(request).onEnd(file::close);
    StreamingOutput bytes = file::copy;
    return Response.ok(bytes, MediaTypes.BYTES)
        .header(HttpHeaders.CONTENT_LENGTH, file.size())
        .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + group + ".savepoint\"")
        .build();
  }

  @POST
  @Produces(MediaType.APPLICATION_JSON)
  public void load(
      @PathParam("group") String group,
      @QueryParam("discardExpired") @Nullable String discardExpired,
      @Nullable InputStream body,
      @Context HttpServletRequest request,
      @Context UriInfo uri)
      throws IOException {
    InputStream paced = LimitedBody.paced(body == null ? InputStream.nullInputStream() : body);
    responses.whenAllStored(
        of(group, request).load(paced, discardExpired, IdempotencyKey.of(request)),
        uri,
        loaded -> Responses.json(loaded.json().get()),
        SavepointRequest.Loaded::states);
  }

  private SavepointRequest of(String group, HttpServletRequest request) {
    Caller caller = RequestContext.of(request).caller();
    return new SavepointRequest(data.get(), states.get(), caller.name(), caller.rights(), group);
  }
}
