package io.parley.api.admin;

import io.parley.api.http.Cursor;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Paging;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.RequestException;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.api.text.Times;
import io.parley.api.text.WarningJson;
import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.gossip.ForkResolution;
import io.parley.gossip.ForkResolver;
import io.parley.node.Service;
import io.parley.node.fork.ForkService;
import io.parley.node.fork.ForkView;
import io.parley.replica.Cell;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.ForkedWrite;
import io.parley.replica.NamedCell;
import io.parley.replica.internal.Readers;
import io.parley.replica.internal.kind.KindTraits;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists and resolves forks. A fork is two different histories of one origin, as after a node was
 * cloned. "This side" is the history that this node has.
 */
@Path("replica/forks")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class ForkResource {
  /** Comparing a large log takes minutes. */
  private static final Duration WAIT = Duration.ofMinutes(10);

  private static final int MAX_BODY_BYTES = 1 << 20;

  /** Marks the cursors of this list, so that the cursor of another list is refused. */
  private static final char CURSOR = 'k';

  @Inject private Service<ForkService> forks;
  @Inject private AsyncResponses responses;

  /** The forks, each with a page of its writes. */
  @GET
  public void list(
      @QueryParam("origin") @Nullable String origin,
      @QueryParam("peer") @Nullable String peer,
      @QueryParam("limit") @Nullable String limitText,
      @QueryParam("after") @Nullable String after,
      @Context UriInfo uri) {
    int limit = Paging.limit(limitText);
    if (origin == null && after != null) {
      throw RequestException.invalid(
          "after: got a cursor without origin, want both, because each fork has its own pages");
    }
    if (peer != null) {
      Origin.requireNodeId(peer);
    }
    CompletionStage<List<ForkView>> views =
        origin == null
            ? forks.get().list(peer, limit)
            : forks
                .get()
                .page(Origin.parse(origin), peer, Cursor.number(CURSOR, after, 0), limit)
                .thenApply(List::of);
    responses.when(
        views,
        uri,
        WAIT,
        all -> Responses.json(Json.object().add("items", Json.array(all, ForkResource::fork))));
  }

  /**
   * Adopts the peer's history, and repeats this side's writes as new ones unless the request
   * discards them.
   */
  @POST
  @Path("{origin}/resolution")
  public void resolve(
      @PathParam("origin") String origin,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    JsonFields fields =
        RequestBody.fields(
            body, headers, List.of("peer", "discard", "amounts", "readers"), MAX_BODY_BYTES);
    ForkResolver.Request request =
        new ForkResolver.Request(
            Origin.parse(origin),
            fields.text("peer", "a node id").map(Origin::requireNodeId).orElse(null),
            fields.flag("discard").orElse(false),
            amounts(fields),
            readers(fields));
    responses.when(
        forks.get().resolve(request),
        uri,
        WAIT,
        done -> Responses.json(WarningJson.add(resolution(done.resolution()), done.warnings())));
  }

  private static JsonObjectBuilder resolution(ForkResolution done) {
    return Json.object()
        .add("origin", done.origin().toString())
        .add("peer", done.peer())
        .add("entries", done.entries())
        .add("cells", done.cells());
  }

  private static Readers readers(JsonFields fields) {
    String want = "none, this-side or both-sides";
    String text = fields.text("readers", want).orElse("this-side");
    return Stream.of(Readers.values())
        .filter(one -> Json.label(one).replace('_', '-').equals(text))
        .findFirst()
        .orElseThrow(
            () -> RequestException.invalid("readers: got " + Quoted.of(text) + ", want " + want));
  }

  private static Map<String, PnCounter.Share> amounts(JsonFields fields) {
    Map<String, PnCounter.Share> amounts = new HashMap<>();
    for (JsonFields one :
        fields.objects("amounts", List.of("name", "increments", "decrements")).orElse(List.of())) {
      String name =
          one.text("name", "a counter's name")
              .orElseThrow(
                  () ->
                      RequestException.invalid(
                          "amounts: got one without a name, want a counter's"));
      PnCounter.Share amount =
          new PnCounter.Share(
              one.whole("increments", 0, Long.MAX_VALUE).orElse(0L),
              one.whole("decrements", 0, Long.MAX_VALUE).orElse(0L));
      if (amounts.put(name, amount) != null) {
        throw RequestException.invalid(
            "amounts: got " + Quoted.of(name) + " twice, want each counter once");
      }
    }
    return amounts;
  }

  private static JsonObjectBuilder fork(ForkView view) {
    // A page covers this side's writes up to a version. Another follows unless that is the last.
    Optional<String> next =
        Optional.of(view.writes().through())
            .filter(through -> through < view.version())
            .map(through -> Cursor.encode(CURSOR, through.toString()));
    JsonObjectBuilder json =
        Json.object()
            .add("origin", view.origin().toString())
            .add("peer", view.peer())
            .add("commonVersion", view.commonVersion())
            .add("version", view.version())
            .add("peerVersion", view.peerVersion())
            .add("entries", view.entries())
            .add("cells", view.cells())
            .add("writes", Paging.page(view.writes().items(), next, ForkResource::write));
    return WarningJson.add(json, view.warnings());
  }

  private static JsonObjectBuilder write(ForkedWrite write) {
    Cell cell = write.cell();
    JsonObjectBuilder json =
        Json.object()
            .add("version", cell.version())
            .add("time", Times.rfc3339(cell.timestamp()))
            .add("action", Json.label(write.action()).replace('_', '-'));
    if (cell instanceof Entry entry) {
      return json.add("kind", "entry")
          .add("sequence", entry.sequence())
          .add("stream", entry.stream());
    }
    NamedCell named = (NamedCell) cell;
    KindTraits<NamedCell> traits = CellKinds.traits(named.kind());
    json.add("kind", traits.label())
        .add("name", Objects.requireNonNullElse(traits.subject(named), named.name()));
    if (!named.live()) {
      json.add("deleted", true);
    } else {
      add(json, "share", traits.share(named));
      add(json, "peerShare", write.peerShare());
      add(json, "amount", write.amount());
    }
    return json;
  }

  private static void add(JsonObjectBuilder json, String name, PnCounter.@Nullable Share share) {
    if (share != null) {
      json.add(
          name,
          Json.object()
              .add("increments", share.increments())
              .add("decrements", share.decrements()));
    }
  }
}
