package io.parley.app.erasure.service;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What an erasure means for others' entries, views and statements, as of the moment before it.
 *
 * @param unbilled for each period, how many of the erased entries the view counts although no
 *     statement has billed them
 * @param uncredited those of {@code unbilled} that are billed and voided, and now get no credit
 * @param staysInTotals for each period, how many of the erased entries are billed, and are included
 *     in the totals again once the period has expired
 * @param taken the number of {@link Mentions} that it erases
 * @param remaining the number of entries or lines that still hold the key afterwards
 * @param incomplete the views that could not be read, whose numbers may be too low
 */
public record Impact(
    Map<ViewPeriod, Long> unbilled,
    Map<ViewPeriod, Long> uncredited,
    Map<ViewPeriod, Long> staysInTotals,
    Map<Place, Long> taken,
    Map<Place, Long> remaining,
    Collection<String> incomplete) {
  private static final Comparator<ViewPeriod> ORDER =
      Comparator.comparing(ViewPeriod::view).thenComparing(ViewPeriod::period);

  /** An empty one, which the assessment fills in. */
  Impact() {
    this(
        new TreeMap<>(ORDER),
        new TreeMap<>(ORDER),
        new TreeMap<>(ORDER),
        new LinkedHashMap<>(),
        new LinkedHashMap<>(),
        new TreeSet<>());
  }

  /** A period of a view, by their names. */
  public record ViewPeriod(String view, String period) {}

  /** How the erased key's text is held. The first three are in a view, and the rest in a stream. */
  public enum Holder {
    /** The view reads it from entries, as its key or as a field. */
    ENTRIES,
    STATEMENTS,
    /** Stored summaries without {@code latestIn}, which hold the texts of {@code latest} values. */
    SUMMARIES,
    /** As an entry's key or id, or as a whole value in its payload. */
    VALUES,
    /** Within a longer text. */
    TEXTS,
    /** In the reason of a correction, which cannot go without changing its event. */
    REASONS,
    /** In another spelling, which may be another person's. */
    SPELLINGS,
    /** As a number or within a text, in entries of which nothing says whom they are about. */
    UNCLEAR;

    public boolean isInView() {
      return compareTo(SUMMARIES) <= 0;
    }
  }

  /**
   * Where a name is held.
   *
   * @param name that of the view or the stream
   * @param field a column, a field or a {@code latest} value; null for a key or a whole payload
   * @param erasable false if an erasure is forbidden there
   */
  public record Place(String name, Holder holder, @Nullable String field, boolean erasable) {
    /** The field that stands for an entry's id and source. */
    public static final String IDENTITY = "\0";
  }
}
