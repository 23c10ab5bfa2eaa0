package io.parley.node.retention;

import io.parley.entry.CorrectionBody;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.UnknownKindException;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Corrections;
import io.parley.replica.internal.RecordKind;
import io.parley.replica.internal.StatementStreams;
import java.util.List;
import java.util.stream.Stream;

/**
 * How much of its event the erasure of an entry takes; see {@link EventVersions}. A replicated
 * record beside the erasure holds it, so that other nodes and clusters take the same.
 */
public enum ErasureReach {
  /** The entry was named, so every version of its event goes. */
  EVENT,
  /** The entry has or mentions an erased key, so later replacements stay. */
  VERSION,
  /** There is no record, as for a statement's line or an erasure by release 1.0.0. */
  UNRECORDED;

  private static final RecordKind<CellKind<?>, NamedCell, Stamp> RECORDS = CellKinds.records();

  /** The reach for an entry that was found by a key. A void does not say whose its event is. */
  public static ErasureReach byKey(Entry entry) {
    boolean isVoid =
        EventVersions.isCorrection(entry)
            && CorrectionBody.in(entry).map(CorrectionBody::replacement).isEmpty();
    return isVoid ? UNRECORDED : VERSION;
  }

  /** Of concurrent erasures, the wider one wins. */
  public static ErasureReach stored(Store store, EntryRef entry) {
    return Stream.of(EVENT, VERSION)
        .filter(reach -> !store.named(RECORDS.kind(), reach.record(entry)).isEmpty())
        .findFirst()
        .orElse(UNRECORDED);
  }

  void stage(WriteBatch batch, Entry entry) {
    if (this == UNRECORDED || StatementStreams.includes(entry.stream())) {
      return;
    }
    try {
      batch.require(Corrections.SINCE);
    } catch (UnknownKindException e) {
      // A cluster with such a node has no corrections.
      return;
    }
    String name = record(EntryRef.of(entry));
    List<? extends NamedCell> present = batch.named(RECORDS.kind(), name);
    batch.writeImplied(stamp -> RECORDS.cell(stamp, name, present, new byte[] {1}));
  }

  /** Release 1.0.0 reads the second name too. */
  private String record(EntryRef entry) {
    return (this == EVENT ? "event-erased/" : "replacements-kept/") + entry;
  }
}
