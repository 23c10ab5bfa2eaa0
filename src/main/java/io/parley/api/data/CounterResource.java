package io.parley.api.data;

import io.parley.api.http.JsonFields;
import io.parley.api.http.Names;
import io.parley.api.http.RequestBody;
import io.parley.api.response.DataWrite;
import io.parley.api.response.DataWrites;
import io.parley.api.response.PageBudget;
import io.parley.api.text.Json;
import io.parley.node.Node;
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
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.List;

/** Named counters. */
@Path("counters")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class CounterResource {

  private static final char LIST = 'c';

  @Inject private Node node;

  @Inject private PageBudget budget;

  @Inject private DataWrites writes;

  /** Names and values. */
  @GET
  public Response list(
      @QueryParam("prefix") String prefix,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after,
      @Context HttpServletRequest request) {
    NamedList list = NamedList.of(LIST, prefix, limit, after);
    return list.answer(
        budget,
        request,
        node.state().states().size(),
        () -> node.cellReader().counters(node.state(), list.prefix(), list.after(), list.limit()),
        one -> CounterJson.brief(one.name(), one.counter()));
  }

  /** One counter. */
  @GET
  @Path("{name}")
  public Response counter(@PathParam("name") String name, @Context HttpServletRequest request) {
    Names.check(name);
    return budget.page(
        request,
        0,
        node.state().states().size(),
        () ->
            Json.bytes(
                CounterJson.of(
                    name,
                    node.counters()
                        .read(name)
                        .orElseThrow(() -> NamedList.unknown("counter", name)))));
  }

  /** Adds to a counter. */
  @POST
  @Path("{name}/increments")
  public void increment(
      @PathParam("name") String name,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    Names.check(name);
    long by = by(body, headers);
    writes.respond(
        new DataWrite<>(
            node.counters().incrementing(name, by),
            counter -> CounterJson.of(name, counter),
            List.of("increment", name, by)),
        uri);
  }

  /** Takes away from a counter. */
  @POST
  @Path("{name}/decrements")
  public void decrement(
      @PathParam("name") String name,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    Names.check(name);
    long by = by(body, headers);
    writes.respond(
        new DataWrite<>(
            node.counters().decrementing(name, by),
            counter -> CounterJson.of(name, counter),
            List.of("decrement", name, by)),
        uri);
  }

  private static long by(InputStream body, HttpHeaders headers) {
    return by(RequestBody.fields(body, headers, List.of("by")));
  }

  public static long by(JsonFields fields) {
    return fields.whole("by", 1, Long.MAX_VALUE).orElse(1L);
  }
}
