package io.parley.app.statement.service;

import io.parley.app.statement.Chain;
import io.parley.app.statement.Statement;
import io.parley.app.view.Correction;
import io.parley.app.view.Fate;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.columns.IndexClosedException;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.trace.Trace;
import io.parley.crdt.VersionVector;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Warns of what headquarters has done to the entries of its sites in a period. The sites' own
 * totals then differ from the statement, and an audit will ask why.
 */
@NullMarked
record SiteNotes(Ledger ledger, Chain chain) {
  private static final int SHOWN = 10;

  /**
   * The warnings for one statement of a period. It does not wait for the view.
   *
   * @param opened when the statement was opened; the greatest value for the period's next one
   */
  Stream<Warning> warnings(Period period, long opened) {
    try {
      PeriodRows rows = ledger.view.reached(VersionVector.EMPTY).map(PeriodRows::new).orElse(null);
      return Stream.concat(
          erasures(rows, period, opened).stream(),
          rows == null ? Stream.empty() : corrections(rows, period, opened).stream());
    } catch (IndexClosedException e) {
      // A statement stays readable while its view is built again.
      return erasures(null, period, opened).stream();
    }
  }

  private Optional<Warning> erasures(@Nullable PeriodRows rows, Period period, long opened) {
    ViewDefinition view = ledger.definition();
    List<SiteReports.Erased> all = ledger.parts.sites().erased(view);
    if (all.isEmpty()) {
      return Optional.empty();
    }
    // A manifest tells only when an entry was recorded. The view knows the period of those that it
    // has read.
    PeriodRows dated = view.time() == null ? null : rows;
    Set<String> inPeriod = dated == null ? Set.of() : sitesWithErased(dated, period);
    // If the time comes from the payload, an entry that was recorded after the period's end
    // can still belong to it, up to the opening of the statement.
    long end = view.time() == null ? period.end() : opened;
    Set<String> sites = new TreeSet<>();
    for (SiteReports.Erased one : all) {
      boolean byRecordedTime = dated == null || mayBeUnread(dated, one);
      if (inPeriod.contains(one.site())
          || (byRecordedTime && one.to() >= period.start() && one.from() < end)) {
        sites.add(one.site());
      }
    }
    return sites.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Warning(
                "site-entries-erased",
                "the manifests list erasures by headquarters, which may have taken entries of %s in %s; parley recompute says which, and whether they were billed"
                    .formatted(
                        listed(sites.stream().map(site -> "site " + site).toList()),
                        period.name())));
  }

  /** Whether some of these entries may have been erased before the view could read their period. */
  private boolean mayBeUnread(PeriodRows rows, SiteReports.Erased erased) {
    return rows.traces().unreadErased() >= erased.from()
        || ledger.parts.sites().shortfalls(ledger.definition()).stream()
            .anyMatch(
                one ->
                    one.site().equals(erased.site())
                        && one.cause() == SiteReports.Cause.ERASED
                        && one.to() >= erased.from()
                        && one.from() <= erased.to());
  }

  /**
   * The sites with erased entries in a period. Both the view's traces and the statements' accounts
   * are read, because an account replaces the traces of the entries that it covers.
   */
  private Set<String> sitesWithErased(PeriodRows rows, Period period) {
    Set<String> sites = new HashSet<>();
    for (Trace.Kind kind : List.of(Trace.Kind.UNSETTLED, Trace.Kind.CREDIT, Trace.Kind.ERASED)) {
      rows.traces()
          .groups(kind)
          .map(group -> group.facts())
          .filter(facts -> kind == Trace.Kind.ERASED || facts.fate() == Fate.ERASED)
          .filter(facts -> facts.period().equals(period.name()))
          .flatMap(facts -> Stream.ofNullable(facts.site()))
          .forEach(sites::add);
    }
    for (Statement one : chain.of(period)) {
      one.summary().account().bySite().entrySet().stream()
          .filter(site -> site.getValue().count(Fate.ERASED) > 0)
          .forEach(site -> sites.add(site.getKey()));
    }
    return sites;
  }

  /** Only the first statement that reads a correction warns of it. */
  private Optional<Warning> corrections(PeriodRows rows, Period period, long opened) {
    Statement own =
        chain.of(period).stream()
            .filter(one -> one.summary().place().opened() == opened)
            .findFirst()
            .orElse(null);
    VersionVector after = own == null ? chain.cursor(period) : chain.cursorBefore(own);
    VersionVector upTo = own == null ? ledger.view.cursor() : own.summary().cursor();
    if (after.covers(rows.corrections(period))
        || (own != null && own.summary().account().total().count(Fate.VOIDED) == 0)) {
      return Optional.empty();
    }
    Map<String, Long> bySite = new TreeMap<>();
    rows.forEachRevised(
        period,
        chunk -> {
          Map<Key, String> sites = new HashMap<>();
          chunk.stream()
              .filter(row -> row.status() == ViewRow.Status.VOIDED && !isByHeadquarters(row))
              .filter(row -> row.site() != null)
              .forEach(row -> sites.put(row.event(), Objects.requireNonNull(row.site())));
          Map<Key, List<ViewRow>> versions =
              sites.isEmpty() ? Map.of() : rows.withEvents(sites.keySet());
          sites.forEach(
              (event, site) ->
                  versions.getOrDefault(event, List.of()).stream()
                      .filter(row -> row.correction() != null && row.ref().isCoveredBy(upTo))
                      .max(Comparator.comparingLong(row -> row.stamp().timestamp()))
                      .filter(last -> isByHeadquarters(last) && !last.ref().isCoveredBy(after))
                      .ifPresent(last -> bySite.merge(site, 1L, Long::sum)));
        });
    List<String> parts = new ArrayList<>();
    bySite.forEach(
        (site, count) ->
            parts.add(count + (count == 1 ? " entry" : " entries") + " of site " + site));
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Warning(
                "site-entries-corrected",
                "headquarters has voided or replaced %s in %s. The totals at the site do not show that, so correct them there too"
                    .formatted(listed(parts), period.name())));
  }

  /**
   * Whether a row is a correction that was made in this cluster. Only such a correction names the
   * place of its original in the log; the copy of a site's correction does not.
   */
  private static boolean isByHeadquarters(ViewRow row) {
    Correction correction = row.correction();
    return correction != null && correction.original() != null;
  }

  private static String listed(List<String> parts) {
    return String.join(", ", parts.subList(0, Math.min(parts.size(), SHOWN)))
        + (parts.size() > SHOWN ? " and of " + (parts.size() - SHOWN) + " more sites" : "");
  }
}
