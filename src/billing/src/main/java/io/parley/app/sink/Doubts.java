package io.parley.app.sink;

import io.parley.app.sink.Doubt.Cause;
import io.parley.crdt.VersionVector;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * The reasons to suspect that a sink's table is wrong, with at most one {@link Doubt} for each
 * cause. The table is <b>unverified</b> while any doubt is open, and only a repair settles a doubt.
 *
 * <p>Doubts are stored twice: in the table's database, and in the sink's replicated notes. The
 * delivering node merges each copy into the other, so every node shows them, and they survive a
 * restore of either side.
 *
 * @param all in the order of their causes
 */
public record Doubts(Map<Cause, Doubt> all) {
  public static final Doubts NONE = new Doubts(Map.of());

  public Doubts {
    Map<Cause, Doubt> sorted = new EnumMap<>(Cause.class);
    sorted.putAll(all);
    all = Collections.unmodifiableMap(sorted);
  }

  public static Doubts of(Cause cause, Doubt doubt) {
    return new Doubts(Map.of(cause, doubt));
  }

  public Doubts merge(Doubts other) {
    Map<Cause, Doubt> merged = new EnumMap<>(Cause.class);
    merged.putAll(all);
    other.all.forEach((cause, doubt) -> merged.merge(cause, doubt, Doubt::merge));
    return new Doubts(merged);
  }

  /**
   * Opens a doubt. It gets a later time than the present record of its cause, so that it wins the
   * merge even if that record came from a node whose clock is ahead, and is settled.
   */
  public Doubts raise(Cause cause, long now, VersionVector after) {
    Doubt before = all.get(cause);
    long time = before == null ? now : Math.max(now, before.time() + 1);
    return merge(of(cause, new Doubt(time, after, false)));
  }

  public Doubts open() {
    return where((cause, doubt) -> !doubt.settled());
  }

  /** The doubts that {@code others} lacks, or has with another value. */
  public Doubts without(Doubts others) {
    return where((cause, doubt) -> !doubt.equals(others.all.get(cause)));
  }

  public Doubts where(BiPredicate<Cause, Doubt> wanted) {
    Map<Cause, Doubt> some = new EnumMap<>(Cause.class);
    some.putAll(all);
    some.entrySet().removeIf(one -> !wanted.test(one.getKey(), one.getValue()));
    return new Doubts(some);
  }

  public Doubts settle() {
    Map<Cause, Doubt> settled = new EnumMap<>(Cause.class);
    all.forEach((cause, doubt) -> settled.put(cause, doubt.settle()));
    return new Doubts(settled);
  }

  public boolean isEmpty() {
    return all.isEmpty();
  }
}
