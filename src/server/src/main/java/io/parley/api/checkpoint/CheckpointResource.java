package io.parley.api.checkpoint;

import io.parley.api.http.JsonFields;
import io.parley.api.http.Paging;
import io.parley.api.http.Paths;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.RequestException;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.DataWrite;
import io.parley.api.response.DataWrites;
import io.parley.api.response.PageBudget;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.CheckpointPolicy;
import io.parley.crdt.Origin;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.checkpoint.CheckpointService;
import io.parley.node.checkpoint.CheckpointView;
import io.parley.node.checkpoint.NodeCheckpoints;
import io.parley.node.error.UnknownNameException;
import io.parley.replica.BarrierCell;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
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
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Opens, reads, verifies and ends global checkpoints. */
@Path("checkpoints")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class CheckpointResource {
  public static final List<String> FIELDS =
      List.of("id", "expectedNodes", "timeout", "automatic", "series");

  /** Room for the ids of the maximum number of expected nodes. */
  private static final int MAX_OPENING_BYTES = 128 * 1024;

  /** Reading large states takes minutes, and the caller expects to wait. */
  private static final Duration VERIFICATION_WAIT = Duration.ofMinutes(10);

  @Inject private NodeStatus node;
  @Inject private Service<NodeCheckpoints> checkpoints;

  @Inject private PageBudget budget;

  @Inject private AsyncResponses responses;
  @Inject private DataWrites writes;

  /** Opens a checkpoint. Repeating the request returns the existing checkpoint. */
  @POST
  public void open(
      InputStream body,
      @Context HttpHeaders headers,
      @Context HttpServletRequest request,
      @Context UriInfo uri) {
    CheckpointService.OpeningRequest opening =
        opening(RequestBody.fields(body, headers, FIELDS, MAX_OPENING_BYTES));
    CheckpointRights rights = CheckpointRights.of(request);
    rights.requireOpenOrEnd(opening.series());
    boolean visible = rights.maySee(opening.series());
    // This decides between 200 and 201. It travels in the result of the write, so that a retry
    // under an idempotency key gets the same status as the first request.
    boolean known =
        opening.id() != null && Checkpoint.of(node.state().checkpoints(), opening.id()).isPresent();
    // Read this outside the callback: injected objects work only on the request thread.
    URI base = uri.getBaseUri();
    writes.respond(
        new DataWrite<>(
            checkpoints.get().service().opening(opening),
            view ->
                Json.object()
                    .add("known", known)
                    .add(
                        "checkpoint",
                        visible ? CheckpointJson.of(view) : CheckpointJson.withoutStates(view)),
            fingerprint(opening, visible)),
        uri,
        json -> opened(json.build(), base));
  }

  /** Identifies the request under an idempotency key. Its hash is stored, so its form must stay. */
  private static List<String> fingerprint(
      CheckpointService.OpeningRequest opening, boolean visible) {
    List<String> parts =
        new ArrayList<>(
            List.of(
                "open",
                Objects.toString(opening.id(), ""),
                String.valueOf(opening.expected()),
                String.valueOf(opening.timeout()),
                String.valueOf(opening.automatic())));
    if (opening.series() != null) {
      parts.addAll(List.of(opening.series(), String.valueOf(visible)));
    }
    return parts;
  }

  private static Response opened(JsonObject result, URI base) {
    JsonObject checkpoint = result.getJsonObject("checkpoint");
    return Responses.jsonBuilder(
            result.getBoolean("known") ? Response.Status.OK : Response.Status.CREATED,
            Json.PROVIDER.createObjectBuilder(checkpoint))
        .location(Paths.under(base, "checkpoints", checkpoint.getString("id")))
        .build();
  }

  public static CheckpointService.OpeningRequest opening(JsonFields fields) {
    return new CheckpointService.OpeningRequest(
        fields.text("id", "a checkpoint id in a string").map(BarrierCell::requireId).orElse(null),
        fields.texts("expectedNodes", "node ids").map(CheckpointResource::expected).orElse(null),
        fields.duration("timeout", CheckpointPolicy.MAX_TIMEOUT).orElse(null),
        fields.flag("automatic").orElse(null),
        fields
            .text("series", "the name of a series in a string")
            .map(BarrierCell::requireSeries)
            .orElse(null));
  }

  private static List<String> expected(List<String> nodes) {
    Set<String> seen = new HashSet<>();
    for (String id : nodes) {
      if (!seen.add(Origin.requireNodeId(id))) {
        throw RequestException.invalid(
            "expectedNodes: got %s twice, want each once".formatted(Quoted.of(id)));
      }
    }
    return nodes;
  }

  /** A page, the latest opened first. */
  @GET
  public Response list(
      @QueryParam("series") String series,
      @QueryParam("status") String status,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after,
      @Context HttpServletRequest request) {
    CheckpointRights rights = CheckpointRights.of(request);
    if (!CheckpointPage.EVERY_SERIES.equals(series)) {
      // An empty list would tell an application that it has nothing to recover.
      rights.requireSee(CheckpointPage.series(series));
    }
    return budget.page(
        request,
        () ->
            Json.bytes(
                CheckpointPage.of(
                    CheckpointPage.inSeries(checkpoints.get().service(), series).stream()
                        .filter(view -> rights.maySee(view.checkpoint().series()))
                        .toList(),
                    CheckpointPage.status(status),
                    Paging.limit(limit),
                    CheckpointPage.place(after))));
  }

  /** The latest complete checkpoint of a series, or of those without one. */
  @GET
  @Path("latest")
  public Response latest(@QueryParam("series") String text, @Context HttpServletRequest request) {
    String series = CheckpointPage.series(text);
    CheckpointRights.of(request).requireSee(series);
    return Responses.json(
        CheckpointJson.of(
            checkpoints.get().service().latest(series).orElseThrow(() -> noneIsComplete(series))));
  }

  private static UnknownNameException noneIsComplete(@Nullable String series) {
    return new UnknownNameException(
        "checkpoint: got \"latest\", and none %sis complete at this node; GET /checkpoints shows the open ones and whom they wait for"
            .formatted(series == null ? "" : "of the series \"" + series + "\" "));
  }

  /** One checkpoint. */
  @GET
  @Path("{id}")
  public Response checkpoint(@PathParam("id") String id, @Context HttpServletRequest request) {
    CheckpointView view = checkpoints.get().service().find(BarrierCell.requireId(id));
    CheckpointRights.of(request).requireSee(view.checkpoint().series());
    return Responses.json(CheckpointJson.of(view));
  }

  /** Hashes the whole checkpoint again. */
  @POST
  @Path("{id}/verification")
  public void verify(
      @PathParam("id") String id,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    BarrierCell.requireId(id);
    RequestBody.none(body, headers);
    responses.when(
        checkpoints.get().verify(id),
        uri,
        VERIFICATION_WAIT,
        report -> Responses.json(CheckpointJson.report(report)));
  }

  /** Aborts an open checkpoint, or removes a finished one. */
  @DELETE
  @Path("{id}")
  public void end(
      @PathParam("id") String id, @Context HttpServletRequest request, @Context UriInfo uri) {
    CheckpointRights rights = CheckpointRights.of(request);
    rights.requireEndAny();
    BarrierCell.requireId(id);
    writes.respond(
        new DataWrite<>(
            checkpoints
                .get()
                .service()
                .ending(id, checkpoint -> rights.requireOpenOrEnd(checkpoint.series())),
            ended -> CheckpointJson.ended(id, ended),
            List.of("end", id)),
        uri);
  }
}
