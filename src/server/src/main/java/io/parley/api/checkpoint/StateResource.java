package io.parley.api.checkpoint;

import io.parley.api.http.Paths;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.RequestException;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.PageBudget;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.ChunkProof;
import io.parley.checkpoint.ProofJson;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.checkpoint.NodeCheckpoints;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.replica.BarrierCell;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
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
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Receives, serves and proves the states that nodes submit to checkpoints. */
@Path("checkpoints/{id}/nodes/{node}")
@ApplicationScoped
public class StateResource {
  private static final String ROOT = "Parley-Root";

  private static final Pattern WHOLE = Pattern.compile("0|[1-9][0-9]{0,18}");
  private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

  @Inject private NodeStatus node;
  @Inject private Service<Settings> settings;
  @Inject private Service<NodeCheckpoints> checkpoints;

  @Inject private PageBudget budget;

  @Inject private AsyncResponses responses;

  @Inject private StateResponses states;

  /** Submits a node's state. */
  @PUT
  @Produces(MediaType.APPLICATION_JSON)
  public void submit(
      @PathParam("id") String id,
      @PathParam("node") String owner,
      @QueryParam("logicalTime") String logicalTimeText,
      InputStream body,
      @Context HttpHeaders headers,
      @Context HttpServletRequest request,
      @Context UriInfo uri)
      throws IOException {
    CheckpointRights rights = CheckpointRights.of(request);
    rights.requireSubmit(node.state().checkpoints(), id);
    check(id, owner);
    long logicalTime = whole("logicalTime", logicalTimeText, Long.MAX_VALUE);
    Optional<Hash> stated = statedRoot(headers.getRequestHeader(ROOT));
    InputStream limited =
        RequestBody.limited(
            body,
            headers,
            settings.get().get(LimitSettings.MAX_STATE),
            LimitSettings.MAX_STATE.name());
    responses.whenStored(
        checkpoints
            .get()
            .uploads()
            .submit(
                rights.caller().name(),
                // The rights are checked again when the state is stored, because the checkpoint may
                // have arrived or changed during the upload.
                (checkpoint, head) -> {
                  rights.requireSubmit(checkpoint);
                  rights.requireNoHiddenConflict(checkpoint, owner, logicalTime, head.root());
                },
                id,
                owner,
                logicalTime,
                stated,
                limited),
        uri,
        this::submitted,
        done -> new StateHead(done.header().size(), done.header().root()));
  }

  private Response submitted(Checkpoints.Submitted submitted) {
    return Responses.jsonBuilder(
            submitted.completed() ? Response.Status.CREATED : Response.Status.OK,
            CheckpointJson.submitted(
                submitted.header(), checkpoints.get().service().find(submitted.header().id())))
        .build();
  }

  private CheckpointRights checkRead(String id, String owner, HttpServletRequest request) {
    CheckpointRights rights = CheckpointRights.of(request);
    rights.requireReadState(node.state().checkpoints(), id);
    check(id, owner);
    return rights;
  }

  private static void check(String id, String owner) {
    BarrierCell.requireId(id);
    Origin.requireNodeId(owner);
  }

  private static long whole(String name, String text, long max) {
    if (text != null && WHOLE.matcher(text).matches()) {
      try {
        long number = Long.parseLong(text);
        if (number <= max) {
          return number;
        }
      } catch (NumberFormatException e) {
        throw notWhole(name, text, max);
      }
    }
    throw notWhole(name, text, max);
  }

  private static RequestException notWhole(String name, String text, long max) {
    return RequestException.invalid(
        "%s: got %s, want a whole number from 0 to %d".formatted(name, Quoted.of(text), max));
  }

  private static Optional<Hash> statedRoot(List<String> stated) {
    if (stated == null || stated.isEmpty()) {
      return Optional.empty();
    }
    if (stated.size() > 1 || !HASH.matcher(stated.get(0)).matches()) {
      throw RequestException.invalid(
          "%s: got %s, want one root of 64 lower-case hex digits"
              .formatted(
                  ROOT, stated.size() > 1 ? stated.size() + " of them" : Quoted.of(stated.get(0))));
    }
    return Optional.of(Hash.parse(stated.get(0)));
  }

  /** Returns the bytes of a state. */
  @GET
  @Path("state")
  @Produces(MediaType.APPLICATION_OCTET_STREAM)
  public Response state(
      @PathParam("id") String id,
      @PathParam("node") String owner,
      @Context HttpHeaders headers,
      @Context HttpServletRequest request,
      @Context UriInfo uri) {
    return states.get(checkRead(id, owner, request), id, owner, headers, Paths.of(uri));
  }

  /** Returns the headers of a full GET without reading the state. */
  @HEAD
  @Path("state")
  @Produces(MediaType.APPLICATION_OCTET_STREAM)
  public Response stateHead(
      @PathParam("id") String id,
      @PathParam("node") String owner,
      @Context HttpHeaders headers,
      @Context HttpServletRequest request) {
    return states.head(checkRead(id, owner, request), id, owner, headers);
  }

  /** The proof that a chunk is under the combined root. */
  @GET
  @Path("proofs/{chunk}")
  @Produces(MediaType.APPLICATION_JSON)
  public Response proof(
      @PathParam("id") String id,
      @PathParam("node") String owner,
      @PathParam("chunk") String chunk,
      @Context HttpServletRequest request) {
    CheckpointRights rights = checkRead(id, owner, request);
    int index = (int) whole("chunk", chunk, StateHead.MAX_CHUNKS - 1);
    ChunkProof proof = checkpoints.get().states().prove(id, owner, index);
    // The id may have passed to a checkpoint of another series since the first check.
    rights.requireReadState(proof.opening().series());
    return Response.ok(ProofJson.write(proof)).build();
  }

  /**
   * How many bytes of a state are new since an earlier checkpoint. It reserves a page's memory,
   * because it compares two lists of chunks.
   */
  @GET
  @Path("increment")
  @Produces(MediaType.APPLICATION_JSON)
  public Response increment(
      @PathParam("id") String id,
      @PathParam("node") String owner,
      @Context HttpServletRequest request) {
    checkRead(id, owner, request);
    return budget.page(
        request,
        () ->
            Json.bytes(CheckpointJson.increment(checkpoints.get().states().increment(id, owner))));
  }
}
