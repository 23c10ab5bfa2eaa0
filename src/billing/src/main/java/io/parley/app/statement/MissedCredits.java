package io.parley.app.statement;

import io.parley.app.statement.IdentityBlock.Kind;
import io.parley.app.statement.IdentityBlock.Listed;
import io.parley.app.view.Correction;
import io.parley.app.view.Fate;
import io.parley.app.view.Period;
import io.parley.app.view.Sighting;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.trace.Trace;
import io.parley.replica.EntryRef;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds out whether a correction concerns a billed entry that can no longer be credited.
 *
 * <p>A correction voids an event. If a statement has billed the event, the period's next statement
 * <b>credits</b> it, which needs the entry's values. If the entry has expired or was erased, the
 * period <b>owes</b> a credit that it cannot give, and billing the correction's replacement would
 * bill the event twice. Suppose that January bills sale 1 at 7, a correction moves it to February
 * at 8, and the sale's key is erased. January then owes the 7, and February must not bill the 8.
 *
 * <p>The evidence is in the statements' {@link IdentityBlock}s: an original or a replacement is
 * listed as billed, is not listed as voided, and has no row any more. Entries without an identity,
 * and conflicts, are not listed, so for them the answer errs towards owing.
 *
 * <p>In every method, {@code row} is the correction's row. {@link PeriodRows#versionsOf} gives the
 * rows that its event still has: the originals and all their corrections.
 *
 * @param lists reads the identities that a statement lists
 */
record MissedCredits(
    History history, PeriodRows rows, Function<Statement, List<IdentityBlock>> lists) {
  /**
   * For the row of a correction, the period that owes a credit for its event; empty if none does.
   */
  Optional<Period> periodOf(ViewRow row) {
    List<Statement> billers = history.lacking().stream().filter(one -> bills(one, row)).toList();
    Set<Long> voidedHashes = billers.isEmpty() ? Set.of() : voidedHashes(row);
    // The exact evidence comes first, and then the two cases in which a credit is only presumed.
    return billers.stream()
        .filter(
            one -> owesOriginal(one, row, voidedHashes) || owesReplacement(one, row, voidedHashes))
        .map(Statement::period)
        .findFirst()
        .or(() -> owingWithoutIdentity(row))
        .or(() -> owingRivalOfGoneConflict(row));
  }

  /** Whether a statement has billed an original or a replacement with the correction's identity. */
  private boolean bills(Statement statement, ViewRow row) {
    List<IdentityBlock> its = lists.apply(statement);
    return !IdentityBlock.find(its, row.event()).isEmpty()
        || IdentityBlock.sightings(its, Kind.REPLACEMENTS, row.event()).findAny().isPresent();
  }

  /**
   * Finds a credit that is presumed to be owed because the corrected entry may have been a
   * conflict.
   *
   * <p>Suppose that A and B have the same id but other content. A statement bills A, and counts B
   * as a conflict without listing it. A correction of B voids A too. If no row and no list has B
   * any more, nothing shows that B was A's rival. So A's period is taken to owe, provided that A is
   * not credited, and that a statement made after B's append may have had a conflict. Nothing is
   * owed if the view has skipped B.
   */
  private Optional<Period> owingRivalOfGoneConflict(ViewRow row) {
    Correction correction = correction(row);
    return history.lacking().stream()
        .filter(
            one ->
                IdentityBlock.sightings(lists.apply(one), Kind.BILLED, row.event())
                    .anyMatch(billed -> listed(Kind.VOIDED, row).noneMatch(billed::isSameAppend)))
        .map(Statement::period)
        .filter(period -> hasConflictSince(period, correction.appended()))
        .findFirst()
        .filter(
            any ->
                Stream.of(
                        remainingOriginals(row),
                        listed(Kind.VOIDED, row),
                        listed(Kind.REPLACEMENTS, row))
                    .flatMap(Function.identity())
                    .noneMatch(correction::covers))
        .filter(any -> correction.original() == null || !isSkipped(correction.original()));
  }

  /** Whether an entry without a row was skipped: it still has its body, or a trace says so. */
  private boolean isSkipped(EntryRef original) {
    return history.source().hasBody(original)
        || rows.traces().find(Trace.Kind.ORIGINAL, original).stream()
            .anyMatch(trace -> trace.facts().period().isEmpty());
  }

  private boolean hasConflictSince(Period period, long time) {
    return history.chain().of(period).stream()
        .anyMatch(
            one -> one.stamp().timestamp() > time && history.chain().mayHaveNewConflicts(one));
  }

  /**
   * Whether a statement has billed an original that this correction voids, and that is gone
   * uncredited. The correction of a conflict also voids the entry that had won the conflict.
   */
  private boolean owesOriginal(Statement statement, ViewRow row, Set<Long> voidedHashes) {
    // A statement of an earlier release lists no sightings, so billed is null. The correction is
    // then taken to void that entry, and any credit or remaining original settles it.
    return IdentityBlock.find(lists.apply(statement), row.event()).stream()
        .map(Listed::sighting)
        .filter(
            billed ->
                billed == null
                    || correction(row).covers(billed)
                    || (precedes(billed, row) && voidedHashes.contains(billed.event())))
        .anyMatch(
            billed ->
                Stream.concat(listed(Kind.VOIDED, row), remainingOriginals(row))
                    .noneMatch(other -> billed == null || billed.isSameAppend(other)));
  }

  private static boolean precedes(Sighting entry, ViewRow correction) {
    return entry.appended() < correction.stamp().timestamp();
  }

  /**
   * The hashes of the entries that a correction takes back, which include the earlier rivals of the
   * one that it names. For each entry, the set has both its {@link Sighting#event} and its {@link
   * Sighting#content}: a billed original is looked up by the first, but a billed replacement is
   * listed only with its original's content.
   *
   * <p>The correction's row knows only the entries that it has met, so the statements' lists add
   * the voided ones that were gone before it came.
   */
  private Set<Long> voidedHashes(ViewRow row) {
    return Objects.requireNonNull(row.revision())
        .correctedAmong(
            listed(Kind.VOIDED, row).filter(one -> precedes(one, row)).toList(), List.of());
  }

  /**
   * As {@link #owesOriginal}, for a billed replacement. The correction also voids a replacement of
   * the event's rival.
   */
  private boolean owesReplacement(Statement statement, ViewRow row, Set<Long> voidedHashes) {
    // In the sighting of a replacement, event() is the replacement's own timestamp (see
    // Listed.sightingOf). The comparison thus keeps the replacements that precede this correction.
    return IdentityBlock.sightings(lists.apply(statement), Kind.REPLACEMENTS, row.event())
        .filter(
            billed ->
                (correction(row).covers(billed) || voidedHashes.contains((long) billed.content()))
                    && billed.event() < row.stamp().timestamp())
        // The replacement is owed if no statement has credited it, and its row is gone.
        .filter(billed -> listed(Kind.VOIDED_REPLACEMENTS, row).noneMatch(billed::equals))
        .anyMatch(
            billed ->
                rows.versionsOf(row).stream()
                    .filter(ViewRow::hasEvent)
                    .map(Listed::sightingOf)
                    .noneMatch(billed::equals));
  }

  /**
   * Finds a credit that is presumed to be owed for an original without an identity. No statement
   * lists such an entry, so any that covers it may have billed it. A cursor covers the entries of
   * all periods, so January's and February's statements can both be candidates for one sale.
   */
  private Optional<Period> owingWithoutIdentity(ViewRow row) {
    EntryRef original = correction(row).original();
    if (original == null) {
      return Optional.empty();
    }
    // A statement that covers a correction too has seen the original voided, and has not billed it.
    List<Period> possible =
        history.lacking().stream()
            .filter(
                one ->
                    one.summary().figures().entries() > 0
                        && original.isCoveredBy(one.summary().cursor())
                        && !original.isCoveredBy(history.chain().cursorBefore(one))
                        && rows.versionsOf(row).stream()
                            .noneMatch(
                                other ->
                                    other.correction() != null
                                        && other.ref().isCoveredBy(one.summary().cursor())))
            .map(Statement::period)
            .toList();
    if (possible.isEmpty() || isCreditedOrPresent(row) || !isKnownGone(original)) {
      return Optional.empty();
    }
    // A trace of the original tells its period, and whether it was rejected instead of billed.
    Optional<Trace.Facts> traced =
        Stream.of(Trace.Kind.ORIGINAL, Trace.Kind.ERASED, Trace.Kind.UNSETTLED)
            .flatMap(kind -> rows.traces().find(kind, original).stream())
            .map(Trace::facts)
            .findFirst();
    if (traced.isPresent()) {
      return traced
          .filter(facts -> facts.fate() != Fate.REJECTED)
          .flatMap(
              facts ->
                  possible.stream().filter(one -> one.name().equals(facts.period())).findFirst());
    }
    // A statement has billed a replacement of this event, which it does only if no credit is owed
    // for the original. Whether that replacement needs a credit is for owesReplacement to say.
    if (listed(Kind.REPLACEMENTS, row).findAny().isPresent()) {
      return Optional.empty();
    }
    // Without a trace, take the period in which the original was appended. If the view reads the
    // time from the payload, any of the periods may be the right one, so take the first.
    return possible.stream()
        .filter(one -> one.has(correction(row).appended()))
        .findFirst()
        .or(() -> possible.stream().filter(any -> history.view().time() != null).findFirst());
  }

  /** Whether a statement lists the original as voided, or a row is left to credit it from. */
  private boolean isCreditedOrPresent(ViewRow row) {
    return Stream.concat(listed(Kind.VOIDED, row), remainingOriginals(row)).findAny().isPresent();
  }

  /**
   * Whether an original without an identity was removed: a trace says that it was waiting for its
   * credit then, or the log has lost its body.
   */
  private boolean isKnownGone(EntryRef original) {
    return rows.traces().find(Trace.Kind.ORIGINAL, original).stream()
            .anyMatch(trace -> trace.facts().fate() == Fate.VOIDED)
        || history.source().isGoneUnlisted(original);
  }

  private Stream<Sighting> remainingOriginals(ViewRow row) {
    return rows.versionsOf(row).stream()
        .filter(one -> one.correction() == null)
        .map(Listed::sightingOf);
  }

  /**
   * What all statements list for a correction's event. Only those with corrections list other kinds
   * than the billed one.
   */
  private Stream<Sighting> listed(Kind kind, ViewRow row) {
    return history.chain().all().stream()
        .filter(one -> one.heading().rules() >= Heading.CORRECTION_RULES)
        .flatMap(one -> IdentityBlock.sightings(lists.apply(one), kind, row.event()));
  }

  private static Correction correction(ViewRow row) {
    return Objects.requireNonNull(row.correction());
  }
}
