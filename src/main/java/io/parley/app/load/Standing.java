package io.parley.app.load;

/** How a row relates to what the stream has. */
enum Standing {
  NEW,
  /** The node cannot tell beforehand, so the row is appended, and its response tells. */
  UNCERTAIN,
  KNOWN,
  /** An earlier row of the same input has its id and content. */
  REPEATED,
  CHANGED,
  /** Its entry has been corrected since, so the row is probably the outdated one. */
  CORRECTED,
  /** Its entry was voided with a whole load, which may be loaded again. */
  UNDONE,
  VOIDED,
  ERASED;

  boolean isRemoved() {
    return this == VOIDED || this == ERASED;
  }
}
