package io.parley.app.erasure.service;

import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an erasure means for views and statements, as of the moment before it.
 *
 * @param unbilled for each period, how many of the erased entries the view counts although no
 *     statement has billed them
 * @param uncredited those of {@code unbilled} that are billed and voided, and now get no credit
 * @param staysInTotals for each period, how many of the erased entries are billed, and are included
 *     in the totals again once the period has expired
 * @param remaining the number of entries or lines that still hold the key afterwards
 * @param incomplete the views that could not be searched to the end, whose numbers may be too low
 * @param copiesUnknown whether the named entry or its original has no body, so that its copies
 *     cannot be recognised
 * @param correctionsUnknown whether the archive could not be searched to the end for other versions
 *     of the erased events
 */
public record Impact(
    Map<ViewPeriod, Long> unbilled,
    Map<ViewPeriod, Long> uncredited,
    Map<ViewPeriod, Long> staysInTotals,
    Map<Place, Long> remaining,
    Collection<String> incomplete,
    boolean copiesUnknown,
    boolean correctionsUnknown) {

  /** A period of a view, by their names. */
  public record ViewPeriod(String view, String period) {}

  /** The kind of place where the erased key's text remains. */
  public enum Holder {
    ENTRIES,
    STATEMENTS,
    /** Stored summaries without {@code latestIn}, which hold the texts of {@code latest} values. */
    SUMMARIES
  }

  /**
   * Where a name is held.
   *
   * @param field a field or a {@code latest} value; null for the view's key
   * @param erasable false if an erasure is forbidden there
   */
  public record Place(String view, Holder holder, @Nullable String field, boolean erasable) {}
}
