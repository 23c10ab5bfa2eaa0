package io.parley.cli.statement;

/**
 * Why an entry could not be checked. The reason is the source's word, which no signature proves.
 */
public enum Gap {
  ERASED("erased"),
  EXPIRED("expired"),
  LOST("lost"),
  /** Retention has deleted the start of the log, with this entry's header. */
  CUT("below the cut of a log"),

  /** The archive lacks the body, and has no earlier one of its stream, so expiry can explain it. */
  NOT_STORED("not in the archive (expired, or not archived yet)"),

  /** The archive lacks the body, but has an earlier one of its stream. */
  NOT_ARCHIVED("not archived yet, or lost from the archive"),
  UNSIGNED("beyond the signed logs of this source"),
  /** The entry has its body, but a copy that is gone may have been billed in its place. */
  REPEAT("possibly repeating an entry that is gone"),
  /** The entry has its body, but related entries are gone; see {@link CorrectionDoubts}. */
  CORRECTION("in a correction whose other entries are gone");

  final String text;

  Gap(String text) {
    this.text = text;
  }

  /** Whether another source, or this one at a later time, should have the entry. */
  boolean isLag() {
    return this == NOT_ARCHIVED || this == UNSIGNED;
  }
}
