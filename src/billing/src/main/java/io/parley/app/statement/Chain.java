package io.parley.app.statement;

import io.parley.app.view.ClosedBounds;
import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.app.view.Versions;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.VersionVector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The valid statements of one view, in the order in which they were made (invariant I25 of the
 * design).
 *
 * <p>Each statement names the one before it, whatever its period, because duplicates of an entry
 * can lie in different periods. Two nodes can close at the same time, and so make <b>rivals</b>
 * with the same predecessor. A sealed (final) rival wins, and otherwise the first in the log. The
 * losers, and the statements that follow them, are <b>superseded</b>. Immutable.
 */
public final class Chain {
  public static final Chain EMPTY = new Chain(List.of(), List.of());

  private static final Comparator<Statement> PREFERRED =
      Comparator.<Statement, Boolean>comparing(one -> !one.isSealed())
          .thenComparingLong(one -> one.stamp().timestamp())
          .thenComparing(one -> one.stamp().origin());

  private final List<Statement> all;
  private final List<Statement> superseded;
  private final NavigableMap<Long, List<Statement>> byPeriod;

  private Chain(List<Statement> all, List<Statement> superseded) {
    this.all = List.copyOf(all);
    this.superseded = List.copyOf(superseded);
    this.byPeriod =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    one -> one.period().start(), TreeMap::new, Collectors.toUnmodifiableList()));
  }

  /** Builds the chain from all statements of a view, in any order. */
  public static Chain of(Collection<Statement> statements) {
    List<Statement> all = new ArrayList<>();
    List<Statement> superseded = new ArrayList<>();
    List<Statement> sorted = new ArrayList<>(statements);
    sorted.sort(
        Comparator.<Statement>comparingLong(one -> one.summary().serial())
            .thenComparing(PREFERRED));
    // Rivals have the same serial, and the preferred one comes first. Once it is in the chain, the
    // others no longer follow the chain's last statement.
    for (Statement one : sorted) {
      boolean counts =
          (one.isSealed() || one.intact())
              && follows(one, all.isEmpty() ? null : all.get(all.size() - 1));
      (counts ? all : superseded).add(one);
    }
    return new Chain(all, superseded);
  }

  /**
   * Whether a statement continues the chain after {@code last}, which is null at the start. If
   * retention has removed the first statements, the chain may begin with any sealed one.
   */
  private static boolean follows(Statement one, @Nullable Statement last) {
    return last == null
        ? one.summary().previous() == null || one.isSealed()
        : last.summary().place().opening().equals(one.summary().previous());
  }

  /** The valid statements, the oldest first. */
  public List<Statement> all() {
    return all;
  }

  /** Those that a rival has replaced, and those that followed them. */
  public List<Statement> superseded() {
    return superseded;
  }

  public Optional<Statement> last() {
    return all.isEmpty() ? Optional.empty() : Optional.of(all.get(all.size() - 1));
  }

  /** The statements of a period, in the order of their numbers. */
  public List<Statement> of(Period period) {
    return byPeriod.getOrDefault(period.start(), List.of());
  }

  /** The valid statements, grouped by the start of their period. */
  public Map<Long, List<Statement>> byPeriod() {
    return byPeriod;
  }

  /** What the statements of a period have read. */
  public VersionVector cursor(Period period) {
    List<Statement> closed = of(period);
    return closed.isEmpty()
        ? VersionVector.EMPTY
        : closed.get(closed.size() - 1).summary().cursor();
  }

  /** What the statements of its period had read before one of them. */
  public VersionVector cursorBefore(Statement one) {
    return of(one.period()).stream()
        .filter(other -> other.summary().serial() < one.summary().serial())
        .reduce((earlier, later) -> later)
        .map(last -> last.summary().cursor())
        .orElse(VersionVector.EMPTY);
  }

  /**
   * What the closed periods must keep: their bounds, where today's rules for the view's time zone
   * would give other bounds, and the definitions with which they were closed.
   */
  public ClosedBounds bounds(ViewDefinition view) {
    ViewDefinition known = view.with(ClosedBounds.NONE);
    for (Statement one : all) {
      Heading heading = one.heading();
      if (heading.number() == 1) {
        known = known.withClosed(one.period().name(), heading.definition().bounds(one.period()));
        known = Versions.keeping(known, one.period(), heading.definition());
      }
    }
    return known.closed();
  }

  /** Whether each statement was made with one of a view's definitions. */
  public boolean fits(ViewDefinition view) {
    // Neighbours mostly have equal definitions, and those are quick to compare.
    ViewDefinition checked = null;
    for (Statement one : all) {
      ViewDefinition its = one.heading().definition();
      if (!its.equals(checked) && Versions.indexOf(view, its) < 0) {
        return false;
      }
      checked = its;
    }
    return true;
  }

  /** The view that its statements were made with, and the changes that they show. */
  public Optional<ViewDefinition> definition() {
    ViewDefinition view = null;
    // A closing that has raced with a change can give a later period an older definition, which has
    // fewer columns.
    List<Heading> headings =
        byPeriod.values().stream()
            .map(closed -> closed.get(0).heading())
            .sorted(
                Comparator.comparingInt(
                    one -> one.definition().fields().size() + one.definition().values().size()))
            .toList();
    for (Heading heading : headings) {
      ViewDefinition its = heading.definition().with(ClosedBounds.NONE);
      if (view == null) {
        view = its;
      } else if (Versions.indexOf(view, its) < 0) {
        view = Versions.changed(view, its, heading.period().name());
      }
    }
    return Optional.ofNullable(view);
  }

  /** The chain as it was when one of its statements was made. */
  public Chain before(Statement one) {
    return new Chain(
        all.stream().takeWhile(other -> !other.id().equals(one.id())).toList(), List.of());
  }

  /**
   * The supplements that were made just before a statement, in one closing and so with its cursor.
   */
  public List<Statement> issuedWith(Statement statement) {
    return before(statement).all.stream()
        .filter(other -> other.summary().logs().equals(statement.summary().logs()))
        .toList();
  }

  /** With a statement that this node has just written. */
  public Chain followedBy(Statement next) {
    return new Chain(Stream.concat(all.stream(), Stream.of(next)).toList(), superseded);
  }

  /** Only the statements that are final. */
  public Chain sealed() {
    return new Chain(all.stream().takeWhile(Statement::isSealed).toList(), List.of());
  }

  /**
   * Whether a statement may have left out an entry as a conflict. Its count of conflicts is not
   * enough: a supplement subtracts each earlier conflict that it voids, which can cancel a new one.
   * That is possible only if it voids more entries than it credits.
   */
  public boolean mayHaveNewConflicts(Statement statement) {
    Fates fates = statement.summary().account().total();
    return fates.mayHave(Fate.CONFLICT)
        || (fates.count(Fate.VOIDED) > statement.summary().figures().credited()
            && of(statement.period()).stream()
                .filter(other -> other.summary().serial() < statement.summary().serial())
                .anyMatch(earlier -> earlier.summary().account().total().mayHave(Fate.CONFLICT)));
  }
}
