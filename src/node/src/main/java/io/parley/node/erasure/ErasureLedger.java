package io.parley.node.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import io.parley.replica.ErasureCell;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * All erasures that this node knows, sorted by time. Immutable.
 *
 * <p>Progress is a count: the first n erasures are done. It is stored and sent to peers as a
 * <b>mark</b>, which is a hash of those n erasures. If an older erasure arrives later, as by an
 * import, the marks beyond it no longer match, and the work is done again.
 */
public final class ErasureLedger {
  private static final Comparator<ErasureCell> ORDER =
      Comparator.comparingLong(ErasureCell::timestamp)
          .thenComparing(ErasureCell::origin)
          .thenComparingLong(ErasureCell::version);

  static final ErasureLedger EMPTY = new ErasureLedger(List.of());

  private final List<ErasureCell> erasures;

  /** The mark for each count. Each is a hash of the previous mark and one more erasure's stamp. */
  private final long[] marks;

  ErasureLedger(Collection<ErasureCell> all) {
    erasures = all.stream().distinct().sorted(ORDER).toList();
    marks = new long[erasures.size() + 1];
    for (int i = 0; i < erasures.size(); i++) {
      String link = marks[i] + " " + get(i).origin() + " " + get(i).version();
      marks[i + 1] = ByteBuffer.wrap(Hash.sha256(link.getBytes(UTF_8)).bytes()).getLong();
    }
  }

  ErasureLedger with(List<ErasureCell> added) {
    return added.isEmpty()
        ? this
        : new ErasureLedger(Stream.concat(erasures.stream(), added.stream()).toList());
  }

  int size() {
    return erasures.size();
  }

  ErasureCell get(int index) {
    return erasures.get(index);
  }

  /** The number of erasures before this one; {@link #size} if it is not listed yet. */
  int before(ErasureCell erasure) {
    int index = Collections.binarySearch(erasures, erasure, ORDER);
    return index < 0 ? size() : index;
  }

  /** Returns the mark of the first {@code count} erasures, which is 0 if the count is 0. */
  long mark(int count) {
    return marks[count];
  }

  /** The number of erasures that a mark names; 0 if it is unknown here. */
  int count(long mark) {
    int count = size();
    while (count > 0 && marks[count] != mark) {
      count--;
    }
    return count;
  }
}
