package io.parley.api.checkpoint;

import io.parley.access.Rights;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Names;
import io.parley.api.http.Paging;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.RequestException;
import io.parley.api.response.Download;
import io.parley.api.response.Downloads;
import io.parley.api.route.QueryNames;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.crdt.Origin;
import io.parley.node.Service;
import io.parley.node.revert.CheckpointValues;
import io.parley.node.revert.NameFilter;
import io.parley.node.revert.Preview;
import io.parley.node.revert.ValueType;
import io.parley.replica.BarrierCell;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Reads and compares the values in automatic checkpoints, and reverts names to them. */
@Path("checkpoints")
@Produces(MediaTypes.LINES)
@ApplicationScoped
public class ValuesResource {
  private static final String PREVIEW = "preview";

  /**
   * The limit on a revert's body. Its preview token names a version of each origin, so it can be
   * long.
   */
  private static final int MAX_BODY_BYTES = 1 << 20;

  @Inject private Service<CheckpointValues> values;
  @Inject private Downloads downloads;

  /** The values that one node had. */
  @GET
  @Path("{id}/values")
  @QueryNames({"name", "prefix", "type", "node", "limit"})
  public void values(
      @PathParam("id") String id, @Context UriInfo uri, @Context HttpServletRequest request) {
    CheckpointValues.Query query = query(id, uri);
    CheckpointValues service = values.get();
    respond(
        request,
        uri,
        (lines, caller) -> lines.end(service.values(query, caller, lines::value).node()));
  }

  /**
   * Compares a checkpoint's values with another checkpoint's, or with the current ones. The
   * comparison with the current values is the preview that a revert needs.
   */
  @GET
  @Path("{id}/diff")
  @QueryNames({"name", "prefix", "type", "node", "limit", "to"})
  public void diff(
      @PathParam("id") String id, @Context UriInfo uri, @Context HttpServletRequest request) {
    CheckpointValues.Query query = query(id, uri);
    Optional<String> other = parameter(uri, "to").map(BarrierCell::requireId);
    CheckpointValues service = values.get();
    respond(
        request,
        uri,
        (lines, caller) -> {
          if (other.isPresent()) {
            return lines.end(service.compare(query, other.get(), caller, lines::difference).node());
          }
          Preview preview = service.preview(query, caller, lines::difference);
          return lines.end(preview.snapshot()).add(PREVIEW, preview.text());
        });
  }

  /** Undoes what a preview has shown. */
  @POST
  @Path("{id}/revert")
  @QueryNames("limit")
  public void revert(
      @PathParam("id") String id,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    BarrierCell.requireId(id);
    String want = "the one that ends the response of GET /checkpoints/{id}/diff";
    Optional<String> text =
        RequestBody.fields(body, headers, List.of(PREVIEW), MAX_BODY_BYTES).text(PREVIEW, want);
    Preview preview =
        text.flatMap(Preview::parse)
            .orElseThrow(
                () ->
                    RequestException.invalid(
                        "preview: got %s, want %s"
                            .formatted(text.map(Quoted::of).orElse("none"), want)));
    CheckpointValues service = values.get();
    respond(
        request,
        uri,
        // Send the status before the first write, because an error status means "no change".
        (lines, caller) ->
            lines.end(service.revert(id, preview, caller, lines::flush, lines::difference).node()));
  }

  private void respond(
      HttpServletRequest request,
      UriInfo uri,
      BiFunction<ValueLines, CheckpointValues.Caller, JsonObjectBuilder> work) {
    int limit = Paging.limit(parameter(uri, "limit").orElse(null), Integer.MAX_VALUE, Paging.MAX);
    RequestContext call = RequestContext.of(request);
    String user = call.caller().name();
    Rights rights = call.caller().rights();
    Download.Body body =
        out -> {
          ValueLines lines = new ValueLines(out, limit, call.path());
          lines.send(
              () -> work.apply(lines, new CheckpointValues.Caller(user, rights, lines::progress)));
        };
    downloads.respond(request, new Download(MediaTypes.LINES, null, body, ""));
  }

  private static CheckpointValues.Query query(String id, UriInfo uri) {
    Optional<String> name = parameter(uri, "name").map(Names::check);
    String prefix = Names.prefix(parameter(uri, "prefix").orElse(null));
    if (name.isPresent() && !prefix.isEmpty()) {
      throw RequestException.invalid("query: got both name and prefix, want one of them");
    }
    ValueType type = parameter(uri, "type").map(ValuesResource::type).orElse(null);
    return new CheckpointValues.Query(
        BarrierCell.requireId(id),
        parameter(uri, "node").map(Origin::requireNodeId).orElse(null),
        new NameFilter(name.orElse(prefix), name.isPresent(), type));
  }

  private static ValueType type(String text) {
    List<ValueType> types = List.of(ValueType.values());
    List<String> labels = types.stream().map(Json::label).toList();
    if (!labels.contains(text)) {
      throw RequestException.invalid(
          "type: got %s, want one of %s".formatted(Quoted.of(text), labels));
    }
    return types.get(labels.indexOf(text));
  }

  private static Optional<String> parameter(UriInfo uri, String name) {
    return Optional.ofNullable(uri.getQueryParameters().getFirst(name))
        .filter(text -> !text.isEmpty());
  }
}
