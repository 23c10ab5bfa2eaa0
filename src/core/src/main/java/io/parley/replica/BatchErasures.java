package io.parley.replica;

import io.parley.replica.internal.scan.CellMerge;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps erased bodies out of one {@link WriteSet}, whether the entry or its {@link ErasureCell}
 * arrives first. An entry that a peer sends without a body is marked as {@link Pruning#unverified},
 * until a replicated record explains why the body is gone (I19).
 */
final class BatchErasures {
  private final WriteSet writeSet;

  /** The committed erasures of keys, by cell name. Many entries of a page need the same ones. */
  private final Map<String, List<ErasureCell>> committed = new HashMap<>();

  BatchErasures(WriteSet writeSet) {
    this.writeSet = writeSet;
  }

  /** Adds a peer's entry. A body that was erased before it arrived is never stored. */
  void receive(Entry entry) {
    // The mark covers all later versions too, so only the first such entry sets it.
    if (!entry.hasBody() && writeSet.state(entry.origin()).pruning().unverified() == 0) {
      writeSet.mark(entry.origin(), pruning -> pruning.withUnverified(entry.version()));
    }
    writeSet.add(
        entry.attributes().key() == null
            ? entry
            : erasureOfKey(entry).map(entry::without).orElse(entry));
  }

  private Optional<Absence> erasureOfKey(Entry entry) {
    Removals removals = writeSet.removals();
    String name = ErasureCell.nameOf(entry.header().partition());
    List<ErasureCell> stored =
        removals.mayHaveErasedKey(entry)
            ? committed.computeIfAbsent(name, removals::erasures)
            : List.of();
    return Stream.concat(stored.stream(), writeSet.staged(ErasureCell.KIND, name).stream())
        .filter(erasure -> erasure.covers(entry))
        .min(CellMerge.ORDER)
        .map(ErasureCell::absence);
  }

  /** Drops the bodies that an erasure covers: all staged ones, and committed ones up to a limit. */
  void erase(ErasureCell erasure) {
    List<Entry> entries = writeSet.entries();
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      if (entry.hasBody() && erasure.covers(entry)) {
        entries.set(i, entry.without(erasure.absence()));
        writeSet.resize(entry.origin(), entry.weight(), entries.get(i).weight());
      }
    }
    try {
      new Pruner(writeSet).erase(erasure);
    } catch (DamagedException e) {
      // The erasure stays pending until the row is repaired.
    }
  }

  /**
   * Marks all stored entries as unverified, after an erasure's record was replaced by a narrower
   * one. The wider record may have erased bodies here that the new one spares. Those bodies now
   * lack a record that explains their absence, so they are fetched from a peer (I19).
   */
  void verifyBodiesAgain() {
    for (OriginState log : writeSet.base().origins().values()) {
      // A log that is cut up to its end has no entry to verify.
      if (log.log().size() > log.pruning().firstSequence()) {
        writeSet.mark(log.origin(), pruning -> pruning.withUnverified(pruning.cutVersion() + 1));
      }
    }
  }
}
