package io.parley.app.statement.service;

import io.parley.app.statement.Line;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Tally;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.ViewRow;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.stream.Patterns;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells {@link ClosedTotals} whether a statement has lost lines that the totals need.
 *
 * <p>Once March's entries have expired, its totals come from its statement, which has a line for
 * each key. But lines can expire or be erased too. Suppose that ann is erased with {@code
 * --mentions}, and that bob's line has her name in a field. Both lines are then erased:
 *
 * <ul>
 *   <li>Ann's line is not <b>needed</b>. She is erased in all streams, so her figures must be left
 *       out of the totals anyway.
 *   <li>Bob's line is needed. His figures must be taken from his rows instead, and the totals are
 *       partial if those are gone as well.
 * </ul>
 *
 * <p>The difficulty is that an erased line no longer says whose it was. Its header has only the
 * <b>partition</b>, a short hash of the key. So the owner is inferred from the erasure records.
 *
 * <p>Call {@link #see} or {@link #seeRemoved} for each of the statement's lines, and then {@link
 * #areNeeded}. If that is true, {@link #had} selects the rows that stand in for the lines, and
 * {@link #entries} says how many there should be. For one thread.
 */
final class MissingLines {
  /**
   * The most microseconds between a line's erasure and that of its key, if one request made both.
   * The writes of one commit are a microsecond apart, and a request erases at most this many lines
   * before the key.
   */
  private static final long SAME_REQUEST_MICROS = 1000;

  private final Statement statement;
  private final String stream;

  /** The erasures of entries among the statement's lines. */
  private final Map<EntryRef, ErasureCell> lineErasures = new HashMap<>();

  /** The erasures of keys since the statement was opened, by their time. */
  private final NavigableMap<Long, ErasureCell> keyErasures = new TreeMap<>();

  /** Those of {@link #keyErasures} that reach the stream of the view's statements. */
  private final List<ErasureCell> keyErasuresInStream = new ArrayList<>();

  /** The keys of the lines that still exist. */
  private final Set<String> present = new HashSet<>();

  /** The partitions (short hashes of the key) of the lines that are gone and are needed. */
  private final Set<Integer> neededPartitions = new HashSet<>();

  private final boolean possible;

  /** The number of lines that have only their header left. */
  private long removed;

  /** The entries that the existing lines bill or credit. */
  private long entries;

  MissingLines(Statement statement, RemovalSet removals) {
    this.statement = statement;
    this.stream = StatementStreams.of(statement.heading().view());
    for (ErasureCell one : removals.erasures().all()) {
      EntryRef entry = one.entry();
      if (entry != null) {
        if (isAmongLines(entry)) {
          lineErasures.put(entry, one);
        }
      } else if (one.absence().time() >= statement.summary().place().opened()) {
        keyErasures.put(one.absence().time(), one);
        if (one.stream() == null
            ? !Patterns.anyCovers(one.except(), stream)
            : stream.equals(one.stream())) {
          keyErasuresInStream.add(one);
        }
      }
    }
    this.possible =
        !lineErasures.isEmpty()
            || !keyErasuresInStream.isEmpty()
            || removals.expiries().covers(statement.summary().place().opening(), stream);
  }

  /** The lines follow the lists of identities in the log, and end before the summary. */
  private boolean isAmongLines(EntryRef entry) {
    return entry.origin().equals(statement.stamp().origin())
        && entry.version() > statement.summary().place().linesAfter()
        && entry.version() < statement.stamp().version();
  }

  /** Whether any line can be gone. The answer does not depend on the lines that were seen. */
  boolean arePossible() {
    return possible;
  }

  /** Takes a line that still exists. */
  void see(Line line) {
    if (possible) {
      present.add(Objects.requireNonNullElse(line.key(), Tally.NO_KEY));
      entries += line.entries() + line.credited();
    }
  }

  /** Takes a line of which only the header is left. */
  void seeRemoved(Entry line) {
    removed++;
    if (!wentWithItsKey(line)) {
      neededPartitions.add(line.header().partition());
    }
  }

  /**
   * Whether a line is gone because its own key was erased in all streams. Statements are accounting
   * records, so a plain erasure of a key spares them. The line goes in one of two ways: an erasure
   * of the key names the stream of statements, or {@code --mentions} erases the line as a single
   * entry. A line that has merely expired matches neither.
   */
  private boolean wentWithItsKey(Entry line) {
    ErasureCell ofLine = lineErasures.get(EntryRef.of(line));
    return ofLine == null ? isCoveredByErasedKeys(line) : isFollowedByItsKey(line, ofLine);
  }

  /**
   * Whether erasures of keys cover a line, and those keys are also erased in the billed streams. If
   * ann was erased only in the stream of statements, her entries still count, and her line is
   * needed. Should several erasures match, any may be of the line's key, so all must qualify.
   */
  private boolean isCoveredByErasedKeys(Entry line) {
    List<ErasureCell> candidates =
        keyErasuresInStream.stream().filter(one -> one.covers(line)).toList();
    return !candidates.isEmpty() && candidates.stream().allMatch(this::isErasedEverywhere);
  }

  /**
   * Whether a line was erased singly by the request that has erased its key in all streams. Such a
   * request erases the mentions first, and then the key, with one reason and in one commit. So only
   * the next erasure of a key can be the request's own.
   *
   * <p>The partition tells ann's line from bob's. Where it could not, the request erases bob's line
   * after the key, so that it does not match here; see {@code Mentions.afterKey}. Locked streams
   * need no check, because the request spares the lines that bill them.
   */
  private boolean isFollowedByItsKey(Entry line, ErasureCell ofLine) {
    Map.Entry<Long, ErasureCell> next = keyErasures.higherEntry(ofLine.absence().time());
    if (next == null || next.getKey() - ofLine.absence().time() > SAME_REQUEST_MICROS) {
      return false;
    }
    ErasureCell ofKey = next.getValue();
    return ofKey.stream() == null
        && ofKey.reason().equals(ofLine.reason())
        && (line.header().partition() == EntryHeader.NO_PARTITION
            || ofKey.name().equals(ErasureCell.nameOf(line.header().partition())));
  }

  /**
   * Whether the key of an erasure was erased in all streams that the statement can have billed.
   * That takes an erasure which names no stream, and has made no exception for a billed one.
   */
  private boolean isErasedEverywhere(ErasureCell key) {
    return keyErasures.values().stream()
        .filter(one -> one.target().equals(key.target()) && one.stream() == null)
        .anyMatch(one -> one.except().stream().noneMatch(this::mayBeBilled));
  }

  /** Whether the statement may bill a stream that an erasure has spared. Any pattern may match. */
  private boolean mayBeBilled(String name) {
    return !StatementStreams.includes(name)
        && (Patterns.hasWildcard(name) || statement.heading().definition().reads(name));
  }

  /**
   * Whether totals may need a line that is gone.
   *
   * @param key null for any key
   */
  boolean areNeeded(@Nullable String key) {
    if (!possible || (key != null && present.contains(key))) {
      return false;
    }
    // If fewer lines were seen than the summary counts, some were cut from the log together
    // with their headers. Such a line may be that of any key, and so may one without a
    // partition.
    if (present.size() + removed < statement.summary().figures().keys()
        || neededPartitions.contains(EntryHeader.NO_PARTITION)) {
      return true;
    }
    // A key with control characters is not valid as an entry's key, so its line is written
    // without one (see StatementWriter.entry). If that line were gone, the test above would
    // have found it.
    return key == null
        ? !neededPartitions.isEmpty()
        : key.chars().noneMatch(Character::isISOControl)
            && neededPartitions.contains(new EntryAttributes(key, null, null).partition());
  }

  /** Whether a billed row belongs to a line that is gone. */
  boolean had(ViewRow row) {
    return !present.contains(Tally.keyOf(row));
  }

  /** How many entries the lines that are gone have billed or credited. */
  long entries() {
    return statement.summary().figures().entries()
        + statement.summary().figures().credited()
        - entries;
  }
}
