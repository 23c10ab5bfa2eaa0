package io.parley.app.load;

/** How a row of the input relates to the entries that the stream has. */
enum Standing {
  /** The stream lacks the row. */
  NEW,
  /** The node cannot tell beforehand, so the row is appended, and its response tells. */
  UNCERTAIN,
  /** The stream has the row already. */
  KNOWN,
  /** An earlier row of the same input has its id and content. */
  REPEATED,
  /** The stream has its id with other content. */
  CHANGED,
  /** Its entry has been corrected since, so the row is probably the outdated one. */
  CORRECTED,
  /** Its entry was voided with a whole load, which may be loaded again. */
  UNDONE,
  /** Its entry was voided, and the row stays out unless the user asks to restore it. */
  VOIDED,
  /** Its entry was erased, and the row stays out unless the user asks to restore it. */
  ERASED;

  boolean isRemoved() {
    return this == VOIDED || this == ERASED;
  }
}
