package io.parley.api.problem;

import java.util.Arrays;

/** What can be wrong with a call: the stable types of problems (RFC 9457) with status and title. */
public enum ProblemKind {
  INVALID_REQUEST("invalid-request", 400, "The request is not valid"),
  SERIALISATION("serialisation", 400, "The content is malformed"),
  UNAUTHENTICATED("unauthenticated", 401, "The caller is not authenticated"),
  FORBIDDEN("forbidden", 403, "The caller is not allowed to do this"),
  TLS_REQUIRED("tls-required", 403, "The connection is not encrypted"),
  NO_SUCH_PATH("no-such-path", 404, "There is nothing at this path"),
  UNKNOWN_NAME("unknown-name", 404, "Nothing of this name is known at this node"),
  NODE_NOT_REGISTERED("node-not-registered", 404, "The node is not registered, or not expected"),
  METHOD_NOT_ALLOWED("method-not-allowed", 405, "The path does not take this method"),
  NOT_ACCEPTABLE("not-acceptable", 406, "No acceptable media type is available"),
  MERGE_CONFLICT("merge-conflict", 409, "The request contradicts what is stored"),
  BELOW_FLOOR("below-floor", 409, "The counter would fall below the floor"),
  STALE_STATE("stale-state", 409, "The request is out of date"),
  STALE_EPOCH("stale-epoch", 409, "The group was rewound or created again"),
  UNKNOWN_LANE("unknown-lane", 409, "This node does not know the lane"),
  DEADLINE_MISSED("deadline-missed", 409, "The request cannot be stamped by its deadline"),
  NO_FAILOVER("no-failover", 409, "The write cannot fail over"),
  UNHANDLED_CORRECTION("unhandled-correction", 409, "The next entry is a correction"),
  NOT_OWNER("not-owner", 409, "The member does not own the partition"),
  STATE_MISSING("state-missing", 409, "This node lacks the bytes of a state"),
  CONFIRMATION_REQUIRED("confirmation-required", 409, "The change must be confirmed"),
  ERASURE_FORBIDDEN("erasure-forbidden", 409, "The stream forbids erasure"),
  INCOMPLETE("incomplete", 409, "The result would leave something out"),
  PERIOD_OPEN("period-open", 409, "The period has not ended"),
  PERIOD_WAITING("period-waiting", 409, "Not all nodes have reported"),
  BACKUP_RUNNING("backup-running", 409, "A backup is already running"),
  BACKUP_UNAVAILABLE("backup-unavailable", 409, "This node cannot take a backup"),
  NO_ARCHIVE("no-archive", 409, "This node has no archive"),
  ERASED("erased", 410, "The payload was erased"),
  EXPIRED("expired", 410, "Retention has removed this"),
  LOST("lost", 410, "No node has the payload"),
  CURSOR_EXPIRED("cursor-expired", 410, "Retention has removed entries after the cursor"),
  CURSOR_FORKED("cursor-forked", 410, "The cursor may be of a history that was given up"),
  PRECONDITION_FAILED("precondition-failed", 412, "The precondition failed"),
  TOO_LARGE("too-large", 413, "The content is larger than allowed"),
  UNSUPPORTED_MEDIA_TYPE("unsupported-media-type", 415, "The path does not take this media type"),
  RANGE_NOT_SATISFIABLE("range-not-satisfiable", 416, "The range is outside the content"),
  MISDIRECTED("misdirected", 421, "The host is unknown"),
  WRONG_NODE("wrong-node", 421, "The request is for another node"),
  CHECKPOINT_VERIFICATION_FAILED(
      "checkpoint-verification-failed", 422, "The hash does not match the bytes"),
  TOO_MANY_REQUESTS("too-many-requests", 429, "Too many requests"),
  INTERNAL("internal", 500, "This node failed unexpectedly"),
  UNKNOWN_TRANSFER_CODING("unknown-transfer-coding", 501, "The transfer coding is not known"),
  REPLICATION("replication", 503, "This node cannot do it now; nothing has changed"),
  BEHIND("behind", 503, "This node does not have that yet"),
  ARCHIVE_UNAVAILABLE("archive-unavailable", 503, "This node cannot read the archive now"),
  NOT_SIGNED("not-signed", 503, "This node does not have the signatures yet"),
  /** Not 503, which HTTP libraries and proxies repeat by themselves. */
  UNCONFIRMED("unconfirmed", 500, "The outcome of the request is unknown"),
  LIMIT_REACHED("limit-reached", 507, "This node has reached a limit");

  private final String name;
  private final int status;
  private final String title;

  ProblemKind(String name, int status, String title) {
    this.name = name;
    this.status = status;
    this.title = title;
  }

  /** The kind whose type ends with this name. */
  static ProblemKind named(String name) {
    return Arrays.stream(values())
        .filter(kind -> kind.name.equals(name))
        .findFirst()
        .orElse(INTERNAL);
  }

  /** The type's URI; it never changes. */
  String type() {
    return "urn:parley:problem:" + name;
  }

  int status() {
    return status;
  }

  String title() {
    return title;
  }
}
