package io.parley.persistence.cell;

import io.parley.replica.CellKind;
import io.parley.replica.NamedCell;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A Bloom filter of the names that have lost a cell since this node started. It tells a name whose
 * tombstone was purged from one that was never written. Thread-safe.
 */
public final class RemovedNames {
  /** 256 KiB. After 100,000 names, one other name in 400 is taken for one of them. */
  private static final int BITS = 1 << 21;

  private static final int HASHES = 3;

  private final BitSet bits = new BitSet();

  /** Call it before the cells are deleted. */
  public synchronized void add(List<NamedCell> removed) {
    for (NamedCell cell : removed) {
      SplittableRandom hashes = hashes(cell.kind(), cell.name());
      for (int i = 0; i < HASHES; i++) {
        bits.set(hashes.nextInt(BITS));
      }
    }
  }

  public synchronized boolean mayContain(CellKind<?> kind, String name) {
    SplittableRandom hashes = hashes(kind, name);
    for (int i = 0; i < HASHES; i++) {
      if (!bits.get(hashes.nextInt(BITS))) {
        return false;
      }
    }
    return true;
  }

  private static SplittableRandom hashes(CellKind<?> kind, String name) {
    return new SplittableRandom(((long) kind.tag() << Integer.SIZE) + name.hashCode());
  }
}
