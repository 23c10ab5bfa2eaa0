package io.parley.retention;

/** A stream forbids erasure. Nothing has changed. */
public final class ErasureForbiddenException extends RuntimeException {

  private static final long serialVersionUID = 1;

  ErasureForbiddenException(String stream) {
    this(stream, "forbids erasure, and that cannot be undone");
  }

  ErasureForbiddenException(String stream, String why) {
    super("Stream \"" + stream + "\" " + why);
  }
}
