package io.parley.gossip.internal.join;

import io.parley.crdt.Origin;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.NodeReport;
import io.parley.gossip.internal.peer.Peers;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets a node continue the origin that it found in its database only with evidence that the
 * database is current (I7). A restored snapshot looks like any other database, and would issue
 * versions again that a peer already has.
 *
 * <p>There are two kinds of evidence. Every peer has answered a question of this process, has no
 * more of the origin than this node, and expects no node that is unknown here. Or the node has no
 * peers, and {@linkplain #standsAlone stands alone}.
 *
 * <p>Without evidence, each batch writes under a <b>spare</b> origin. A batch that writes nothing
 * goes back to the inherited one, so only the first write begins a new incarnation. Origins are
 * never removed, so the node waits a while for its peers before it writes.
 */
@NullMarked
public final class OriginGuard {
  /** How long a server that lacks a peer takes no writes, in microseconds. */
  static final long JOIN_MICROS = 20_000_000;

  /** How long it puts off the writes that nobody has asked for. */
  static final long BACKGROUND_MICROS = 300_000_000;

  private final Replica replica;
  private final Peers peers;
  private final Random random;

  /** The origin that still needs evidence; null if there is none. */
  private @Nullable Origin inherited;

  private OptionalLong spare = OptionalLong.empty();

  /** For each peer that has answered, how many peers it expects. */
  private final Map<String, Long> answers = new HashMap<>();

  /** Whether no answer can prove the database current any more. */
  private boolean hopeless;

  /** Whether a peer is known to stay away for long, so that waiting is useless. */
  private boolean impatient;

  private BooleanSupplier standsAlone = () -> true;
  private boolean needsReports;
  private long joinMicros;
  private long backgroundMicros;
  private OptionalLong firstRound = OptionalLong.empty();
  private long waited;

  public OriginGuard(Replica replica, Peers peers, Random random) {
    this.replica = replica;
    this.peers = peers;
    this.random = random;
    this.inherited = replica.inherited().orElse(null);
  }

  /** As {@link Gossip#guardOrigin}. */
  public void serve(BooleanSupplier alone) {
    standsAlone = alone;
    needsReports = true;
    waitFor(JOIN_MICROS, BACKGROUND_MICROS);
  }

  /** Sets how long after the first round the two kinds of writes wait for evidence. */
  public void waitFor(long join, long background) {
    joinMicros = join;
    backgroundMicros = background;
  }

  // ---- evidence ----

  /** Whether the peers' answers could still let the node continue its origin. */
  public boolean wantsAnswers() {
    return replica.state().current().equals(inherited) && !hopeless;
  }

  /** The members that have yet to answer. */
  public List<String> unanswered() {
    return wantsAnswers()
        ? peers.members().stream().filter(node -> !answers.containsKey(node)).toList()
        : List.of();
  }

  /** Takes the answer to a question of this process, once its turn is committed. */
  public void answered(String peer, @Nullable NodeReport report) {
    // Until a server has reported, it may know of nodes that this one has never met.
    if (wantsAnswers() && (report != null || !needsReports)) {
      answers.put(peer, report == null ? 0 : report.peers());
      // Removed peers count too, because the others may still expect them.
      int known = peers.all(GossipSettings.DEFAULT, 0).size();
      if (awaited().allMatch(answers::containsKey)
          && answers.values().stream().allMatch(expected -> expected <= known)) {
        accept();
      }
    }
  }

  private Stream<String> awaited() {
    return Stream.concat(peers.expected().stream(), peers.members().stream());
  }

  /** Lets the node continue its origin. */
  public void accept() {
    inherited = null;
  }

  /**
   * Discards the answers, because a peer has come or gone. It may have passed this node's later
   * writes to a peer that had already answered, and then have lost its own database.
   */
  public void discardAnswers() {
    answers.clear();
  }

  /** A peer has more of the origin, or was dropped and can no longer say so. */
  public void giveUp() {
    hopeless = true;
  }

  /** Ends the waiting, but still accepts evidence. */
  public void stopWaiting() {
    impatient = true;
  }

  private boolean lacksEvidence(Origin origin) {
    return origin.equals(inherited)
        && (hopeless || awaited().findAny().isPresent() || !standsAlone.getAsBoolean());
  }

  // ---- waiting ----

  public void round(long elapsed) {
    firstRound = OptionalLong.of(firstRound.orElse(elapsed));
    waited = elapsed - firstRound.getAsLong();
  }

  /** Whether the node should not take writes yet. */
  public boolean holdsJoining() {
    return waited < joinMicros && isWorthWaiting();
  }

  /** Whether the node should not write of its own accord yet. */
  public boolean holdsBackground() {
    return waited < backgroundMicros && isWorthWaiting();
  }

  /** An origin without writes is in no digest, so leaving it costs nothing. */
  private boolean isWorthWaiting() {
    Origin own = replica.state().current();
    return wantsAnswers()
        && !impatient
        && replica.state().version(own) > 0
        && awaited().findAny().isPresent();
  }

  // ---- batches ----

  /** Makes the batch write under the spare origin if it must. Call it before local writes. */
  public void cover(WriteBatch batch) {
    if (lacksEvidence(batch.current()) && !hasAdvanced(batch, batch.current())) {
      spare = OptionalLong.of(spare.orElseGet(random::nextLong));
      batch.startIncarnation(spare.getAsLong());
    }
  }

  /**
   * Takes the batch back to the inherited origin, unless it has used the spare one. An import may
   * also have extended the inherited origin, which then must not continue (I18).
   */
  public void uncover(WriteBatch batch) {
    Origin own = batch.current();
    if (inherited == null || !spare.equals(OptionalLong.of(own.incarnation()))) {
      return;
    }
    if (batch.version(own) == 0 && !hasAdvanced(batch, inherited)) {
      batch.startIncarnation(inherited.incarnation());
    } else {
      spare = OptionalLong.empty();
    }
  }

  /** A node that has written alone has continued its origin, whichever peers it meets later. */
  public void committing(WriteBatch batch) {
    if (batch.current().equals(inherited) && hasAdvanced(batch, batch.current())) {
      accept();
    }
  }

  private boolean hasAdvanced(WriteBatch batch, Origin origin) {
    return batch.version(origin) > replica.state().version(origin);
  }
}
