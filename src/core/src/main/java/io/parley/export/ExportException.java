package io.parley.export;

/** Why an export or import has stopped, and where in the file. */
public final class ExportException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** What the caller can do about it. */
  public enum Kind {
    /** The file is truncated, damaged, too new or no export. */
    MALFORMED,
    /** The file is intact, but does not fit this node's data. */
    CONFLICT,
    /** A later attempt may succeed. */
    UNAVAILABLE
  }

  private final Kind kind;
  private final long position;

  ExportException(Kind kind, long position, String cause) {
    super("At byte " + position + ": " + cause);
    this.kind = kind;
    this.position = position;
  }

  /** What went wrong. */
  public Kind kind() {
    return kind;
  }

  /** The offset of the frame, or of the end of a truncated file. */
  public long position() {
    return position;
  }
}
