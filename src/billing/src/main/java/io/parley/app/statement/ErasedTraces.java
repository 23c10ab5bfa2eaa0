package io.parley.app.statement;

import io.parley.app.view.Fate;
import io.parley.app.view.index.Cell;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.trace.Trace;
import io.parley.replica.EntryRef;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Sorts the {@link Trace}s of erased rows by what they mean for the groups of one statement, for
 * {@link ErasedGroups}. A trace has the time of the erasure and the {@link Cell#traceId} of the
 * row's group, which is the key of every collection here. They do not change after construction.
 */
final class ErasedTraces {
  /** How many entries of each group the statement has billed, and were erased. */
  final Map<Integer, Long> billed = new HashMap<>();

  /** The groups that may or may not include an erased entry. */
  final Set<Integer> doubtful = new HashSet<>();

  /**
   * The groups of earlier statements' entries whose erasure this one did not know, and that it may
   * have credited.
   */
  final Set<Integer> mayBeCredited = new HashSet<>();

  /**
   * By group, the time of the last erasure that has named the group's key but spared its entries.
   * Suppose that the view takes the key acme from the payload of an entry whose own key is bob.
   * Erasing acme then leaves that entry, so its group must stay in the totals.
   */
  final Map<Integer, Long> spared = new HashMap<>();

  private final Set<EntryRef> traced;
  private boolean otherDefinition;

  /**
   * @param unheardTimes the times of the earlier erasures that the statement's node did not have
   * @param heardTimes gives the times of the erasures that it had
   */
  ErasedTraces(
      Statement statement,
      ReadHeaders headers,
      PeriodRows rows,
      Set<Long> unheardTimes,
      Supplier<Set<Long>> heardTimes) {
    long openedAt = statement.summary().place().opened();
    boolean leftOutErased = statement.summary().account().total().mayHave(Fate.ERASED);
    int definition = Trace.Erased.hashOf(statement.heading().definition());
    String period = statement.period().name();
    boolean dated = statement.heading().definition().time() != null;
    // The fate BILLED says that the erasure has spared the entry.
    rows.traces()
        .matching(
            Trace.Kind.ERASED,
            facts -> facts.fate() == Fate.BILLED && facts.period().equals(period))
        .map(Trace.Erased::in)
        .forEach(kept -> spared.merge(kept.group(), kept.time(), Math::max));
    // An erased repeat stands for the billed entry that it equals, which may have expired without a
    // trace. If the view reads no time from payloads, the two can be in different periods.
    rows.traces()
        .matching(
            Trace.Kind.ERASED,
            facts -> facts.fate() == Fate.REPEATED && (!dated || facts.period().equals(period)))
        .map(Trace.Erased::in)
        .filter(repeat -> repeat.time() >= openedAt)
        .forEach(repeat -> doubtful.add(repeat.group()));
    if (statement.summary().figures().credited() > 0) {
      Set<Long> heard = heardTimes.get();
      // A credit takes back an entry of an earlier statement, which this one does not cover.
      rows.traces()
          .matching(Trace.Kind.ERASED, facts -> facts.period().equals(period))
          .filter(trace -> !headers.covers(trace.ref()))
          .map(Trace.Erased::in)
          .filter(erased -> erased.time() >= openedAt || !heard.contains(erased.time()))
          .forEach(erased -> mayBeCredited.add(erased.group()));
    }
    // Of an entry's traces, take the earliest, and then the one with the statement's definition.
    Map<EntryRef, Trace.Erased> byEntry =
        rows.traces()
            .matching(
                Trace.Kind.ERASED,
                facts -> facts.fate() == Fate.ERASED && facts.period().equals(period))
            .filter(trace -> headers.covers(trace.ref()))
            .collect(
                Collectors.toMap(
                    Trace::ref,
                    Trace.Erased::in,
                    BinaryOperator.minBy(
                        Comparator.comparingLong(Trace.Erased::time)
                            .thenComparing(one -> one.definition() != definition))));
    for (Trace.Erased erased : byEntry.values()) {
      // An entry that was erased after the statement was billed by it. So was one whose erasure was
      // unheard, unless the statement has left out erased entries, of which it may be one.
      boolean maybeUnheard = unheardTimes.contains(erased.time());
      if (erased.time() >= openedAt || (maybeUnheard && !leftOutErased)) {
        billed.merge(erased.group(), 1L, Long::sum);
      } else if (maybeUnheard) {
        doubtful.add(erased.group());
      }
      // A new definition has raced with the closing, and may give the entry another group.
      otherDefinition |=
          (maybeUnheard || erased.time() >= openedAt) && erased.definition() != definition;
    }
    this.traced = byEntry.keySet();
  }

  /** Whether an entry that the statement has read has a trace of its erasure. */
  boolean has(EntryRef entry) {
    return traced.contains(entry);
  }

  /** Whether a trace that matters was made with another definition, and so tells no group. */
  boolean hasOtherDefinition() {
    return otherDefinition;
  }
}
