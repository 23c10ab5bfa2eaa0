package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A {@link Restamping} that changes no leaf, because a signed head may cover it (I17). The entries
 * move to a new incarnation, and leave versions without a cell. Other cells are restamped in place.
 *
 * @param restamping its state is the ended origin's, without those entries
 * @param noted whether the copies name their originals, which older peers cannot read
 */
public record Reissue(Restamping restamping, Origin successor, boolean noted) {
  /** Reads the origin's log. Empty if no entry is restamped. */
  public static Optional<Reissue> of(
      Store store, Restamping plan, long incarnation, Compatibility peers) {
    OriginState own = plan.state();
    Frontier log = Frontier.empty();
    Usage usage = own.usage();
    for (List<Entry> page : OriginPages.<Entry>of(store::entries, own)) {
      for (Entry entry : page) {
        if (entry.version() < plan.first()) {
          log = log.append(entry.leaf());
        } else {
          usage = usage.minus(entry.usage());
        }
      }
    }
    if (log.size() == own.log().size()) {
      return Optional.empty();
    }
    OriginState ended =
        new OriginState(own.origin(), own.version(), own.timestamp(), log, own.cells(), usage);
    return Optional.of(
        new Reissue(
            new Restamping(plan.first(), plan.offset(), plan.count(), ended, plan.checkpoints()),
            new Origin(own.origin().node(), incarnation),
            peers.without(Entry.STREAMS_SINCE).isEmpty()));
  }

  /** Reads the originals and passes on their copies, page by page. */
  public void copy(OriginPages.Read<Entry> originals, Consumer<Changes> write) {
    OriginState state = OriginState.empty(successor);
    OriginPages.Read<Entry> moved =
        (origin, after, upTo, max, bytes) ->
            originals.page(origin, Math.max(after, restamping.first() - 1), upTo, max, bytes);
    for (List<Entry> page : OriginPages.of(moved, restamping.state())) {
      List<Entry> copies = new ArrayList<>();
      for (Entry entry : page) {
        Stamp stamp =
            new Stamp(successor, state.version() + 1, restamping.timestamp(entry.version()));
        Entry copy = NewEntry.copyOf(entry, noted).at(stamp, state.log().size(), entry.salt());
        copies.add(copy);
        state =
            new OriginState(
                successor,
                stamp.version(),
                stamp.timestamp(),
                state.log().append(copy.leaf()),
                state.cells(),
                state.usage().plus(copy.usage()));
      }
      write.accept(new Changes(successor, List.of(state), copies, List.of(), List.of()));
    }
  }
}
