package io.parley.client;

import io.parley.client.internal.direct.DirectNode;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.json.JsonObject;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node has refused the call, and nothing has changed; the message says what would be right.
 *
 * @since 1.0.0
 */
public class RefusedException extends ParleyException {
  private static final long serialVersionUID = 1;

  private final int status;
  private final String type;
  private final String detail;
  private final @Nullable URI node;
  private final String nodeId;

  /** Takes the status, type and detail of a problem document. */
  public RefusedException(int status, String type, String detail) {
    this(status, type, detail, null);
  }

  /** Also takes the address of the node that refused. */
  public RefusedException(int status, String type, String detail, @Nullable URI node) {
    this(status, type, detail, node, "");
  }

  RefusedException(int status, String type, String detail, @Nullable URI node, String nodeId) {
    super(
        node == null || node.equals(DirectNode.ADDRESS)
            ? detail
            : "%s (%s at %s)".formatted(detail, ("node " + nodeId).strip(), node),
        null);
    this.status = status;
    this.type = type;
    this.detail = detail;
    this.node = node;
    this.nodeId = nodeId;
  }

  RefusedException(RefusedException other) {
    this(other.status, other.type, other.detail, other.node, other.nodeId);
  }

  /** As the subclass for its type, if there is one. */
  RefusedException typed(JsonObject problem) {
    return switch (type) {
      // A group's poll is refused with this type too, but has no cursor to continue with.
      case Calls.CURSOR_EXPIRED ->
          problem.has("first") ? new CursorExpiredException(this, problem.text("first")) : this;
      case BelowFloorException.TYPE -> new BelowFloorException(this);
      case ConfirmationRequiredException.TYPE ->
          problem.has("loss")
              ? new ConfirmationRequiredException(
                  new RefusedException(
                      status,
                      type,
                      problem.text("loss") + " To accept that, make the call through confirmed().",
                      node,
                      nodeId),
                  problem.has("entries") ? problem.number("entries") : 0,
                  problem.has("bytes") ? problem.number("bytes") : 0)
              : this;
      case EntryGoneException.ERASED, EntryGoneException.EXPIRED, EntryGoneException.LOST ->
          new EntryGoneException(this, problem);
      case PeriodWaitingException.TYPE ->
          new PeriodWaitingException(this, problem.texts("missing"));
      default -> this;
    };
  }

  /** Each caller needs its own exception, because the caller's stack trace is added to it. */
  RefusedException copy() {
    return new RefusedException(this);
  }

  /** The node's explanation: the message without the node's name. */
  public String detail() {
    return detail;
  }

  /** The address of the node that refused. The client always sets it. */
  public Optional<URI> node() {
    return Optional.ofNullable(node);
  }

  /** The HTTP status, such as 412. */
  public int status() {
    return status;
  }

  /** The stable problem type, such as {@code urn:parley:problem:precondition-failed}. */
  public String type() {
    return type;
  }
}
