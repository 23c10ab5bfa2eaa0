package io.parley.app.statement;

import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.Sums;
import io.parley.app.view.index.ViewRow;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds up rows into the lines of a statement, one line for each key, in bounded memory. When it is
 * full, it drops the keys that sort last. The caller then makes another pass over the same rows,
 * with a new tally that begins after {@link #next}.
 */
public final class Tally {
  /** What one pass keeps in memory, which is about 50 MB; see {@link KeyTally#weight}. */
  private static final int MAX_GROUPS = 100_000;

  /** No key is empty, so this one sorts first. */
  public static final String NO_KEY = "";

  private final ViewDefinition view;
  private final @Nullable String after;
  private final int maxKeys;
  private final TreeMap<String, KeyTally> keys = new TreeMap<>();
  private final TextSet.Numbers numbers = new TextSet.Numbers();
  private int weight;

  /** The least key that was dropped. */
  private @Nullable String dropped;

  /**
   * @param after the {@link #next} of the pass before; null for the first
   */
  public Tally(ViewDefinition view, @Nullable String after, int maxKeys) {
    this.view = view;
    this.after = after;
    this.maxKeys = maxKeys;
  }

  public static String keyOf(ViewRow row) {
    return Objects.requireNonNullElse(row.reading().key(), NO_KEY);
  }

  /** Adds a row that the statement bills. */
  public void add(ViewRow row) {
    change(row, KeyTally::add);
  }

  /** Adds a row that an earlier statement has billed, and that this one credits. */
  public void credit(ViewRow row) {
    change(row, KeyTally::credit);
  }

  private void change(ViewRow row, BiConsumer<KeyTally, ViewRow> change) {
    String key = keyOf(row);
    // The key belongs to an earlier pass, or to a later one.
    if ((after != null && key.compareTo(after) <= 0)
        || (dropped != null && key.compareTo(dropped) >= 0)) {
      return;
    }
    KeyTally tally = keys.get(key);
    if (tally == null) {
      tally = new KeyTally(view, row.reading().key(), numbers);
      keys.put(key, tally);
    } else {
      weight -= tally.weight();
    }
    change.accept(tally, row);
    weight += tally.weight();
    // One key stays however heavy it is, so that every pass makes progress.
    while (keys.size() > maxKeys || (weight > MAX_GROUPS && keys.size() > 1)) {
      Map.Entry<String, KeyTally> last = keys.pollLastEntry();
      dropped = last.getKey();
      weight -= last.getValue().weight();
    }
  }

  /**
   * Adds a row of an earlier statement of the period, whose {@code unique} values are not new. Call
   * it after all of {@link #add}.
   */
  public void addEarlier(ViewRow row) {
    KeyTally tally = keys.get(keyOf(row));
    if (tally != null) {
      tally.addEarlier(row);
    }
  }

  /**
   * The lines of this pass, by key, in the order of {@link String#compareTo}.
   *
   * @param billed for a {@link #keyOf key}, how many entries the earlier statements have. If fewer
   *     were {@link #addEarlier added}, its {@code unique} values are unknown
   */
  public Stream<Line> lines(ToLongFunction<String> billed) {
    return keys.entrySet().stream()
        .map(one -> one.getValue().line(billed.applyAsLong(one.getKey())));
  }

  /** Adds what its lines hold. */
  public void addTo(Sums billed, Sums credited) {
    keys.values().forEach(tally -> tally.addTo(billed, credited));
  }

  /** The last key of this pass; null if none follows it. */
  public @Nullable String next() {
    return dropped == null ? null : keys.lastKey();
  }
}
