package io.parley.head;

import io.parley.crdt.Origin;
import io.parley.head.HeadSignature.Role;
import io.parley.merkle.Hash;
import io.parley.replica.OriginState;
import io.parley.replica.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Checks signed heads, each the size and root hash of a log, against this node's copy of that log.
 * It keeps the heads that match, and {@link Evidence} of those that do not. If a log changes under
 * a head, as when a fork is resolved, that head is withdrawn. Methods that take a log may throw
 * {@link StoreException}, and can then be repeated. Not thread-safe.
 */
public final class CheckedHeads {
  /** What became of a peer's head. */
  public enum Outcome {
    /** It matches the log and was merged. */
    ACCEPTED,
    /** The log here is shorter. */
    AHEAD,
    /** No accepted key has signed it. */
    UNSIGNED,
    /** The log here has another root. */
    CONTRADICTED,
    /** It ends below the cut, and the hashes to check it with are gone. No receipt needs it. */
    PRUNED
  }

  private final String node;
  private final HeadStore store;
  private final LogTiles tiles;
  private final LongSupplier time;
  private final Consumer<Origin> changed;

  /** The logs that have changed since the last {@link #save}. */
  private final Set<Origin> unsaved = new TreeSet<>();

  private HeadsState state;
  private boolean keysUnsaved;

  /**
   * Whether an unsaved change is to evidence or to {@link SignedLog#writing}. A crash must not lose
   * those, whereas lost heads are signed or sent again.
   */
  private boolean mustBeDurable;

  private long withdrawals;

  /**
   * Loads the stored heads.
   *
   * @param time microseconds since 1970
   * @param changed told of each log whose essential heads change
   */
  public CheckedHeads(
      String node, HeadStore store, LogTiles tiles, LongSupplier time, Consumer<Origin> changed) {
    this.node = node;
    this.store = store;
    this.tiles = tiles;
    this.time = time;
    this.changed = changed;
    this.state = store.load();
  }

  /** The heads and keys, saved or not. */
  public HeadsState state() {
    return state;
  }

  /** How often heads were dropped because their log changed. */
  public long withdrawals() {
    return withdrawals;
  }

  /** Records the keys that a node itself has sent. */
  public void learn(PublicKeys keys) {
    if (!state.current(keys.node()).equals(Optional.of(keys))) {
      state = state.with(keys);
      keysUnsaved = true;
    }
  }

  /** Sets {@link SignedLog#writing}. */
  public void writing(Origin origin, boolean writing) {
    put(state.log(origin).withWriting(writing));
  }

  /**
   * Checks a head's signatures and root, and merges it.
   *
   * @param anyWritersKey whether to accept a key that is not known to be the writer's
   */
  public Outcome accept(String peer, Head offered, OriginState log, boolean anyWritersKey) {
    if (offered.size() > log.log().size()) {
      return Outcome.AHEAD;
    }
    Optional<Head> known =
        state
            .log(log.origin())
            .find(offered.size())
            .filter(head -> head.root().equals(offered.root()));
    // Keep only the signatures that are new and valid. Known ones are not verified again.
    Head verified =
        offered.only(
            one ->
                !known.map(head -> head.isSignedBy(one.key())).orElse(false)
                    && isValid(offered, one, anyWritersKey));
    // This size and root were checked against the log before, so only the signatures are news.
    if (known.isPresent()) {
      put(state.log(log.origin()).with(verified));
      return Outcome.ACCEPTED;
    }
    if (!verified.hasLogSignature()) {
      return Outcome.UNSIGNED;
    }
    // Heads of a former history must go first, so that none is merged with this one or quoted as
    // evidence against it.
    withdrawOutdated(log);
    Outcome outcome = compare(verified, log);
    if (outcome == Outcome.ACCEPTED) {
      add(verified, log);
    } else if (outcome == Outcome.CONTRADICTED) {
      report(forkAgainstLog(peer, verified));
    } else {
      // The log is cut, so the head cannot be compared with it. But a kept head of the same size
      // must have another root, or it would have been known above. The two contradict each
      // other without any tile.
      state
          .log(log.origin())
          .find(verified.size())
          .map(ours -> new PrefixProof(ours, ours.size(), ours.root(), List.of()))
          .ifPresent(ours -> report(forkBetweenHeads(peer, verified, ours)));
    }
    return outcome;
  }

  /**
   * Whether a signature verifies. A writer's must also name the log's own node. Its key must be
   * known to be that node's, unless {@code anyWritersKey} is set.
   */
  private boolean isValid(Head head, HeadSignature signature, boolean anyWritersKey) {
    return (signature.role() != Role.WRITER
            || (signature.signer().equals(head.origin().node())
                && (anyWritersKey || state.isWritersKey(head.origin(), signature.key()))))
        && head.verifies(signature);
  }

  /**
   * Merges a head with valid signatures. It must match the log, as the other heads do.
   *
   * <p>This also settles the evidence of each withdrawn head that the log has grown back to. If the
   * log has the same entries again, the evidence is dropped. If it has others, it becomes a fork.
   */
  public void add(Head head, OriginState log) {
    put(state.log(log.origin()).with(head));
    for (Evidence old : state.log(log.origin()).evidence()) {
      Head withdrawn = old.heads().get(0);
      if (old.kind() == Evidence.Kind.WITHDRAWN && withdrawn.size() <= head.size()) {
        Outcome outcome = compare(withdrawn, log);
        if (outcome == Outcome.PRUNED) {
          // Undecided, so the evidence stays.
          continue;
        }
        if (outcome == Outcome.CONTRADICTED) {
          report(forkAgainstLog(node, withdrawn));
        }
        SignedLog now = state.log(log.origin());
        put(now.withEvidence(now.evidence().stream().filter(one -> !one.equals(old)).toList()));
      }
    }
  }

  /** Drops the heads that the log no longer matches, and keeps the largest as evidence. */
  public void withdrawOutdated(OriginState log) {
    SignedLog signed = state.log(log.origin());
    Head latest = signed.latest().orElse(null);
    if (latest == null || !isOutdated(latest, log)) {
      return;
    }
    put(signed.withHeads(signed.heads().stream().filter(head -> !isOutdated(head, log)).toList()));
    withdrawals++;
    if (signed.evidence().stream().noneMatch(one -> one.roots().contains(latest.root()))) {
      report(
          new Evidence(
              Evidence.Kind.WITHDRAWN,
              node,
              time.getAsLong(),
              List.of(latest),
              log.log().size(),
              log.log().root(),
              List.of()));
    }
  }

  private boolean isOutdated(Head head, OriginState log) {
    return compare(head, log) == Outcome.CONTRADICTED;
  }

  /** Whether the log is known to begin with the head's entries. */
  public boolean matches(Head head, OriginState log) {
    return compare(head, log) == Outcome.ACCEPTED;
  }

  /**
   * Compares a head with the log. Unlike in {@link #accept}, a head that is larger than the log is
   * CONTRADICTED here, which is how a log that has lost entries withdraws its heads.
   */
  private Outcome compare(Head head, OriginState log) {
    try {
      return isPrefix(head, log) ? Outcome.ACCEPTED : Outcome.CONTRADICTED;
    } catch (PrunedException e) {
      return Outcome.PRUNED;
    }
  }

  private boolean isPrefix(Head head, OriginState log) {
    long size = log.log().size();
    if (head.size() >= size) {
      return head.size() == size && head.root().equals(log.log().root());
    }
    Hash root = tiles.tree(log.origin(), head.size()).root();
    if (root.equals(head.root())) {
      return true;
    }
    // Before the head is blamed, the tiles must prove that their root at its size leads to the
    // log's own root. Damaged or replaced tiles must not pass for a fork.
    if (!tiles.tree(log.origin(), size).consistency(head.size()).verify(root, log.log().root())) {
      throw new StoreException("The tiles of " + log.origin() + " do not match its root", null);
    }
    return false;
  }

  /** Proves the root of this node's log at a size; empty if no head covers it, or it is pruned. */
  public Optional<PrefixProof> prove(Origin origin, long size) {
    SignedLog log = state.log(origin);
    // A head covers this size if it covers the entry with the sequence size - 1. The best such head
    // may need tiles that are pruned, so the latest one is tried too.
    return log.covering(size - 1)
        .flatMap(
            best -> proveUnder(best, size).or(() -> proveUnder(log.latest().orElseThrow(), size)));
  }

  private Optional<PrefixProof> proveUnder(Head head, long size) {
    try {
      return Optional.of(PrefixProof.of(head, size, tiles)).filter(PrefixProof::isValid);
    } catch (PrunedException e) {
      return Optional.empty();
    }
  }

  /** Checks a peer's proof that a larger head contradicts one of this node's. */
  public void conflict(String peer, PrefixProof proof) {
    Head theirs = proof.head();
    state
        .log(theirs.origin())
        .find(proof.size())
        .filter(
            ours ->
                !ours.root().equals(proof.root()) && proof.isValid() && state.isAuthentic(theirs))
        .ifPresent(ours -> report(forkBetweenHeads(peer, ours, proof)));
  }

  /**
   * Builds the evidence that the log here contradicts a head. If possible, it includes a signed
   * head of this node's history, so that anyone can confirm it. Otherwise it has only the local
   * root.
   */
  private Evidence forkAgainstLog(String peer, Head head) {
    return prove(head.origin(), head.size())
        .map(proof -> forkBetweenHeads(peer, head, proof))
        .orElseGet(
            () ->
                new Evidence(
                    Evidence.Kind.FORK,
                    peer,
                    time.getAsLong(),
                    List.of(head),
                    head.size(),
                    tiles.tree(head.origin(), head.size()).root(),
                    List.of()));
  }

  /**
   * Builds evidence that anyone can confirm. For example, one signed head has root A at size 10,
   * and {@code other} proves that a signed head of size 15 has root B at size 10.
   */
  private Evidence forkBetweenHeads(String peer, Head smaller, PrefixProof other) {
    return new Evidence(
        Evidence.Kind.FORK,
        peer,
        time.getAsLong(),
        List.of(smaller, other.head()),
        other.size(),
        other.root(),
        other.path());
  }

  /** Keeps evidence, unless it repeats a finding. */
  public void report(Evidence evidence) {
    put(state.log(evidence.origin()).with(evidence));
  }

  private void put(SignedLog log) {
    SignedLog before = state.log(log.origin());
    if (log.equals(before)) {
      return;
    }
    state = state.with(log);
    unsaved.add(log.origin());
    mustBeDurable |= log.writing() != before.writing() || !log.evidence().equals(before.evidence());
    if (!log.essential().equals(before.essential())) {
      changed.accept(log.origin());
    }
  }

  /** Saves what has changed, if anything. */
  public void save() {
    if (keysUnsaved) {
      store.saveKeys(state.keys());
      keysUnsaved = false;
    }
    if (!unsaved.isEmpty()) {
      store.save(unsaved.stream().map(state::log).toList(), mustBeDurable);
      unsaved.clear();
      mustBeDurable = false;
    }
  }
}
