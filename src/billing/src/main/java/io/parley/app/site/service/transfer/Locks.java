package io.parley.app.site.service.transfer;

import io.parley.replica.CellKinds;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.Patterns;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Passes the erasure locks of headquarters on to the sites that send to the locked streams. A
 * <b>lock</b> is a stream or pattern in which erasure is forbidden for good. Headquarters calls
 * {@link #within}, and a site calls {@link #adopt}. Thread-safe.
 */
public final class Locks {
  /** Every request of a site needs the locks, so they are read at most this often. */
  private static final long MAX_AGE = TimeUnit.SECONDS.toMicros(1);

  private record Read(List<String> locks, long time) {}

  private final Host host;
  private volatile Read last = new Read(List.of(), 0);

  public Locks(Host host) {
    this.host = host;
  }

  private List<String> all() {
    Read known = last;
    long now = host.now();
    if (Math.abs(now - known.time()) >= MAX_AGE) {
      known = new Read(List.copyOf(CellKinds.locks(host.store(), List.of()).locks()), now);
      last = known;
    }
    return known.locks();
  }

  /** This cluster's locks, narrowed to the streams of some patterns. */
  public List<String> within(List<String> patterns) {
    return narrowed(all(), patterns);
  }

  /** The parts of some locks that concern the streams of some patterns. */
  public static List<String> narrowed(List<String> locks, List<String> patterns) {
    return locks.stream()
        .flatMap(lock -> patterns.stream().flatMap(one -> common(lock, one).stream()))
        .distinct()
        .toList();
  }

  private static Optional<String> common(String lock, String pattern) {
    if (!Patterns.hasWildcard(lock)) {
      return Patterns.covers(pattern, lock) ? Optional.of(lock) : Optional.empty();
    }
    // A result that is too long for a pattern can be dropped, because no stream has so long a name.
    return Patterns.intersection(lock, pattern)
        .filter(one -> one.length() <= StreamPattern.MAX_CHARS);
  }

  /** Forbids erasure in these streams too, for good. */
  public void adopt(List<String> locks) {
    List<String> lacking = locks.stream().filter(one -> !Patterns.anyCovers(all(), one)).toList();
    if (!lacking.isEmpty()) {
      host.apply(
          batch ->
              lacking.forEach(
                  one -> CellKinds.policyWrites(batch).lock(new StreamPattern(one).text())));
    }
  }
}
