package io.parley.api.problem;

import jakarta.json.JsonValue;
import java.util.Map;

/** A request that the API refuses before any lower layer sees it. */
public final class RequestException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final ProblemKind kind;
  private final transient Map<String, JsonValue> members;

  /** Takes a detail that names the offending value and the expected one. */
  public RequestException(ProblemKind kind, String detail) {
    this(kind, detail, Map.of());
  }

  /** With extra members for the problem's JSON. */
  public RequestException(ProblemKind kind, String detail, Map<String, JsonValue> members) {
    super(detail);
    this.kind = kind;
    this.members = members;
  }

  public static RequestException invalid(String detail) {
    return new RequestException(ProblemKind.INVALID_REQUEST, detail);
  }

  public static RequestException serialisation(String detail) {
    return new RequestException(ProblemKind.SERIALISATION, detail);
  }

  public static RequestException tooLarge(String detail) {
    return new RequestException(ProblemKind.TOO_LARGE, detail);
  }

  public ProblemKind kind() {
    return kind;
  }

  Map<String, JsonValue> members() {
    return members;
  }
}
