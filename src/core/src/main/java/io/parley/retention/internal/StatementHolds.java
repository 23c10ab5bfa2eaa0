package io.parley.retention.internal;

import io.parley.replica.Entry;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Tells retention which entries must stay because no final statement has billed them yet. A
 * statement is a view's signed totals for a closed period. The node's writer thread calls it.
 */
public interface StatementHolds {
  StatementHolds NONE = noneWhile(() -> true);

  /**
   * The views that may still need an entry. It may lack its body.
   *
   * @param corrected the streams that get corrections in the same commit
   */
  List<String> views(Entry entry, Set<String> corrected);

  /** Records that a hard limit has expired entries up to a timestamp, which a view needed. */
  void overrun(WriteBatch batch, String view, long timestamp);

  /**
   * Whether a group may need entries again that its cursor has passed, so that they must not expire
   * yet. That holds for the group of a sink whose table has billed rows, until it has caught up.
   * For example, if a restore loses a correction, the corrected entry counts again, and the sink
   * must read it to put its row back.
   */
  default boolean mayReread(String group) {
    return false;
  }

  /**
   * Returns a lookup of the linked clusters that have yet to receive an entry of a stream. Use it
   * for one step of retention, because it does not follow their progress.
   */
  default Function<Entry, List<String>> sites(String stream) {
    return _ -> List.of();
  }

  /**
   * Whether this node knows the holds. If not, it decides no expiry, not even for a hard limit, and
   * only applies those of its peers.
   */
  default boolean areKnown() {
    return true;
  }

  /** The holds of a node that has none, and knows that only while a condition is true. */
  static StatementHolds noneWhile(BooleanSupplier known) {
    return new StatementHolds() {
      @Override
      public List<String> views(Entry entry, Set<String> corrected) {
        return List.of();
      }

      @Override
      public void overrun(WriteBatch batch, String view, long timestamp) {
        throw new IllegalStateException("no view has held an entry");
      }

      @Override
      public boolean areKnown() {
        return known.getAsBoolean();
      }
    };
  }

  /** The same holds, with these answers to {@link #mayReread} and {@link #sites}. */
  default StatementHolds with(
      Predicate<String> groups, Function<String, Function<Entry, List<String>>> sites) {
    StatementHolds own = this;
    return new StatementHolds() {
      @Override
      public List<String> views(Entry entry, Set<String> corrected) {
        return own.views(entry, corrected);
      }

      @Override
      public void overrun(WriteBatch batch, String view, long timestamp) {
        own.overrun(batch, view, timestamp);
      }

      @Override
      public boolean areKnown() {
        return own.areKnown();
      }

      @Override
      public boolean mayReread(String group) {
        return groups.test(group);
      }

      @Override
      public Function<Entry, List<String>> sites(String stream) {
        return sites.apply(stream);
      }
    };
  }
}
