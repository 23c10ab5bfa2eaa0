package io.parley.entry;

import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.RecordKind;
import io.parley.replica.internal.stream.Corrections;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which versions of an event are erased together with one of its entries. The versions of an event
 * are its first entry and the corrections that replace it. The reach is stored in a replicated
 * record beside the erasure, so that other nodes and clusters erase the same versions.
 */
public enum ErasureReach {
  /** The erasure named the entry itself, so every version of its event is erased. */
  EVENT,
  /** The entry has or mentions an erased key, so later replacements stay. */
  VERSION,
  /** There is no record, as for a statement's line, or an erasure that was stored without one. */
  UNRECORDED;

  private static final RecordKind<CellKind<?>, NamedCell, Stamp> RECORDS = CellKinds.records();

  /**
   * The reach for an entry that was found by a key. None is recorded for a void, which has no
   * content that tells whom its event is about.
   */
  public static ErasureReach byKey(Entry entry) {
    boolean isVoid =
        Corrections.isCorrection(entry.mediaType(), entry.attributes().writer())
            && CorrectionBody.in(entry).map(CorrectionBody::replacement).isEmpty();
    return isVoid ? UNRECORDED : VERSION;
  }

  /** The recorded reach of an entry's erasure. Of concurrent erasures, the wider one wins. */
  public static ErasureReach stored(Store store, EntryRef entry) {
    return Stream.of(EVENT, VERSION)
        .filter(reach -> !store.named(RECORDS.kind(), reach.record(entry)).isEmpty())
        .findFirst()
        .orElse(UNRECORDED);
  }

  /** Records this reach for an entry. Call it in the commit of the erasure. */
  public void stage(WriteBatch batch, Entry entry) {
    if (this == UNRECORDED || StatementStreams.includes(entry.stream())) {
      return;
    }
    String name = record(EntryRef.of(entry));
    // Only the record's existence matters, so its content is a dummy byte. It replaces the records
    // of that name that this node has.
    List<? extends NamedCell> present = batch.named(RECORDS.kind(), name);
    batch.write(stamp -> RECORDS.cell(stamp, name, present, new byte[] {1}));
  }

  /** Returns the name under which the record is stored. */
  private String record(EntryRef entry) {
    return (this == EVENT ? "event-erased/" : "replacements-kept/") + entry;
  }
}
