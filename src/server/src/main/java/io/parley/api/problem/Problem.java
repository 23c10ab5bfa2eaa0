package io.parley.api.problem;

import io.parley.api.text.Json;
import io.parley.node.monitor.ReplicaLag;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.TreeMap;

/**
 * An error as clients see it (RFC 9457).
 *
 * @param type the type's URI
 * @param detail names the offending value and what would have been right
 * @param headers extra response headers
 * @param members extra members of the JSON
 */
public record Problem(
    String type,
    String title,
    int status,
    String detail,
    Map<String, String> headers,
    Map<String, JsonValue> members) {
  /** The media type of a problem's JSON. */
  public static final String MEDIA_TYPE = "application/problem+json";

  /** How many seconds a client should wait before it retries after a 503. */
  static final String RETRY_AFTER = "1";

  /** Longer paths are truncated in the response. */
  private static final int MAX_INSTANCE_CHARS = 1000;

  public static Problem of(ProblemKind kind, String detail) {
    return of(kind, detail, Map.of());
  }

  static Problem of(ProblemKind kind, String detail, Map<String, JsonValue> members) {
    return new Problem(kind.type(), kind.title(), kind.status(), detail, Map.of(), members);
  }

  /**
   * Adds this node's lag to an unknown-name problem, since the name may still arrive. Other
   * problems stay as they are.
   */
  public Problem at(ReplicaLag lag) {
    return type.equals(ProblemKind.UNKNOWN_NAME.type())
        ? new Problem(type, title, status, detail + " (" + lag.text() + ")", headers, members)
        : this;
  }

  /** A copy with one more header. */
  public Problem with(String header, String value) {
    Map<String, String> all = new TreeMap<>(headers);
    all.put(header, value);
    return new Problem(type, title, status, detail, Map.copyOf(all), members);
  }

  /**
   * Builds the response.
   *
   * @param instance the path of the request
   */
  public Response response(String instance) {
    return builder(instance).build();
  }

  public Response.ResponseBuilder builder(String instance) {
    Response.ResponseBuilder response =
        Response.status(status).type(MEDIA_TYPE).entity(body(instance));
    if (retryAfter()) {
      response.header(HttpHeaders.RETRY_AFTER, RETRY_AFTER);
    }
    headers.forEach(response::header);
    return response;
  }

  /** Whether the response needs the default Retry-After header. */
  boolean retryAfter() {
    return status == Response.Status.SERVICE_UNAVAILABLE.getStatusCode()
        && !headers.containsKey(HttpHeaders.RETRY_AFTER);
  }

  public byte[] body(String instance) {
    return Json.bytes(json(instance));
  }

  /** As {@link #body}, to be put into other JSON. */
  public JsonObjectBuilder json(String instance) {
    JsonObjectBuilder json =
        Json.object()
            .add("type", type)
            .add("title", title)
            .add("status", status)
            .add("detail", detail)
            .add(
                "instance",
                instance.length() <= MAX_INSTANCE_CHARS
                    ? instance
                    : instance.substring(0, MAX_INSTANCE_CHARS) + "…");
    members.forEach(json::add);
    return json;
  }

  /** A copy whose detail names a part of the request. */
  Problem of(String part) {
    return new Problem(type, title, status, part + ": " + detail, headers, members);
  }
}
