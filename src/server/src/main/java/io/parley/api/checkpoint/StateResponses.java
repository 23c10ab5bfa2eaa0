package io.parley.api.checkpoint;

import io.parley.api.http.ByteRange;
import io.parley.api.http.EntityTags;
import io.parley.api.http.MediaTypes;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.response.StoredBytes;
import io.parley.api.text.Quoted;
import io.parley.api.text.Times;
import io.parley.node.Service;
import io.parley.node.checkpoint.NodeCheckpoints;
import io.parley.node.checkpoint.StoredState;
import io.parley.node.writer.Bulkhead;
import io.parley.replica.HeaderCell;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;

/** Responses with the bytes of states, or a range of them (RFC 9110, sections 13 and 14). */
@ApplicationScoped
public class StateResponses {
  /**
   * The limit on concurrent state downloads. Each holds a server thread until its client is done,
   * so the limit is below the thread count.
   */
  private static final int MAX = 8;

  private final Bulkhead downloads = new Bulkhead("states being read", MAX);

  @Inject private Service<NodeCheckpoints> checkpoints;

  /**
   * Returns the state or the requested range. Reads and verifies all of it first, because a sent
   * status cannot be taken back.
   */
  Response get(
      CheckpointRights rights, String id, String owner, HttpHeaders headers, String instance) {
    Optional<Response> known = unchanged(rights, id, owner, headers);
    if (known.isPresent()) {
      return known.get();
    }
    StateStream stream = open(rights, id, owner);
    boolean handedOver = false;
    try {
      Response response = answer(stream, headers, instance);
      // A stream that is the response's body closes itself once it is written. After an error, such
      // as an invalid range, it must be closed here.
      handedOver = stream.equals(response.getEntity());
      return response;
    } finally {
      if (!handedOver) {
        stream.close();
      }
    }
  }

  /** Returns 304 without reading the state if the client already has it. */
  private Optional<Response> unchanged(
      CheckpointRights rights, String id, String owner, HttpHeaders headers) {
    try (StoredState state = state(rights, id, owner)) {
      return unchanged(headers, state.header())
          ? Optional.of(described(Response.notModified(), state.header()).build())
          : Optional.empty();
    }
  }

  private StateStream open(CheckpointRights rights, String id, String owner) {
    Bulkhead.Permit place = downloads.take(rights.caller().name());
    try {
      return new StateStream(state(rights, id, owner), place::close);
    } catch (RuntimeException e) {
      place.close();
      throw e;
    }
  }

  /**
   * Opens a state, and checks the rights against the series in its own header. The earlier check by
   * id is not enough, because the id may have passed to another series meanwhile.
   */
  private StoredState state(CheckpointRights rights, String id, String owner) {
    StoredState state = checkpoints.get().states().open(id, owner);
    try {
      rights.requireReadState(state.header().series());
      return state;
    } catch (RuntimeException e) {
      state.close();
      throw e;
    }
  }

  private Response answer(StateStream stream, HttpHeaders headers, String instance) {
    HeaderCell header = stream.header();
    long size = header.size();
    Optional<ByteRange> range = range(headers, header);
    if (range.isPresent() && range.get().isEmpty()) {
      return Problem.of(
              ProblemKind.RANGE_NOT_SATISFIABLE,
              "Range: got %s, want bytes from 0 to %d"
                  .formatted(Quoted.of(headers.getHeaderString("Range")), size - 1))
          .builder(instance)
          .header("Content-Range", "bytes */" + size)
          .header("Accept-Ranges", "bytes")
          .build();
    }
    ByteRange sent = range.orElse(ByteRange.all(size));
    Response.ResponseBuilder response =
        StoredBytes.raw(MediaTypes.BYTES, new byte[0])
            .entity(stream.checked(sent))
            .header(HttpHeaders.CONTENT_LENGTH, sent.length());
    if (range.isPresent()) {
      response
          .status(Response.Status.PARTIAL_CONTENT)
          .header("Content-Range", "bytes %s-%s/%s".formatted(sent.from(), sent.to() - 1, size));
    }
    return described(response, header).build();
  }

  /** Returns only the headers, without reading the bytes. */
  Response head(CheckpointRights rights, String id, String owner, HttpHeaders headers) {
    try (StoredState state = state(rights, id, owner)) {
      HeaderCell header = state.header();
      Response.ResponseBuilder response =
          unchanged(headers, header)
              ? Response.notModified()
              : Response.ok().type(MediaTypes.BYTES);
      // The length of the 200 response (RFC 9110, 8.6).
      response.header(HttpHeaders.CONTENT_LENGTH, header.size());
      return described(response, header).build();
    }
  }

  private static boolean unchanged(HttpHeaders headers, HeaderCell header) {
    return EntityTags.unchanged(EntityTags.precondition(headers), header.root().hex());
  }

  private static Response.ResponseBuilder described(
      Response.ResponseBuilder response, HeaderCell header) {
    return response
        .tag(new EntityTag(header.root().hex()))
        .header("Accept-Ranges", "bytes")
        .header("Parley-Origin", header.origin().toString())
        .header("Parley-Timestamp", Times.rfc3339(header.timestamp()));
  }

  /** The range to send; empty for the whole state. */
  private static Optional<ByteRange> range(HttpHeaders headers, HeaderCell header) {
    List<String> asked = headers.getRequestHeader("Range");
    String condition = headers.getHeaderString("If-Range");
    if (asked == null || asked.size() != 1) {
      return Optional.empty();
    }
    // A date, a weak tag or a different tag: the client's bytes are not from this state.
    if (condition != null && !condition.strip().equals('"' + header.root().hex() + '"')) {
      return Optional.empty();
    }
    return ByteRange.asked(asked.get(0).strip(), header.size());
  }
}
