package io.parley.persistence.h2;

import io.parley.crdt.Origin;
import io.parley.replica.Attachment;
import io.parley.replica.CellKey;
import io.parley.replica.Changes;
import io.parley.replica.CheckpointCells;
import io.parley.replica.Entry;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Stamp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Joins consecutive commits into one, because a transaction costs as much as dozens of rows. A cell
 * or a response that a later commit replaces never gets a row.
 *
 * <p>One thread at a time may change it. Any may call {@link #changes} and {@link #answers}.
 */
public final class JoinedCommits {
  private final List<Entry> entries = new ArrayList<>();
  private final Map<Origin, OriginState> states = new LinkedHashMap<>();
  private final Map<Stamp, NamedCell> put = new LinkedHashMap<>();
  private final List<NamedCell> removed = new ArrayList<>();

  /** The responses, by idempotency key or lane. */
  private final Map<String, Attachment> answers = new ConcurrentHashMap<>();

  private final Set<CellKey> names = ConcurrentHashMap.newKeySet();
  private @Nullable Origin current;
  private long bytes;

  /** The weight of what a commit adds. */
  static long weight(Changes commit, List<? extends Attachment> responses) {
    long weight = 0;
    for (Entry entry : commit.entries()) {
      weight += entry.weight();
    }
    for (NamedCell cell : commit.put()) {
      weight += cell.weight();
    }
    for (Attachment answer : responses) {
      weight += answer.weight();
    }
    return weight;
  }

  /** Adds the next commit, and returns the weight of what that replaces among the earlier ones. */
  public long add(Changes commit, List<? extends Attachment> responses) {
    long replaced = 0;
    entries.addAll(commit.entries());
    for (NamedCell cell : commit.removed()) {
      NamedCell unwritten = put.remove(cell.stamp());
      if (unwritten == null) {
        names.add(CellKey.of(cell));
        removed.add(cell);
      } else {
        replaced += unwritten.weight();
      }
    }
    for (NamedCell cell : commit.put()) {
      names.add(CellKey.of(cell));
      put.put(cell.stamp(), cell);
    }
    for (Attachment answer : responses) {
      Attachment unwritten = answers.put(answer.key(), answer);
      replaced += unwritten == null ? 0 : unwritten.weight();
    }
    commit.origins().forEach(state -> states.put(state.origin(), state));
    current = commit.current();
    bytes += weight(commit, responses) - replaced;
    return replaced;
  }

  /** Whether a commit has changed the cells of this name. */
  boolean changes(CellKey name) {
    return names.contains(name);
  }

  boolean answers(String key) {
    return answers.containsKey(key);
  }

  int entries() {
    return entries.size();
  }

  /**
   * The rows of cells and responses to insert or delete. Names count too, because they stay when a
   * cell is replaced.
   */
  int rows() {
    return Math.max(names.size(), put.size() + removed.size()) + answers.size();
  }

  long bytes() {
    return bytes;
  }

  /** The one commit, whose attachments are the responses. There must have been at least one. */
  public Changes all() {
    return new Changes(
        Objects.requireNonNull(current),
        List.copyOf(states.values()),
        entries,
        List.copyOf(put.values()),
        removed,
        List.copyOf(answers.values()),
        CheckpointCells.EMPTY,
        CheckpointCells.EMPTY);
  }
}
