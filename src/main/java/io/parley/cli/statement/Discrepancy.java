package io.parley.cli.statement;

/** Why the statements of a period do not count an entry as its site has signed it. */
enum Discrepancy {
  MISSING(Level.FAILED, "missing at headquarters"),
  ERASED(Level.FAILED, "erased at headquarters, and not by the site"),
  VOIDED(Level.FAILED, "voided by headquarters alone"),
  CHANGED(Level.FAILED, "changed by headquarters alone"),
  REORDERED(Level.FAILED, "overridden at headquarters by an earlier correction"),
  RIVALLED(Level.FAILED, "stored beside an entry with the same id that the site has not signed"),
  ERASED_BY_EITHER(Level.UNPROVED, "erased, and the manifests do not show at which end"),
  ABSENT_LATER(
      Level.UNPROVED,
      "missing or erased, and recorded after the closing, so perhaps of a later period"),
  GONE(Level.UNPROVED, "expired or lost, and so not checked"),
  MAYBE_LOST(
      Level.UNPROVED,
      "missing: set aside by headquarters, or lost in a restore or an expiry at the site"),
  NOT_IN_SOURCE(Level.UNPROVED, "not among the copies in this source, which may be cut or behind"),
  UNLISTED(Level.UNPROVED, "recorded after the last manifest; close the period again"),
  PENDING(Level.UNPROVED, "not yet billed or credited; close the period again"),
  UNCHECKED(Level.UNPROVED, "not proved to be counted rightly, because related entries are gone"),
  REJECTED(Level.PARTLY, "rejected by the view"),
  CONFLICT(Level.PARTLY, "not billed, because the id was used for other content"),
  SKIPPED(Level.NOTE, "skipped by the view's conditions"),
  WITHDRAWN(Level.NOTE, "erased by the site itself");

  /** What it does to the verdict. Only the first one accuses headquarters. */
  enum Level {
    FAILED,
    UNPROVED,
    PARTLY,
    NOTE
  }

  final Level level;
  final String text;

  Discrepancy(Level level, String text) {
    this.level = level;
    this.text = text;
  }
}
