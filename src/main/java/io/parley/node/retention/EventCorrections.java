package io.parley.node.retention;

import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.RecordKind;
import java.util.List;

/** Finds the corrections that are erased together with their event's entry. Thread-safe. */
public final class EventCorrections {
  private static final RecordKind<CellKind<?>, NamedCell, Stamp> RECORDS = CellKinds.records();

  /** The header of a correction that has a body. */
  public record Found(Entry header, boolean replaces) {}

  /** Gives nothing for an entry that is a correction itself. It may read the archive. */
  @FunctionalInterface
  public interface Finder {
    /**
     * Finds the corrections of an entry.
     *
     * @param thorough whether to search the archive for corrections that the node has forgotten
     */
    List<Found> correctionsOf(Entry header, boolean thorough);
  }

  private final Store store;
  private volatile Finder finder = (header, thorough) -> List.of();

  EventCorrections(Store store) {
    this.store = store;
  }

  void findWith(Finder search) {
    finder = search;
  }

  List<Entry> of(Entry event, boolean withReplacements) {
    return headers(finder.correctionsOf(event, true), withReplacements);
  }

  /** Those from before an erasure that its node did not have. */
  List<Entry> late(Entry event, long before) {
    List<Found> all = finder.correctionsOf(event, false);
    return headers(all, all.isEmpty() || store.named(RECORDS.kind(), name(event)).isEmpty())
        .stream()
        .filter(one -> one.timestamp() < before)
        .toList();
  }

  private static List<Entry> headers(List<Found> all, boolean withReplacements) {
    return all.stream()
        .filter(one -> withReplacements || !one.replaces())
        .map(Found::header)
        .toList();
  }

  /** Notes that an entry's erasure leaves its replacements, so that no node takes them for late. */
  static void keepReplacements(WriteBatch batch, Entry event) {
    List<? extends NamedCell> present = batch.named(RECORDS.kind(), name(event));
    batch.writeImplied(stamp -> RECORDS.cell(stamp, name(event), present, new byte[] {1}));
  }

  private static String name(Entry event) {
    return "replacements-kept/" + EntryRef.of(event);
  }
}
