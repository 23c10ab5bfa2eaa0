package io.parley.node.token;

import io.parley.access.User;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a correctly signed token is valid at this node now. Thread-safe.
 *
 * <p>A token must work at every node at once, even during a split. If Ann creates an API token at
 * n1 while n2 is cut off, n2 accepts it on its signature, without its record. But a token whose
 * record will never arrive appears in no list, so nobody would think of revoking it. Besides expiry
 * and revocation, three things therefore end a token:
 *
 * <ul>
 *   <li>A record of its chain is lost, as when n1 is restored before it has sent it.
 *   <li>A clone of this installation has issued it, such as a test system that was set up from a
 *       backup and so has n1's key. {@link Runs} detects that.
 *   <li>Its owner is gone or has lost rights, which counts even before the {@link Sweeper} has
 *       revoked the token.
 * </ul>
 */
final class Validity {
  /** How long a node trusts the signature of a token whose record has not arrived. */
  static final Duration UNLISTED = Duration.ofDays(30);

  /** A record is written within this time after its token was signed. */
  private static final Duration WRITE_DELAY = Duration.ofMinutes(1);

  private final Tokens.Parts parts;
  private final Runs runs;

  Validity(Tokens.Parts parts, Runs runs) {
    this.runs = runs;
    this.parts = parts;
  }

  /** Why the token does not work; null if it does. */
  @Nullable String fault(Claims claims, Records.Snapshot records) {
    Instant now = parts.clock().instant();
    if (!now.isBefore(claims.id().expires())) {
      return "expired at " + claims.id().expires();
    }
    if (records.isRevoked(claims)) {
      return "was revoked, or its issuer has lost access";
    }
    // Find the token against which the owner is checked: the recorded one nearest to the chain's
    // beginning, which allows the most. If Ann is demoted from writer to reader, her writer's token
    // ends, and so must a link that was issued with it, although the link only reads.
    Claims widest = claims;
    for (Claims.Step step : claims.chain()) {
      Claims recorded = records.tokens().get(step.id());
      if (recorded != null) {
        widest = recorded;
      } else if (step.id().kind().isRecorded() && isLost(step, now) && !hasJustArrived(step)) {
        return "its record is missing at this node, for example after a restore; create a new token";
      }
    }
    if (claims.binding() != null && !runs.isKnown(claims.binding().run(), records)) {
      return "was issued by a copy of this installation, or its record is missing at this node";
    }
    if (isLocked(claims.owner())) {
      return "its issuer cannot log in, until an administrator sets that user again";
    }
    return isOrphan(widest) || isBarredHere(widest)
        ? "its issuer is unknown at this node, or may not do what it allows"
        : null;
  }

  /**
   * Whether a missing record counts as lost, and not as still under way. It does in three cases:
   *
   * <ul>
   *   <li>This node has issued the token, so it would have the record.
   *   <li>The token is older than {@link #UNLISTED}. Its node may be gone for good. If the record
   *       does arrive, the token works again.
   *   <li>The issuing node has written something after the record was due, and that is here. For
   *       example, n1 signs at 10:00, and this node has its write of 10:02. A node's writes arrive
   *       in order, so the record would have come first.
   * </ul>
   */
  private boolean isLost(Claims.Step step, Instant now) {
    long recordDue = TimeUnit.SECONDS.toMicros(step.issued().plus(WRITE_DELAY).getEpochSecond());
    return step.node().equals(parts.node())
        || now.isAfter(step.issued().plus(UNLISTED))
        || parts.writer().state().origins().values().stream()
            .anyMatch(
                one -> one.origin().node().equals(step.node()) && one.timestamp() > recordDue);
  }

  /**
   * Whether the store has a record that the cached records lack. The node's state shows a commit a
   * moment before the cache does, so {@link #isLost} could be wrong for that moment.
   */
  private boolean hasJustArrived(Claims.Step step) {
    var definitions = CellKinds.definitions();
    return parts
        .cells()
        .only(definitions.kind(), definitions.cellName(Records.TOKEN, step.id().text()))
        .filter(NamedCell::live)
        .isPresent();
  }

  /**
   * Whether the token's owner is gone, or may no longer do all that the token allows. This is a
   * reason to revoke the token in the whole cluster, unlike {@link #isBarredHere}.
   *
   * <p>It is false if this node cannot judge: for another node's own user, whom only that node
   * knows, and for a login at an identity provider, which has no owner.
   */
  boolean isOrphan(Claims claims) {
    Claims.Owner owner = claims.owner();
    return owner != null
        && !isOwnUserOfAnotherNode(owner)
        && user(owner).filter(claims::isWithin).isEmpty();
  }

  /** Whether the owner has no password. The token works again once the owner has one. */
  private boolean isLocked(Claims.@Nullable Owner owner) {
    return owner != null
        && !isOwnUserOfAnotherNode(owner)
        && user(owner).filter(User::needsPassword).isPresent();
  }

  private Optional<User> user(Claims.Owner owner) {
    return (owner.node().isEmpty() ? parts.clusterUsers() : parts.users()).find(owner.user());
  }

  /**
   * Whether the token's owner could not do the same by logging in at this node. The token is then
   * refused here, but not revoked, because it may be valid at other nodes. For example:
   *
   * <ul>
   *   <li>The cluster's user Ann is a writer, but this node has its own user Ann, who is a reader
   *       and takes precedence.
   *   <li>This node has a users file, which admits nobody else, and Ann is not in it.
   * </ul>
   *
   * <p>Without a users file, only the cluster's users are checked. The token of n1's own user Bob
   * must work at n2 too, although he cannot log in there.
   */
  private boolean isBarredHere(Claims claims) {
    Claims.Owner owner = claims.owner();
    return owner != null
        && (parts.usersFile() || owner.node().isEmpty())
        && parts
            .users()
            .find(owner.user())
            .filter(user -> !user.needsPassword() && claims.isWithin(user))
            .isEmpty();
  }

  private boolean isOwnUserOfAnotherNode(Claims.Owner owner) {
    return !owner.node().isEmpty() && !owner.node().equals(parts.node());
  }
}
