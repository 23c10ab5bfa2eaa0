package io.parley.api.problem;

/** A request that the API refuses before any lower layer sees it. */
public final class RequestException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final ProblemKind kind;

  /** Takes a detail that names the offending value and the expected one. */
  public RequestException(ProblemKind kind, String detail) {
    super(detail);
    this.kind = kind;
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
}
