package io.parley.gossip;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.PnCounter;
import io.parley.gossip.ForkRefusedException.Reason;
import io.parley.gossip.ForkResolver.Request;
import io.parley.replica.ForkComparison;
import io.parley.replica.RepairStore;
import io.parley.replica.Replica;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The safety checks before this node gives up its side of a fork ({@link ForkResolver}). They
 * refuse a resolution that could lose or double the writes which only this side has.
 */
final class ForkChecks {
  private final Replica replica;
  private final RepairStore rows;
  private final ForkComparison found;
  private final String peer;
  private @Nullable CopySearch search;

  ForkChecks(Replica replica, RepairStore rows, ForkComparison found, String peer) {
    this.replica = replica;
    this.rows = rows;
    this.found = found;
    this.peer = peer;
  }

  /**
   * Takes one step of checking whether this side's writes have copies, and returns whether the
   * check has ended. Throws if giving up this side could lose or double writes.
   *
   * @param rewrites whether this node will write them again. If so, no copies may exist yet; if
   *     not, they must
   */
  boolean checkCopies(boolean rewrites) {
    if (replica
        .removals()
        .hasArchivedAfter(replica.state().of(found.origin()), found.bounds().common())) {
      throw new ForkRefusedException(
          Reason.UNSAFE,
          "fork: this side of %s has archived entries, which cannot be written again; keep it, and resolve the fork at %s"
              .formatted(found.origin(), peer));
    }
    if (search == null) {
      search =
          found.lastEntry().map(last -> new CopySearch(replica.state(), rows, last)).orElse(null);
    }
    if (search != null && !search.step()) {
      return false;
    }
    if (rewrites && search != null && search.found()) {
      throw new ForkRefusedException(
          Reason.UNSAFE,
          "fork: an earlier database of this node has already written this side of %s again; give it up with \"discard\" and \"peer\""
              .formatted(found.origin()));
    }
    // A side without entries cannot be searched for, so any other write of it counts as uncopied.
    if (!rewrites && (search == null ? found.cells() > 0 : !search.found())) {
      throw new ForkRefusedException(
          Reason.UNSAFE,
          "fork: this node has %d writes of %s that %s lacks, and finds no copies of them; resolve the fork at %s first, or give them up with \"discard\" and \"peer\""
              .formatted(
                  found.entries() + found.cells(), found.origin(), peer, found.origin().node()));
    }
    return true;
  }

  /**
   * Requires the request to state what this side has added to each counter, wherever this node
   * cannot work that out.
   *
   * @param after counters up to this version are already written again
   */
  void requireAmounts(Request request, long after) {
    request
        .amounts()
        .forEach(
            (name, amount) -> {
              PnCounter.Share share =
                  found
                      .share(name)
                      .orElseThrow(
                          () ->
                              new InvalidInputException(
                                  "amounts: got \""
                                      + name
                                      + "\", want a counter of the fork's list"));
              // A merge takes the greater figures, so it changes the share only if the amount
              // exceeds it.
              if (!share.merge(amount).equals(share)) {
                throw new InvalidInputException(
                    "amounts: got more for \"%s\" than its share of %d increments and %d decrements"
                        .formatted(name, share.increments(), share.decrements()));
              }
            });
    List<String> missing =
        found.unknownAmounts(after).stream()
            .filter(name -> !request.amounts().containsKey(name))
            .toList();
    if (!missing.isEmpty()) {
      throw new ForkRefusedException(
          Reason.UNSAFE,
          "amounts: this node cannot tell what its side added to some counters (%d in all): %s; state that in \"amounts\""
              .formatted(missing.size(), missing.stream().limit(10).toList()));
    }
  }
}
