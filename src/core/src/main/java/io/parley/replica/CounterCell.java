package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.scan.CellMerge;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One origin's share of a counter, or the reset of one. A share is the total that the origin has
 * added and subtracted, and the counter is the sum of all shares. Merge: an origin's later share
 * replaces its earlier one. A reset replaces the shares and resets up to the version that it saw,
 * and is subtracted from a later share that continues them.
 *
 * <p>For example, n1's share is 5 when n2 resets the counter. If n1 meanwhile adds 2, its share of
 * 7 continues the one that the reset saw, and the counter is 2. If n1 has the reset first, it
 * writes a share of 2 with a new {@code start}, from which nothing is subtracted.
 *
 * @param share the origin's totals; in a reset, the totals that it saw
 * @param start the version at which the share began from zero; 0 if no reset can have preceded it
 * @param reset the share's cell that a reset saw; null in a share
 * @param seen the timestamp of that cell, or 0. A share with a later timestamp but no higher
 *     version belongs to another side of a fork, and is not reset
 */
public record CounterCell(
    Stamp stamp,
    String name,
    PnCounter.Share share,
    long start,
    @Nullable EntryRef reset,
    long seen)
    implements NamedCell {

  public static final CellKind<CounterCell> KIND =
      new CellKind<>(
          2,
          CounterCell.class,
          true,
          (stamp, in) ->
              new CounterCell(
                  stamp,
                  in.name(),
                  new PnCounter.Share(in.natural(), in.natural()),
                  in.natural(),
                  in.flag() ? EntryRef.read(in) : null,
                  in.natural()));

  static final KindBehavior<CounterCell> BEHAVIOR =
      new KindBehavior<>(KIND, "counter") {
        @Override
        public boolean isPlainValue() {
          return true;
        }

        @Override
        void contested(CounterCell theirs, ForkedCounters counters) {
          counters.add(theirs);
        }

        @Override
        ForkedWrite forked(CounterCell cell, ForkedSide side) {
          return side.isForked(cell.subject()) ? side.ofShare(cell) : side.asDeclared(cell);
        }

        /*
         * Adds this side's amount to the share of the batch's origin. The counter's total is not
         * checked for an overflow, because until the given-up share is removed, it has that amount
         * twice.
         */
        @Override
        boolean rewrite(
            CounterCell cell,
            ForkedWrite write,
            WriteBatch batch,
            Map<String, PnCounter.Share> amounts) {
          if (!cell.live()) {
            return write.copy(cell, batch);
          }
          PnCounter.Share amount =
              Objects.requireNonNull(amounts.getOrDefault(cell.name, write.amount()));
          if (amount.equals(PnCounter.Share.ZERO)) {
            return false;
          }
          batch.counters().addShare(cell.name, amount);
          return true;
        }

        @Override
        void deleteAgain(CounterCell cell, Origin forked, WriteBatch batch) {
          // A peer's share of another origin is missing here only if the given-up side had reset
          // it. A share of the forked origin is also missing if that side merely replaced it with a
          // larger one, so it must not be reset.
          if (!cell.origin().equals(forked)) {
            batch.write(cell::resetAt);
          }
        }

        @Override
        public PnCounter.Share share(CounterCell cell) {
          return cell.share;
        }

        @Override
        public boolean affectsValue(
            CounterCell tombstone, Supplier<List<? extends CounterCell>> rivals) {
          return rivals.get().stream().anyMatch(tombstone::appliesTo);
        }
      };

  /**
   * Orders the cells about one origin's share: by the version of their {@link #subject}, then a
   * reset after the share that it saw, and then by their own stamps.
   */
  static final Comparator<CounterCell> ORDER =
      Comparator.<CounterCell>comparingLong(cell -> cell.subject().version())
          .thenComparing(cell -> !cell.live())
          .thenComparing(CellMerge.ORDER);

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public CounterCell {
    Checks.name(name);
    Checks.version(start, 0);
    Checks.atLeast("seen", seen, 0);
    if (reset == null && seen != 0) {
      throw new IllegalArgumentException("seen: got " + seen + " in a share, want 0");
    }
  }

  /** A share, or a reset that does not know when its share was written. */
  public CounterCell(
      Stamp stamp, String name, PnCounter.Share share, long start, @Nullable EntryRef reset) {
    this(stamp, name, share, start, reset, 0);
  }

  /** A share of a counter that was never reset. */
  public CounterCell(Stamp stamp, String name, PnCounter.Share share) {
    this(stamp, name, share, 0, null);
  }

  /** The share that this cell is about: the cell itself, or the one that it resets. */
  EntryRef subject() {
    return reset == null ? new EntryRef(origin(), version()) : reset;
  }

  /**
   * When the {@link #subject} was written. It is capped at this cell's timestamp, which restamping
   * may have lowered.
   */
  private long subjectTime() {
    return seen == 0 ? timestamp() : Math.min(seen, timestamp());
  }

  /** The reset of this share. */
  CounterCell resetAt(Stamp at) {
    return new CounterCell(at, name, share, 0, subject(), timestamp());
  }

  /** Whether this is a reset that must be subtracted from the other cell's share. */
  public boolean appliesTo(CounterCell other) {
    return reset != null
        && other.live()
        && reset.origin().equals(other.origin())
        && other.start <= reset.version();
  }

  @Override
  public CellKind<CounterCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).number(share.increments()).number(share.decrements());
    // Leave unused fields out, so that stored cells without them keep their weights.
    if (start != 0 || reset != null) {
      to.number(start).flag(reset != null);
    }
    if (reset != null) {
      reset.write(to).number(seen);
    }
  }

  @Override
  public boolean live() {
    return reset == null;
  }

  @Override
  public boolean replaces(NamedCell other) {
    CounterCell rival = (CounterCell) other;
    if (live()) {
      return rival.live() && rival.origin().equals(origin()) && rival.version() < version();
    }
    // A reset replaces what comes before it about the same origin's share. The comparison of times
    // spares a share from another side of a fork, which the reset cannot have seen.
    return subject().origin().equals(rival.subject().origin())
        && ORDER.compare(this, rival) > 0
        && subjectTime() >= rival.subjectTime();
  }

  /** A share only grows, until it begins again. */
  @Override
  public boolean follows(NamedCell earlier) {
    CounterCell before = (CounterCell) earlier;
    return !live()
        || !before.live()
        || start > before.version()
        || before.share.merge(share).equals(share);
  }

  @Override
  public long deletableFrom() {
    return timestamp();
  }

  /**
   * A reset is kept while it {@link #appliesTo} a share, because it must be subtracted from that
   * share. It is also kept if the share's node is not registered. That node may never have got the
   * reset, and may return with a larger share from which it must be subtracted.
   */
  @Override
  public boolean isPurgeable(
      Supplier<List<? extends NamedCell>> rivals, Predicate<String> registered) {
    return registered.test(subject().origin().node())
        && rivals.get().stream().noneMatch(rival -> appliesTo((CounterCell) rival));
  }
}
