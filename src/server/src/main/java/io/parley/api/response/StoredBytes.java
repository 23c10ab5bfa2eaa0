package io.parley.api.response;

import io.parley.api.http.EntityTags;
import io.parley.api.http.MediaTypes;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Times;
import io.parley.crdt.Origin;
import io.parley.node.state.Precondition;
import io.parley.replica.Entry;
import io.parley.replica.RegisterCell;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Objects;

/**
 * Bytes as they were written, on their way to a client.
 *
 * @param tag the stamp of the write
 */
public record StoredBytes(
    String mediaType, byte[] bytes, String tag, Origin origin, long timestamp) {

  public static StoredBytes of(Entry entry) {
    return new StoredBytes(
        entry.mediaType(),
        entry.payload(),
        Precondition.stamp(entry.origin(), entry.version()),
        entry.origin(),
        entry.timestamp());
  }

  /** The bytes of a register that has a value. */
  public static StoredBytes of(RegisterCell cell) {
    return new StoredBytes(
        Objects.requireNonNull(cell.mediaType()),
        Objects.requireNonNull(cell.value()),
        Precondition.stamp(cell),
        cell.origin(),
        cell.timestamp());
  }

  /** Answers a read, honouring the Accept header and preconditions. */
  public Response read(HttpServletRequest request) {
    String sent = sendable(mediaType);
    RequestContext.of(request).accept().require(List.of(sent));
    Response.ResponseBuilder response =
        EntityTags.unchanged(EntityTags.precondition(request), tag)
            ? Response.notModified()
            : raw(sent, bytes);
    return response
        // The length of the 200 response (RFC 9110, 8.6). It lets clients detect truncation.
        .header(HttpHeaders.CONTENT_LENGTH, bytes.length)
        .tag(new EntityTag(tag))
        .header("Parley-Origin", origin.toString())
        .header("Parley-Timestamp", Times.rfc3339(timestamp))
        .build();
  }

  private static String sendable(String mediaType) {
    return MediaTypes.valid(mediaType) ? mediaType : MediaTypes.BYTES;
  }

  /**
   * A response with stored bytes. They may be HTML, but the security headers that the guard sets
   * keep a browser from running them.
   */
  public static Response.ResponseBuilder raw(String mediaType, byte[] bytes) {
    return Response.ok(bytes, mediaType);
  }
}
