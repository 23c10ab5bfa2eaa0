package io.parley.export;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.head.PrefixProof;
import io.parley.head.SignedLog;
import io.parley.merkle.Hash;
import io.parley.replica.Cell;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.LogHead;
import io.parley.replica.Page;
import io.parley.replica.Removals;
import io.parley.replica.Replica;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Reads the next page of writes for an export. It adds each log's Merkle root and a proof against a
 * signed head, and leaves out erased and expired bodies. Only the node's writer thread may use it.
 */
final class ExportPages {
  private ExportPages() {}

  static Frame.Cells next(ExportHost host, VersionVector have, long bytes) {
    Replica replica = host.replica();
    Page page = Page.read(replica.store(), replica.state(), have, Set.of(), bytes);
    UnaryOperator<Cell> scrub = withoutRemovedBody(replica.removals());
    List<Delta> deltas = new ArrayList<>();
    List<PrefixProof> proofs = new ArrayList<>();
    for (Delta delta : page.deltas()) {
      List<Entry> entries = DeltaCodec.entries(delta);
      LogHead head = delta.head();
      if (!entries.isEmpty()) {
        long first = entries.get(0).sequence();
        long end = first + entries.size();
        // A delta that ends before the log does comes without a root, but a file needs one with
        // every page of entries.
        if (head == null) {
          head = new LogHead(end, host.tiles().tree(delta.origin(), end).root());
        }
        prove(host, delta.origin(), first, end).ifPresent(proofs::add);
      }
      deltas.add(
          new Delta(
              delta.origin(),
              delta.from(),
              delta.to(),
              delta.cells().stream().map(scrub).toList(),
              head,
              delta.start(),
              delta.purged()));
    }
    return new Frame.Cells(new Page(deltas, page.more(), page.end()), proofs);
  }

  /**
   * Proves the entries from {@code first} to before {@code end} by a signed head, as far as that
   * reaches. It prefers the head that the log's own node has signed. There is no proof if no head
   * covers any of them, or if the head is longer than the stored log or does not match it.
   */
  private static Optional<PrefixProof> prove(ExportHost host, Origin origin, long first, long end) {
    SignedLog log = host.heads().log(origin);
    return log.latestByWriter()
        .filter(head -> head.size() > first)
        .or(log::latest)
        .filter(
            head ->
                head.size() > first
                    && head.size() <= host.replica().state().of(origin).log().size())
        .map(head -> PrefixProof.of(head, Math.min(head.size(), end), host.tiles()))
        .filter(PrefixProof::isValid);
  }

  /**
   * Returns a function that strips the body from an erased or expired entry. The store may still
   * have such bodies, because the cleaner deletes them gradually.
   */
  private static UnaryOperator<Cell> withoutRemovedBody(Removals removals) {
    Map<EntryRef, List<ErasureCell>> byEntry = new HashMap<>();
    Map<Hash, List<ErasureCell>> byKey = new HashMap<>();
    for (ErasureCell erasure : removals.pendingErasures()) {
      if (erasure.entry() == null) {
        byKey.computeIfAbsent(erasure.target(), _ -> new ArrayList<>()).add(erasure);
      } else {
        byEntry.computeIfAbsent(erasure.entry(), _ -> new ArrayList<>()).add(erasure);
      }
    }
    return cell -> {
      if (!(cell instanceof Entry entry) || !entry.hasBody()) {
        return cell;
      }
      List<ErasureCell> erasures =
          new ArrayList<>(byEntry.getOrDefault(EntryRef.of(entry), List.of()));
      String key = entry.attributes().key();
      if (key != null && !byKey.isEmpty()) {
        erasures.addAll(byKey.getOrDefault(ErasureCell.hashOf(key), List.of()));
      }
      return Removals.absence(
              entry, removals.expiries(entry.origin()).get(entry.stream()), () -> erasures)
          .map(entry::without)
          .orElse(entry);
    };
  }
}
