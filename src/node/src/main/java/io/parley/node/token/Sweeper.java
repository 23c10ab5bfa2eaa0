package io.parley.node.token;

import io.parley.replica.UserCell;
import io.parley.replica.internal.kind.Definition;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Revokes the tokens of users who have lost access, and deletes old records. Thread-safe. */
final class Sweeper {
  /** Records outlast their tokens by more than the nodes' clocks can differ. */
  static final Duration KEPT = Duration.ofDays(1);

  private static final int MAX_DELETED = 256;

  private final Tokens.Parts parts;
  private final Records records;
  private final Validity validity;

  /** The tokens whose user was gone, or might do less, at the last sweep. */
  private Set<TokenId> suspects = Set.of();

  /** Tokens whose revocation is not committed yet. Their user may exist again by the time it is. */
  private final Set<TokenId> toRevoke = new HashSet<>();

  Sweeper(Tokens.Parts parts, Records records, Validity validity) {
    this.parts = parts;
    this.records = records;
    this.validity = validity;
  }

  /**
   * Revokes the tokens that allow more than this user now may. It runs after each change to a user,
   * and also before a user is written.
   */
  synchronized void review(String user) {
    toRevoke.addAll(orphans(owner -> owner.user().equals(user)));
    // Each token names the generation of its user (see Generations). If the cluster's user was
    // removed, ending that generation also revokes the tokens that this node has not heard of.
    // This happens again before the name is reused, which covers a removal by an earlier
    // release.
    if (parts.cells().only(UserCell.KIND, user).filter(cell -> !cell.live()).isPresent()) {
      records.commit(records.revokingAll(List.of(user)));
    }
    revokePending();
  }

  /**
   * Revokes the tokens of this node's own removed users, and deletes expired records. It skips the
   * cluster's users, because such a user may be missing only at this node.
   *
   * @param surelyPassed the present time by a clock that ignores recent jumps ahead, so that a
   *     wrong clock does not delete a revocation whose token is still valid
   */
  synchronized void sweep(Instant surelyPassed) {
    Set<TokenId> before = suspects;
    suspects = orphans(owner -> owner.node().equals(parts.node()));
    if (!parts.writer().status().writable() || parts.writer().status().awaitsPeers()) {
      return;
    }
    // A token is revoked only if two sweeps in a row suspect it, because a users file can be
    // incomplete for a moment while it is saved.
    suspects.stream().filter(before::contains).forEach(toRevoke::add);
    revokePending();
    Instant limit = surelyPassed.minus(KEPT);
    List<Definition> old =
        records.now().source().stream()
            .filter(one -> Records.id(one).filter(id -> id.expires().isBefore(limit)).isPresent())
            .limit(MAX_DELETED)
            .toList();
    if (!old.isEmpty()) {
      records.delete(old);
    }
  }

  /**
   * Returns the recorded tokens of the selected users that are <b>orphans</b>: their user is gone,
   * or may no longer do all that they allow.
   */
  private Set<TokenId> orphans(Predicate<Claims.Owner> of) {
    return records.now().tokens().values().stream()
        .filter(one -> one.owner() != null && of.test(one.owner()) && validity.isOrphan(one))
        .map(Claims::id)
        .collect(Collectors.toSet());
  }

  private void revokePending() {
    toRevoke.removeAll(records.now().revoked());
    if (!toRevoke.isEmpty()) {
      records.commit(records.revoking(Set.copyOf(toRevoke)));
      toRevoke.clear();
    }
  }
}
