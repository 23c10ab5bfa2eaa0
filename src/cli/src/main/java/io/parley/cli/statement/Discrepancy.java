package io.parley.cli.statement;

import io.parley.cli.statement.Finding.Level;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why the statements of a period are not proved to count an entry as its site has signed it. Each
 * has its effect on the verdict, the {@link Cause} that excuses it if any does, and its words in
 * the report.
 */
enum Discrepancy {
  MISSING(Level.LEFT_OUT, null, "missing at headquarters"),
  ERASED(Level.LEFT_OUT, Cause.ERASED_BY_HQ, "erased at headquarters, and not by the site"),
  VOIDED(Level.LEFT_OUT, Cause.CORRECTED_BY_HQ, "voided by headquarters alone"),
  CHANGED(Level.LEFT_OUT, Cause.CORRECTED_BY_HQ, "changed by headquarters alone"),
  REORDERED(Level.LEFT_OUT, null, "overridden at headquarters by an earlier correction"),
  RIVALLED(
      Level.LEFT_OUT, null, "stored beside an entry with the same id that the site has not signed"),
  ERASED_BY_EITHER(
      Level.UNPROVED, Cause.ERASED_BY_HQ, "erased, and the manifests do not show at which end"),
  ERASED_UNDATED(
      Level.UNPROVED,
      Cause.ERASED_BY_HQ,
      "erased at headquarters, and perhaps a repeat or of a period that is still open"),
  ABSENT_LATER(
      Level.UNPROVED,
      Cause.UNDATED,
      "missing, and recorded after the closing, so perhaps of a later period"),
  GONE(Level.UNPROVED, Cause.LOST, "expired or lost, and not shown to be billed"),
  MAYBE_LOST(
      Level.UNPROVED,
      Cause.LOST,
      "missing: set aside by headquarters, or lost in a restore or an expiry at the site"),
  NOT_IN_SOURCE(
      Level.UNPROVED,
      Cause.LOST,
      "not among the copies in this source, which may be cut or behind"),
  UNLISTED(Level.UNPROVED, null, "recorded after the last manifest; close the period again"),
  PENDING(Level.UNPROVED, null, "not yet billed or credited; close the period again"),
  UNCHECKED(
      Level.UNPROVED,
      Cause.LOST,
      "not proved to be counted rightly, because related entries are gone"),
  BILLED_AND_ERASED(
      Level.BILLED_AND_GONE, Cause.ERASED, "billed and then erased, so the amount is not proved"),
  BILLED_AND_EXPIRED(
      Level.BILLED_AND_GONE, Cause.EXPIRED, "billed and then expired, so the amount is not proved"),
  ABSENT_EARLIER(
      Level.PARTLY,
      Cause.UNDATED,
      "missing or erased, and recorded before the period, so perhaps booked for it"),
  REJECTED(Level.PARTLY, Cause.REJECTED, "rejected by the view"),
  CONFLICT(Level.PARTLY, Cause.CONFLICT, "not billed, because the id was used for other content"),
  ERASED_LATER(
      Level.DOUBT,
      Cause.UNDATED,
      "recorded after the closing and then erased, so probably of a later period"),
  SKIPPED(Level.DOUBT, Cause.FILTERED, "skipped by the view's conditions"),
  WITHDRAWN(Level.DOUBT, Cause.ERASED_BY_SITE, "erased by the site itself"),
  BILLED_AND_WITHDRAWN(Level.DOUBT, Cause.ERASED, "billed, and then erased by the site itself");

  final Level level;
  final String text;
  private final @Nullable Cause cause;

  Discrepancy(Level level, @Nullable Cause cause, String text) {
    this.level = level;
    this.cause = cause;
    this.text = text;
  }

  List<Cause> causes() {
    return Stream.ofNullable(cause).toList();
  }
}
