package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.replica.internal.dedup.CopyRule;
import io.parley.replica.internal.dedup.IdWindowCell;
import io.parley.replica.internal.dedup.IdWindowCell.Unheard;
import io.parley.replica.internal.dedup.IdWindowCell.Window;
import io.parley.replica.internal.identity.IdentityPolicy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Works out this node's <b>window</b>, which says which earlier entries a new one with the same id
 * repeats. Before an append with an identity, it declares the window in the log if it has changed
 * ({@link IdWindowCell}). Only the writer may use it.
 *
 * <p>The window is normally just the time for which ids are remembered. In a long split, it also
 * lists the <b>silent</b> peers, which have not been heard for half of that time ({@link
 * IdentityPolicy#silent()}). For example, ids are remembered for a day, and n1 and n2 are split for
 * a week. n2 accepts an id on Monday, and the producer retries it at n1 on Friday. n1 cannot
 * recognise the retry, and appends it. But n1's window lists n2, so after the split every feed
 * takes the two entries for copies, although they are four days apart.
 */
final class OwnWindow {
  /**
   * A window, with the origin and the {@link LogIndex#generation} for which it is known to be
   * stored.
   */
  private record Declared(Origin origin, long generation, Window window) {}

  /** A committed declaration, so that appends need no query for it. */
  private @Nullable Declared declared;

  /**
   * Whether an append in this batch repeats the known entry with the same id and the stamp {@code
   * earlier}. This must be true in every case in which {@link CopyRule} would later take the two
   * for copies. Otherwise the node would acknowledge the append as a new event, and feeds would
   * skip it.
   */
  static boolean repeats(WriteBatch batch, IdentityPolicy policy, Stamp earlier) {
    // An id stays in use beyond the window while a silent peer lacks its entry. If that peer
    // accepts a retry of the id, the retry counts as a copy however late it is. This condition
    // makes the same retry a repeat on this side of the split too.
    return current(batch, policy).includes(earlier, batch.now())
        || policy.silent().values().stream()
            .anyMatch(has -> has.get(earlier.origin()) < earlier.version());
  }

  /**
   * The window as of this batch. It lists a silent peer, with the timestamp of the last write of
   * that peer which has arrived here, once that write is half the id retention old.
   *
   * <p>All entries of the peer that this node lacks are later than that write. Until a whole
   * retention has passed since the write, the ordinary window includes them anyway. So half the
   * retention is early enough, and a short outage causes no new declaration.
   */
  private static Window current(WriteBatch batch, IdentityPolicy policy) {
    List<Unheard> unheard = new ArrayList<>();
    for (String peer : policy.silent().keySet()) {
      long since =
          batch.result().origins().values().stream()
              .filter(log -> log.origin().node().equals(peer))
              .mapToLong(OriginState::timestamp)
              .reduce(0, Math::max);
      // A silent peer with recent writes is not listed, because they may be arriving through
      // another peer.
      if (batch.now() - since >= policy.retention() / 2
          && unheard.size() < Limits.MAX_EXPECTED_NODES) {
        unheard.add(new Unheard(peer, since));
      }
    }
    return new Window(policy.retention(), unheard);
  }

  /**
   * Stages a declaration, unless the last one still holds.
   *
   * @param generation the present {@link LogIndex#generation}. When it changes, the stored
   *     declaration may have been removed, so it is looked up again
   */
  void declare(WriteBatch batch, IdentityPolicy policy, long generation) {
    Origin origin = batch.current();
    Declared wanted = new Declared(origin, generation, current(batch, policy));
    if (wanted.equals(declared)) {
      return;
    }
    declared = null;
    // This stands for the coming append. Only its origin and version select the declaration.
    Stamp next = new Stamp(origin, batch.version(origin) + 1, 0);
    // A declaration that this batch has staged is later than all stored ones, so it is looked for
    // first. Only a stored one is cached, because the batch may be abandoned.
    IdWindowCell last =
        CopyRule.inForce(batch.writeSet().staged(IdWindowCell.KIND, origin.node()), next)
            .orElse(null);
    if (last == null) {
      last = CopyRule.inForce(batch.named(IdWindowCell.KIND, origin.node()), next).orElse(null);
      if (last != null && last.window().equals(wanted.window())) {
        declared = wanted;
      }
    }
    if (last == null || !last.window().equals(wanted.window())) {
      batch.write(stamp -> new IdWindowCell(stamp, origin.node(), wanted.window()));
    }
  }
}
