package io.parley.api.data;

import io.parley.api.http.JsonFields;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.response.DataWrites;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.state.CounterExpiryService;
import io.parley.persistence.query.NamedCellReader;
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
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** The rules by which idle counters expire. */
@Path("counter-expiries")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class CounterExpiryResource {
  @Inject private Service<CounterExpiryService> rules;
  @Inject private Service<NamedCellReader> reader;
  @Inject private NodeStatus node;
  @Inject private DataWrites writes;

  /** Prefixes and idle times. */
  @GET
  public Response list(@Context HttpServletRequest request) {
    return Responses.json(expiries().list(RequestContext.of(request).caller().rights()));
  }

  /** Lets the idle counters under a prefix expire. */
  @PUT
  @Path("{prefix}")
  public void put(
      @PathParam("prefix") String prefix,
      @QueryParam("confirm") @Nullable String confirm,
      InputStream body,
      @Context HttpServletRequest request) {
    JsonFields fields = RequestBody.fields(body, request, CounterExpiries.FIELDS);
    writes.respond(
        expiries().put(prefix, fields, QueryFlag.confirmation(confirm)), request, Responses::json);
  }

  /** Deletes the rule of a prefix. */
  @DELETE
  @Path("{prefix}")
  public void delete(
      @PathParam("prefix") String prefix,
      @QueryParam("confirm") @Nullable String confirm,
      @Context HttpServletRequest request) {
    writes.respond(
        expiries().delete(prefix, QueryFlag.confirmation(confirm)),
        request,
        json -> Response.noContent().build());
  }

  private CounterExpiries expiries() {
    return new CounterExpiries(rules.get(), reader.get()::counterShares, node.time());
  }
}
