package io.parley.app.statement;

import io.parley.app.statement.IdentityBlock.Kind;
import io.parley.app.statement.IdentityBlock.Listed;
import io.parley.app.view.Fate;
import io.parley.app.view.Period;
import io.parley.app.view.Sighting;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.Revision;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.index.ViewRow.Identified;
import io.parley.app.view.index.ViewRow.Status;
import io.parley.app.view.rows.Key;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.IdWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a row of a view is billed, given the view's statements so far (invariant I25 of
 * the design).
 *
 * <p>Entries with one identity that claim to be the same event are <b>rivals</b>, of which only one
 * counts. Suppose that during a split n1 and n2 each accept sale 17, and that n2 bills its own.
 * n1's entry may be first in the log, but must lose, even after the billed one has expired. So
 * statements list what they bill in {@link IdentityBlock}s, and a listed entry wins for ever. Among
 * other rivals, {@link Sighting#fate} decides in the order of the log.
 *
 * <p>A statement has <b>read</b> a row if the row is in its period and within its cursor. Use
 * {@link #judge} for a row's status at this instance's cursor, and {@link #statusWhenRead} for what
 * its statement made of it. Both take the row's <b>namesakes</b>, which are all rows of the view
 * with its identity, itself included. The list may be empty if there is no other.
 *
 * <p>The row's stored status is not trusted, because it also depends on entries beyond the cursor.
 * For one thread.
 */
public final class Billing {
  private static final Comparator<ViewRow> LOG_ORDER =
      Comparator.<ViewRow>comparingLong(row -> row.stamp().timestamp())
          .thenComparing(row -> row.stamp().origin());

  /**
   * What becomes of a row.
   *
   * @param fixed whether statements have decided it, so that no other entry can change it
   * @param elsewhere whether it repeats an entry that another period has billed, and that is gone
   */
  public record Verdict(Status status, boolean fixed, boolean elsewhere) {}

  /** What one statement has read of its period. */
  private record Range(Period period, VersionVector after, VersionVector upTo) {
    boolean has(ViewRow row) {
      return period.has(row.reading().time())
          && row.ref().isCoveredBy(upTo)
          && !row.ref().isCoveredBy(after);
    }
  }

  private final ViewDefinition view;
  private final Chain chain;
  private final VersionVector upTo;
  private final List<Statement> lacking;
  private final Function<Statement, List<IdentityBlock>> readLists;
  private final Map<EntryRef, List<IdentityBlock>> identities = new HashMap<>();
  private final Map<EntryRef, Range> ranges = new HashMap<>();
  private @Nullable Period lastPeriod;
  private @Nullable MissedCredits missedCredits;

  /**
   * @param upTo rows beyond it are ignored
   * @param lacking the statements that may have billed or voided entries which have since expired
   *     or were erased. The rows cannot tell what these have billed, so their lists are searched
   *     too
   * @param readLists reads the identities that a statement lists
   */
  public Billing(
      ViewDefinition view,
      Chain chain,
      VersionVector upTo,
      List<Statement> lacking,
      Function<Statement, List<IdentityBlock>> readLists) {
    this.view = view;
    this.chain = chain;
    this.upTo = upTo;
    this.lacking = lacking;
    this.readLists = readLists;
  }

  /**
   * Enables the check of {@link MissedCredits}, which holds back a correction whose billed original
   * is no longer among these rows.
   */
  Billing knowing(History history, PeriodRows rows) {
    missedCredits = new MissedCredits(history, rows, this::identities);
    return this;
  }

  /** Whether a statement of the row's period has read it. */
  public boolean isRead(ViewRow row) {
    List<Statement> closed = chain.of(periodOf(row));
    return !closed.isEmpty() && row.ref().isCoveredBy(range(closed.get(closed.size() - 1)).upTo());
  }

  /** Whether this statement is the one that has read a row. */
  public boolean isReadBy(Statement statement, ViewRow row) {
    return range(statement).has(row);
  }

  /** Whether the next statement of the row's period reads it. */
  public boolean isNew(ViewRow row) {
    return row.ref().isCoveredBy(upTo) && !isRead(row);
  }

  /** Decides the status of a row, which may be any row that the cursor covers. */
  public Verdict judge(ViewRow row, List<ViewRow> namesakes) {
    return judgeAsOf(row, namesakes, upTo);
  }

  /** What the statement that has read a row has made of it, whatever corrections have followed. */
  public Status statusWhenRead(ViewRow row, List<ViewRow> namesakes) {
    VersionVector cursor = readerOf(row).map(one -> one.summary().cursor()).orElse(upTo);
    return judgeAsOf(row, namesakes, cursor).status();
  }

  /**
   * Whether the next statement of the row's period is the first to see a correction of it, after
   * another has read it.
   */
  public boolean isNewlyVoided(ViewRow row) {
    return row.isVoidedAt(upTo) && isRead(row) && !row.isVoidedAt(chain.cursor(periodOf(row)));
  }

  private Optional<Statement> readerOf(ViewRow row) {
    return chain.of(periodOf(row)).stream().filter(one -> isReadBy(one, row)).findFirst();
  }

  /**
   * Judges a row among its rivals, and then applies the corrections up to a cursor. A duplicate
   * stays a duplicate when its event is voided, so that the event counts as voided only once.
   */
  private Verdict judgeAsOf(ViewRow row, List<ViewRow> namesakes, VersionVector correctionsUpTo) {
    Verdict verdict =
        row.status() == Status.CORRECTION
            ? new Verdict(Status.CORRECTION, false, false)
            : judgeCopies(row, namesakes);
    if (verdict.status() != Status.DUPLICATE
        && verdict.status() != Status.CORRECTION
        && row.isVoidedAt(correctionsUpTo)) {
      return new Verdict(Status.VOIDED, verdict.fixed(), false);
    }
    // A void whose credit is lost, and a replacement that would be billed on top of its uncredited
    // original, both become conflicts. They are then reported, but not billed.
    return row.isUncreditedVoid() || (verdict.status() == Status.COUNTED && isHeldBack(row))
        ? new Verdict(Status.CONFLICT, true, false)
        : verdict;
  }

  /** Whether a row is a replacement that must not be billed on top of what it replaces. */
  private boolean isHeldBack(ViewRow row) {
    if (missedCredits == null || row.correction() == null) {
      return false;
    }
    Statement reader = readerOf(row).orElse(null);
    // An unread replacement is held back if a credit is owed. One that a statement has read was
    // held back if that statement may have conflicts, and does not list it as billed.
    return reader == null
        ? owing(row).isPresent()
        : chain.mayHaveNewConflicts(reader)
            && IdentityBlock.sightings(identities(reader), Kind.REPLACEMENTS, row.event())
                .noneMatch(Listed.sightingOf(row)::equals);
  }

  /** See {@link MissedCredits#periodOf}. */
  public Optional<Period> owing(ViewRow correction) {
    return missedCredits == null ? Optional.empty() : missedCredits.periodOf(correction);
  }

  /** As {@link #judge}, but decides only among rivals, and does not void the row. */
  Verdict judgeCopies(ViewRow row, List<ViewRow> namesakes) {
    Status alone = row.reading().rejection() == null ? Status.COUNTED : Status.REJECTED;
    Key identity = row.identity();
    Identified identified = row.identified();
    if (identity == null || identified == null) {
      return new Verdict(alone, false, false);
    }
    List<ViewRow> present =
        namesakes.isEmpty()
            ? List.of(row)
            : namesakes.stream().filter(this::isCovered).sorted(LOG_ORDER).toList();
    // First collect the rivals that statements have billed or voided. They win whatever their place
    // in the log.
    List<Sighting> others = new ArrayList<>();
    // For Verdict.elsewhere, as when March has billed a sale, it has expired, and April repeats it.
    boolean onlyBilledElsewhere = present.size() == 1;
    for (Statement statement : statementsThatMayList(row, present)) {
      for (Listed listed : IdentityBlock.find(identities(statement), identity)) {
        ViewRow billed = billedRow(statement, listed, present);
        if (billed != null && billed.ref().equals(row.ref())) {
          return new Verdict(Status.COUNTED, true, false);
        }
        boolean here = statement.period().equals(periodOf(row));
        onlyBilledElsewhere &= !here;
        Sighting sighting = billed == null ? listed.sighting() : billed.sighting();
        if (sighting != null) {
          if (!isLaterEvent(statement, sighting, row)) {
            others.add(sighting);
          }
        } else if (here || view.time() == null) {
          // An earlier release has listed only the identity, so the row's own sighting stands in,
          // which makes the row a repeat. But if payloads give the time, a row of another period
          // describes another event, and is left alone.
          others.add(row.sighting());
        }
      }
      if (statement.heading().rules() >= Heading.CORRECTION_RULES) {
        List<Sighting> voided = voidedRivals(statement, row, present);
        others.addAll(voided);
        onlyBilledElsewhere &= voided.isEmpty();
      }
    }
    // A loss to those rivals is final. Only then do the namesakes earlier in the log join in.
    boolean beatenByListed = identified.status(others) != Status.COUNTED;
    present.stream()
        .filter(one -> LOG_ORDER.compare(one, row) < 0)
        .forEach(one -> others.add(one.sighting()));
    Status status = identified.status(others);
    boolean read = isRead(row);
    if (status == Status.COUNTED) {
      // No rival is in sight, but a billed row would have returned above. So if a statement has
      // read the row, it has left it out, for a rival that is gone now. Such a row is a conflict,
      // as is the rival of a corrected entry. A row that the view cannot read stays rejected.
      status =
          (read || outlivesCorrectedRival(row, namesakes)) && alone == Status.COUNTED
              ? Status.CONFLICT
              : alone;
    }
    return new Verdict(
        status,
        read || beatenByListed,
        beatenByListed && onlyBilledElsewhere && status == Status.DUPLICATE);
  }

  /**
   * Whether a billed entry has reused a row's id for another event. A row that was appended during
   * a split is a rival of all that the unheard nodes append later, because its window does not say
   * when the split ended. But a statement that had both entries has compared them by the later
   * one's window, and would not have billed that as the row's rival.
   */
  private static boolean isLaterEvent(Statement statement, Sighting billed, ViewRow row) {
    Identified own = Objects.requireNonNull(row.identified());
    IdWindow withoutSplit = new IdWindow(own.window().retention(), Map.of());
    return row.stamp().timestamp() < billed.appended()
        && row.ref().isCoveredBy(statement.summary().cursor())
        && own.sighting().fate(withoutSplit, own.ofSite(), List.of(billed)) == Fate.UNBILLED;
  }

  /** Whether a row is the rival of a corrected entry, although no voided namesake is left. */
  private static boolean outlivesCorrectedRival(ViewRow row, List<ViewRow> namesakes) {
    return Revision.isRival(row) && namesakes.stream().allMatch(one -> one.voidedBy().isEmpty());
  }

  /**
   * The rivals of a row that a statement has listed as voided, and that are gone. They still stand
   * for their event, as billed entries do. Otherwise a retry of a voided sale would be billed once
   * the sale itself had expired. A row that a statement has read already loses only to a rival that
   * was appended before it, whereas an unread row loses to any.
   */
  private List<Sighting> voidedRivals(Statement statement, ViewRow row, List<ViewRow> present) {
    return IdentityBlock.sightings(identities(statement), Kind.VOIDED, row.event())
        .filter(voided -> present.stream().noneMatch(one -> voided.isSameAppend(one.sighting())))
        .filter(voided -> voided.appended() < row.sighting().appended() || !isRead(row))
        .toList();
  }

  private boolean isCovered(ViewRow row) {
    return row.ref().isCoveredBy(upTo);
  }

  /** The statements that can list a rival of a row. */
  private List<Statement> statementsThatMayList(ViewRow row, List<ViewRow> present) {
    List<Statement> statements = new ArrayList<>();
    Set<Period> periods = new HashSet<>();
    for (ViewRow one : present) {
      if (periods.add(periodOf(one))) {
        statements.addAll(chain.of(periodOf(one)));
      }
    }
    for (Statement one : lacking) {
      if (mayHaveLostRival(view, one, row) && !periods.contains(one.period())) {
        statements.add(one);
      }
    }
    return statements;
  }

  /**
   * Whether a statement of another period may have billed a rival of a row, and that rival is gone.
   * If the view reads no time from payloads, an entry belongs to the period in which it was
   * appended, so a sale from March can be repeated in any later month. Otherwise a repeat has the
   * same time and period as its original, and only a concurrent entry can be a rival elsewhere.
   */
  static boolean mayHaveLostRival(ViewDefinition view, Statement statement, ViewRow row) {
    return view.time() == null || mayBeConcurrent(statement, row);
  }

  /**
   * Whether a row's entry may have been appended at a node that lacked the statement's entries.
   * Only then can an event with another time be a rival: a node that has the first entry refuses
   * other content under its id, until it has forgotten the id, and from then on both entries count.
   */
  private static boolean mayBeConcurrent(Statement statement, ViewRow row) {
    long later = row.sighting().appended() - statement.stamp().timestamp();
    return later <= 0
        // Or the statement was made without some nodes, which may have appended the entry soon
        // after.
        || (!statement.summary().missing().isEmpty()
            && later <= Objects.requireNonNull(row.identified()).window().retention());
  }

  /** The row that a statement has billed under a listed identity; null if that row is gone. */
  private @Nullable ViewRow billedRow(Statement statement, Listed listed, List<ViewRow> present) {
    Sighting sighting = listed.sighting();
    return present.stream()
        .filter(one -> isReadBy(statement, one) && one.reading().rejection() == null)
        .filter(one -> sighting == null || sighting.isSameAppend(one.sighting()))
        .findFirst()
        .orElse(null);
  }

  /**
   * Whether a new row counts by the {@link Heading#FIRST_RULES}, under which an identity counts
   * only once. Statements that were made by them must recompute by them.
   */
  public boolean countsByFirstRules(ViewRow row, List<ViewRow> namesakes) {
    Key identity = row.identity();
    if (row.reading().rejection() != null || identity == null) {
      return row.reading().rejection() == null;
    }
    return !lists(periodOf(row), identity)
        && namesakes.stream()
            .filter(this::isCovered)
            .noneMatch(copy -> LOG_ORDER.compare(copy, row) < 0 || lists(periodOf(copy), identity));
  }

  private boolean lists(Period period, Key identity) {
    return chain.of(period).stream()
        .anyMatch(one -> !IdentityBlock.find(identities(one), identity).isEmpty());
  }

  private List<IdentityBlock> identities(Statement statement) {
    return identities.computeIfAbsent(
        statement.summary().place().opening(), first -> readLists.apply(statement));
  }

  private Range range(Statement statement) {
    return ranges.computeIfAbsent(
        statement.summary().place().opening(),
        first ->
            new Range(
                statement.period(), chain.cursorBefore(statement), statement.summary().cursor()));
  }

  private Period periodOf(ViewRow row) {
    if (lastPeriod == null || !lastPeriod.has(row.reading().time())) {
      lastPeriod = view.periodAt(row.reading().time());
    }
    return lastPeriod;
  }
}
