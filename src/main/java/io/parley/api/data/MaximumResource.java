package io.parley.api.data;

import io.parley.api.http.JsonFields;
import io.parley.api.http.Names;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.response.DataWrites;
import io.parley.api.response.PageBudget;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.node.Node;
import io.parley.replica.MaxCell;
import io.parley.replica.WriteBatch;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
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

/** Named numbers that only rise. */
@Path("maxima")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class MaximumResource {
  private static final char LIST = 'm';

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
        () -> node.cellReader().named(MaxCell.KIND, list.prefix(), list.after(), list.limit()),
        MaximumResource::json);
  }

  /** One maximum. */
  @GET
  @Path("{name}")
  public Response maximum(@PathParam("name") String name) {
    Names.check(name);
    return Responses.json(
        json(
            node.cells()
                .only(MaxCell.KIND, name)
                .orElseThrow(() -> NamedList.unknown("maximum", name))));
  }

  /** Raises a maximum to the value, if the value is greater. */
  @POST
  @Path("{name}")
  public void raise(
      @PathParam("name") String name,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    Names.check(name);
    long value = value(RequestBody.fields(body, headers, List.of("value")));
    writes.respond(raising(node, name, value), uri);
  }

  public static DataWrite<MaxCell> raising(Node node, String name, long value) {
    return new DataWrite<>(
        node.cells().writing(MaxCell.KIND, name, batch -> raise(batch, name, value)),
        MaximumResource::json,
        List.of("raise", name, value));
  }

  public static long value(JsonFields fields) {
    return fields
        .whole("value", Long.MIN_VALUE, Long.MAX_VALUE)
        .orElseThrow(() -> RequestException.invalid("value: got none, want a whole number"));
  }

  static MaxCell raise(WriteBatch batch, String name, long value) {
    return batch.named(MaxCell.KIND, name).stream()
        .filter(present -> present.value() >= value)
        .findFirst()
        .orElseGet(() -> batch.write(stamp -> new MaxCell(stamp, name, value)));
  }

  public static JsonObjectBuilder json(MaxCell cell) {
    return Json.object().add("name", cell.name()).add("value", Long.toString(cell.value()));
  }
}
