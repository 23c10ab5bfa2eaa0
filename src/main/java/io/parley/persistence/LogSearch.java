package io.parley.persistence;

import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Finds places in the log of one origin. Versions and timestamps grow with the sequence, so a few
 * single-row lookups replace an index.
 */
final class LogSearch {
  private static final int VERSION = 0;
  private static final int TIMESTAMP = 1;

  private final EntityManager em;
  private final int originNo;

  LogSearch(EntityManager em, int originNo) {
    this.em = em;
    this.originNo = originNo;
  }

  /**
   * The first sequence with a later version; beyond the end of the log if there is none.
   *
   * @param guess the likely sequence; the nearer it is, the fewer rows are looked at
   */
  long afterVersion(long version, long guess) {
    // A version is greater than its sequence.
    return first(sequence -> value(sequence, VERSION) > version, Math.min(guess, version), version);
  }

  /**
   * The first sequence with this timestamp or a later one; {@code size} if there is none. Searches
   * from the end, where most readers are.
   */
  long fromTimestamp(long timestamp, long size) {
    return first(sequence -> value(sequence, TIMESTAMP) >= timestamp, size - 1, size);
  }

  /** The entry's version or timestamp; {@code Long.MAX_VALUE} if there is no such entry. */
  private long value(long sequence, int which) {
    List<Object[]> rows =
        em.createQuery("select e.version, e.stamp from EntryRow e where e.id = :id", Object[].class)
            .setParameter("id", OriginKey.of(originNo, sequence))
            .getResultList();
    return rows.isEmpty() ? Long.MAX_VALUE : (Long) rows.get(0)[which];
  }

  /**
   * The least number below {@code end} from which on {@code wanted} holds, else {@code end}. Uses
   * exponential search from the guess, then binary search.
   */
  static long first(LongPredicate wanted, long guess, long end) {
    long low = 0;
    long high = end;
    long at = Math.max(0, Math.min(guess, end - 1));
    boolean down = low < high && wanted.test(at);
    for (long step = 1; low < high; step *= 2) {
      if (down) {
        high = at;
        at = Math.max(low, high - step);
      } else {
        low = at + 1;
        at = Math.min(high - 1, low + step - 1);
      }
      if (low < high && wanted.test(at) != down) {
        high = down ? high : at;
        low = down ? at + 1 : low;
        break;
      }
    }
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (wanted.test(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
