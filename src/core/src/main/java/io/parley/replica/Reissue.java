package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import io.parley.merkle.SetHash;
import io.parley.replica.internal.history.MovedRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A {@link Restamping} for a node that signs its log. A new timestamp would change an entry's hash,
 * and so contradict a head that is already signed (I17). The entries are therefore copied to a new
 * incarnation, the successor, and leave their old versions without a cell. Other cells are
 * restamped in place. The successor's first write records the move, so that cursors follow it.
 *
 * @param restamping its state is the ended origin's, without those entries
 * @param uncopied the sequences of the entries that get no copy, because they are erased or have no
 *     body; counted from the first moved one
 */
public record Reissue(Restamping restamping, Origin successor, BitSet uncopied) {

  /** Reads the origin's log. Empty if no entry is restamped. */
  public static Optional<Reissue> of(Store store, Restamping plan, long incarnation) {
    OriginState own = plan.state();
    Frontier log = store.start(own.origin()).map(LogStart::frontier).orElse(Frontier.empty());
    Removals removals = new Removals(store);
    BitSet uncopied = new BitSet();
    Usage usage = own.usage();
    for (List<Entry> page : OriginPages.<Entry>of(store::entries, own)) {
      for (Entry entry : page) {
        if (entry.version() < plan.first()) {
          log = log.append(entry.leaf());
        } else {
          usage = usage.minus(entry.usage());
          // The log has stopped growing here, so its size is the sequence of the first moved entry.
          uncopied.set(
              Math.toIntExact(entry.sequence() - log.size()),
              !entry.hasBody() || removals.absence(entry).isPresent());
        }
      }
    }
    if (log.size() == own.log().size()) {
      return Optional.empty();
    }
    OriginState ended =
        new OriginState(
            own.origin(), own.version(), own.timestamp(), log, own.cells(), usage, own.pruning());
    return Optional.of(
        new Reissue(
            new Restamping(plan.first(), plan.offset(), plan.count(), ended, plan.checkpoints()),
            new Origin(own.origin().node(), incarnation),
            uncopied));
  }

  /**
   * Reads the originals and passes on their copies, page by page. The copies keep the distances
   * between their originals' versions, so the successor has a gap wherever a named cell stays in
   * the old origin. To a peer, a gap looks like a replaced cell, so it waits for the further pages
   * before it commits. Those bring the named cells, and a commit that had both kinds stays whole
   * (I13).
   */
  public void copy(OriginPages.Read<Entry> originals, Consumer<Changes> write) {
    OriginState ended = restamping.state();
    long kept = restamping.first() - 1;
    Frontier log = Frontier.empty();
    // A copy's version is its original's minus this. The copies begin at version 2, because
    // version 1 is the record of the move. MovedRange.copyOf relies on that.
    long shift = kept - 1;
    List<NamedCell> put = List.of(record());
    SetHash cells = SetHash.empty().add(record().canonical());
    Usage usage = record().usage();
    OriginPages.Read<Entry> moved =
        (origin, after, upTo, max, bytes) ->
            originals.page(origin, Math.max(after, kept), upTo, max, bytes);
    for (List<Entry> page : OriginPages.of(moved, ended)) {
      List<Entry> copies = new ArrayList<>();
      for (Entry entry : page) {
        if (uncopied.get(Math.toIntExact(entry.sequence() - ended.log().size()))) {
          continue;
        }
        Stamp stamp =
            new Stamp(successor, entry.version() - shift, restamping.timestamp(entry.version()));
        Entry copy = NewEntry.copyOf(entry, true).at(stamp, log.size(), entry.salt());
        copies.add(copy);
        log = log.append(copy.leaf());
        usage = usage.plus(copy.usage());
      }
      OriginState state =
          new OriginState(successor, ended.version() - shift, ended.timestamp(), log, cells, usage);
      write.accept(new Changes(successor, List.of(state), copies, put, List.of()));
      // The record is written only with the first page.
      put = List.of();
    }
  }

  /**
   * The record of the move. It is older than every restamped cell, so no node has one of them
   * without it (I10).
   */
  private MovedCell record() {
    OriginState ended = restamping.state();
    long kept = restamping.first() - 1;
    return new MovedCell(
        new Stamp(successor, 1, restamping.timestamp(kept)),
        MovedCell.NAME,
        new MovedRange(ended.origin(), kept, kept, ended.version(), 0, true));
  }
}
