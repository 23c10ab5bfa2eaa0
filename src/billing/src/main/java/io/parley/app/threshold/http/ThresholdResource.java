package io.parley.app.threshold.http;

import io.parley.api.definition.Definitions;
import io.parley.api.http.RequestBody;
import io.parley.api.response.DataWrites;
import io.parley.api.response.PageBudget;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.app.threshold.service.Thresholds;
import io.parley.app.view.http.ViewReads;
import io.parley.node.Service;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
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
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Lists, sets and deletes a view's thresholds. */
@Path("views/{view}/thresholds")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class ThresholdResource {
  @Inject private Service<Thresholds> thresholds;

  @Inject private DataWrites writes;
  @Inject private PageBudget budget;

  @GET
  public Response list(
      @PathParam("view") String view,
      @QueryParam("key") @Nullable String key,
      @QueryParam("limit") @Nullable String limit,
      @QueryParam("after") @Nullable String after,
      @Context HttpServletRequest request) {
    return budget.page(request, () -> Json.bytes(calls(view, request).list(key, limit, after)));
  }

  @PUT
  @Path("{threshold}")
  public void put(
      @PathParam("view") String view,
      @PathParam("threshold") String name,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    ThresholdCalls calls = calls(view, request);
    writes.respond(
        calls.put(name, RequestBody.json(body, headers)),
        uri,
        result ->
            Responses.jsonBuilder(Response.Status.OK, calls.one(name))
                .status(Definitions.putStatus(result))
                .build());
  }

  @DELETE
  @Path("{threshold}")
  public void delete(
      @PathParam("view") String view,
      @PathParam("threshold") String name,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    RequestBody.none(body, headers);
    writes.respond(calls(view, request).delete(name), uri, none -> Response.noContent().build());
  }

  private ThresholdCalls calls(String view, HttpServletRequest request) {
    return new ThresholdCalls(thresholds.get(), ViewReads.rights(request), view);
  }
}
