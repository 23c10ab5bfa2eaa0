package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.replica.Cell;
import io.parley.replica.Delta;
import io.parley.replica.Digest;
import io.parley.replica.Refusal;
import io.parley.replica.RefusedException;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Applies incoming messages to a batch. Replies wait until the batch has committed. */
final class Incoming {
  private final Replica replica;
  private final Peers peers;
  private final Faults faults;
  private final Clocks clocks;
  private final Trust trust;
  private final Joining joining;
  private final Incarnations incarnations;
  private final SendPause sendPause;
  private final LossRecovery recovery;
  private final HoldbackQueue holdback;
  private final Outgoing outgoing;
  private final CommitHooks hooks;
  private final Map<Refusal, Long> refused = new EnumMap<>(Refusal.class);
  private ClockReading now = ClockReading.NONE;
  private long round;
  private long received;
  private long syncs;

  Incoming(
      Replica replica,
      Group group,
      Joining joining,
      Incarnations incarnations,
      SendPause sendPause,
      Outgoing outgoing,
      CommitHooks hooks) {
    this.replica = replica;
    this.peers = group.peers;
    this.faults = group.faults;
    this.clocks = group.clocks;
    this.trust = group.trust;
    this.joining = joining;
    this.incarnations = incarnations;
    this.sendPause = sendPause;
    this.recovery = group.recovery;
    this.holdback = group.recovery.holdback();
    this.outgoing = outgoing;
    this.hooks = hooks;
  }

  /** A turn of the writer begins. */
  void turn(ClockReading reading) {
    now = reading;
  }

  void round(long number, ClockReading reading) {
    round = number;
    now = reading;
    holdback.expire(reading.elapsed());
  }

  void receive(Message message, WriteBatch batch) {
    received++;
    String from = message.sender().node();
    Refusal unwanted = unwanted(from);
    if (unwanted != null) {
      refuse(unwanted);
      return;
    }
    peers.heard(from, round, batch.now());
    if (!takes(message, from)) {
      refuse(Refusal.TOO_MANY_MESSAGES);
      if (trust.isFlood(from, now.elapsed())) {
        outgoing.ignore(from);
      }
      return;
    }
    try {
      if (message instanceof DigestMessage digest) {
        onDigest(digest, false, batch);
      } else if (message instanceof BriefMessage brief) {
        onBrief(brief, batch);
      } else if (message instanceof PageMessage page) {
        long before = syncs;
        try {
          onPage(page, batch);
        } finally {
          if (syncs == before) {
            trust.vainPage(from, now.elapsed());
          }
        }
      } else if (message instanceof PushMessage push) {
        onPush(push, batch);
      } else if (message instanceof ForkMessage fork) {
        onFork(fork, batch);
      }
    } catch (RefusedException e) {
      refuse(e, from);
    }
  }

  /**
   * Whether the message is within its sender's budget. Pushes have no budget, because they match
   * writes in number and cost no more.
   */
  private boolean takes(Message message, String from) {
    if (message instanceof PageMessage) {
      return trust.takesPage(from, now.elapsed());
    }
    if (message instanceof ForkMessage) {
      return trust.takesClaim(from, now.elapsed());
    }
    return message instanceof PushMessage || trust.takesQuestion(from, now.elapsed());
  }

  private @Nullable Refusal unwanted(String from) {
    if (from.equals(replica.state().current().node())) {
      return Refusal.OWN_NODE;
    }
    if (peers.isRemoved(from)) {
      return Refusal.REMOVED_PEER;
    }
    return peers.isKnown(from) ? null : Refusal.UNKNOWN_PEER;
  }

  private void refuse(Refusal reason) {
    refused.merge(reason, 1L, Long::sum);
  }

  private void refuse(RefusedException e, String from) {
    refuse(e.reason());
    e.mismatch()
        .ifPresent(m -> found(from, new Fork(e.origin(), m.version(), m.here(), m.there())));
  }

  private void found(String peer, Fork fork) {
    if (faults.fork(peer, fork)) {
      hooks.add(() -> outgoing.fork(peer, fork));
    }
  }

  // ---- digests ----

  /**
   * Expands a brief digest, or sends this node's full digest if the unlisted origins differ. The
   * exchange then runs as if this node had begun it, and ends with the sender's full answer.
   */
  private void onBrief(BriefMessage message, WriteBatch batch) {
    String from = message.sender().node();
    Optional<Digest> all = message.digest().inFull(replica.digest());
    if (all.isPresent()) {
      onDigest(message.with(all.get()), true, batch);
      return;
    }
    clocks.heard(from, message.wall(), now, round);
    Want want = message.want() == Want.ALL ? Want.ALL : recovery.want(from, now.elapsed());
    hooks.add(() -> outgoing.digest(from, message.exchange(), now, want, Answer.IF_BEHIND));
  }

  /**
   * @param brief whether the digest was brief; if so, the answer may be brief too
   */
  private void onDigest(DigestMessage message, boolean brief, WriteBatch batch) {
    String from = message.sender().node();
    VersionVector theirs = message.digest().vector();
    if (message.answer() == Answer.ALWAYS) {
      faults.restarted(from);
    }
    peers.knows(from, theirs);
    peers.reports(from, message.report());
    clocks.heard(from, message.wall(), now, round);
    peers.states(message.sender(), theirs.get(message.sender()));
    hasOfThisNode(from, theirs.get(batch.current()), batch);
    compare(from, message.digest());
    faults.some(from, round).forEach(f -> hooks.add(() -> outgoing.fork(from, f)));
    // Wait for the commit, so that any new incarnation has begun by then.
    hooks.add(() -> joining.answered(from, message.exchange(), peers.members()));
    hooks.add(() -> sendPause.answered(from, message.exchange()));
    if (message.answer() == Answer.ALWAYS) {
      // The peer has just started, perhaps from an older disk, or is about to restamp. It may no
      // longer have the cells that it pushed, and would issue their versions again.
      holdback.take(push -> push.sender().node().equals(from));
    }
    hooks.add(() -> feed(from, theirs, message.want()));
    if (message.answer() == Answer.ALWAYS) {
      hooks.add(() -> outgoing.digest(from, message.exchange(), now, Want.ALL, Answer.NEVER));
    } else if (message.answer() == Answer.IF_BEHIND && !replica.state().version().covers(theirs)) {
      Want want = message.want() == Want.ALL ? Want.ALL : recovery.want(from, now.elapsed());
      if (want != Want.NOTHING) {
        hooks.add(() -> answer(from, theirs, message.exchange(), want, brief));
      }
    }
  }

  private void answer(String to, VersionVector has, long exchange, Want want, boolean brief) {
    if (brief) {
      outgoing.compare(to, has, exchange, now, want, Answer.NEVER);
    } else {
      outgoing.digest(to, exchange, now, want, Answer.NEVER);
    }
  }

  /** If a peer knows more of this node than it does itself, the database is an older copy (I7). */
  private void hasOfThisNode(String peer, long version, WriteBatch batch) {
    if (Incarnations.outgrown(version, batch)) {
      startIncarnation(peer, batch);
    }
  }

  private void startIncarnation(String peer, WriteBatch batch) {
    if (trust.mayStartIncarnation(peer, now.elapsed())) {
      incarnations.start(batch);
    } else {
      refuse(Refusal.TOO_MANY_ORIGINS);
    }
  }

  private void feed(String node, VersionVector has, Want want) {
    long elapsed = now.elapsed();
    if (recovery.sends(node, has, want, replica.state(), elapsed) && outgoing.page(node, has)) {
      recovery.sent(node, has, elapsed);
    }
  }

  /** Equal versions must have equal hashes (I6). */
  private void compare(String from, Digest theirs) {
    Digest ours = replica.digest();
    boolean level = ours.vector().equals(theirs.vector());
    for (Map.Entry<Origin, Digest.Summary> one : theirs.origins().entrySet()) {
      Digest.Summary there = one.getValue();
      Digest.Summary here = ours.origins().get(one.getKey());
      if (here == null || here.version() != there.version()) {
        continue;
      }
      if (!here.log().equals(there.log())) {
        found(from, new Fork(one.getKey(), here.version(), here.log().root(), there.log().root()));
      } else if (here.cells().equals(there.cells())) {
        faults.agrees(from, one.getKey());
      } else if (level) {
        faults.differs(
            from, new Fork(one.getKey(), here.version(), here.cells(), there.cells()), round);
      }
    }
  }

  // ---- pages and pushes ----

  private void onPage(PageMessage page, WriteBatch batch) throws RefusedException {
    for (Delta delta : page.deltas()) {
      if (delta.origin().equals(batch.current())) {
        hasOfThisNode(page.sender().node(), delta.to(), batch);
      } else if (delta.origin().equals(page.sender())) {
        peers.states(page.sender(), delta.to());
      }
    }
    if (!hasAll(page.have(), batch)) {
      refuse(Refusal.GAP);
      return;
    }
    WriteBatch.Applied applied = apply(page.sender().node(), page.deltas(), batch);
    boolean whole = applied.ahead() == null && applied.beyond().isEmpty();
    boolean goesOn = (applied.advanced() && whole && page.more()) || applied.isCut();
    if (applied.advanced()) {
      recovery.news(goesOn, now.elapsed());
    } else {
      recovery.nothingNew(now.elapsed());
    }
    if (goesOn) {
      ask(page.sender().node());
    }
  }

  private static boolean hasAll(VersionVector vector, WriteBatch batch) {
    return vector.asMap().entrySet().stream()
        .allMatch(e -> batch.version(e.getKey()) >= e.getValue());
  }

  private void onPush(PushMessage push, WriteBatch batch) throws RefusedException {
    if (!push.delta().origin().equals(push.sender())) {
      throw new RefusedException(
          Refusal.FOREIGN_ORIGIN,
          push.delta().origin(),
          "push: got origin " + push.delta().origin() + ", want its sender's " + push.sender());
    }
    peers.states(push.sender(), push.delta().to());
    if (isHere(push, batch)) {
      return;
    }
    if (ready(push, batch)) {
      if (apply(push.sender().node(), List.of(push.delta()), batch).isCut()) {
        ask(push.sender().node());
      }
      return;
    }
    if (!holdback.add(push, now.elapsed())) {
      refuse(Refusal.HOLD_FULL);
    }
    if (recovery.asksForHeld(push.sender().node(), now.elapsed())) {
      ask(push.sender().node());
    }
  }

  private void ask(String peer) {
    hooks.add(() -> outgoing.ask(peer, now));
  }

  private static boolean isHere(PushMessage push, WriteBatch batch) {
    return push.delta().to() <= batch.version(push.delta().origin());
  }

  private boolean ready(PushMessage push, WriteBatch batch) {
    if (!push.delta().joins(batch.version(push.delta().origin()))) {
      return false;
    }
    String from = push.sender().node();
    // The sender's history of these origins will never arrive. Forks with other peers do not count,
    // because they may be invented.
    Set<Origin> never = faults.apart(from);
    never.addAll(trust.disputed(round));
    return push.seen().asMap().entrySet().stream()
        .allMatch(
            e ->
                batch.version(e.getKey()) >= e.getValue()
                    || never.contains(e.getKey())
                    || (joining.done()
                        && trust.isOverBudget(from, e.getKey(), batch, now.elapsed())));
  }

  private WriteBatch.Applied apply(String from, List<Delta> deltas, WriteBatch batch)
      throws RefusedException {
    WriteBatch.Applied applied = applyOnce(from, deltas, batch);
    if (applied.advanced()) {
      retryHeld(batch);
    }
    return applied;
  }

  private WriteBatch.Applied applyOnce(String from, List<Delta> deltas, WriteBatch batch)
      throws RefusedException {
    Trust.VersionLimit limit = trust.limit(from, deltas, batch, now.elapsed(), round);
    Set<Origin> passedOver = new TreeSet<>(faults.forkedWith(from));
    for (Origin disputed : trust.disputed(round)) {
      if (!disputed.node().equals(from)) {
        passedOver.add(disputed);
      }
    }
    for (Delta delta : deltas) {
      if (limit.isOverBudget(delta.origin())) {
        refuse(Refusal.TOO_MANY_ORIGINS);
        if (joining.done()) {
          passedOver.add(delta.origin());
        }
      } else if (delta.to() > limit.applyAsLong(delta.origin())) {
        trust.insisted(delta, round);
      }
    }
    WriteBatch.Applied applied = batch.apply(deltas, passedOver, limit);
    trust.taken(from, limit, batch, now.elapsed());
    for (Origin origin : applied.beyond()) {
      if (!limit.isOverBudget(origin)) {
        refuse(Refusal.UNWITNESSED);
        if (recovery.mayAsk(origin.node(), now.elapsed())) {
          ask(origin.node());
        }
      }
    }
    Cell ahead = applied.ahead();
    if (ahead != null) {
      refuse(Refusal.CLOCK_AHEAD);
      faults.ahead(ahead.origin(), ahead.timestamp() - batch.now(), round);
    } else {
      deltas.forEach(d -> faults.taken(d.origin()));
    }
    if (applied.advanced()) {
      syncs++;
    }
    return applied;
  }

  private void retryHeld(WriteBatch batch) {
    for (boolean again = true; again; ) {
      again = false;
      for (PushMessage push : holdback.take(p -> isHere(p, batch) || ready(p, batch))) {
        String from = push.sender().node();
        if (!isHere(push, batch) && !peers.isRemoved(from)) {
          try {
            WriteBatch.Applied applied = applyOnce(from, List.of(push.delta()), batch);
            again |= applied.advanced();
            if (applied.isCut()) {
              ask(from);
            }
          } catch (RefusedException e) {
            refuse(e, from);
          }
        }
      }
    }
  }

  // ---- faults ----

  private void onFork(ForkMessage message, WriteBatch batch) {
    Fork fork = message.fork().reversed();
    if (batch.version(fork.origin()) == 0) {
      return;
    }
    faults.claim(message.sender().node(), fork);
    if (fork.origin().equals(batch.current())) {
      startIncarnation(message.sender().node(), batch);
    }
  }

  // ---- statistics ----

  long received() {
    return received;
  }

  long syncs() {
    return syncs;
  }

  int held() {
    return holdback.size();
  }

  Map<Refusal, Long> refused() {
    return refused;
  }
}
