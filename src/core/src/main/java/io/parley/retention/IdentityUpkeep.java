package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Deduplicator;
import io.parley.replica.EntrySummary;
import io.parley.replica.LocalRecord;
import io.parley.replica.LogIndex;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.identity.IdentityIndex;
import io.parley.replica.internal.identity.IdentityPolicy;
import io.parley.replica.internal.identity.IdentityRecords;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Lets duplicates be recognised after the first entry with their identity is gone.
 *
 * <p>When a block of a log is cut, the hashes of its identities are kept in a replicated list. This
 * class deletes those lists once they are no longer needed. It also replicates the sequence numbers
 * of sources, which a new node could not learn from entries without bodies.
 */
final class IdentityUpkeep {
  /** The blocks or sources that one step examines. */
  private static final int AT_ONCE = 32;

  /** The pause between two passes over all blocks, and between two over all sources. */
  private static final long PAUSE_MICROS = 5_000_000;

  private final LogIndex index;
  private final IdentityIndex<Store> identities;

  /** The last list that the present pass of {@link #forget} has examined; empty between passes. */
  private String lastBlock = "";

  /** When the last pass over the lists ended. */
  private long blocksEnded;

  /** The sources that {@link #share} has read and not finished. */
  private final Deque<UUID> sources = new ArrayDeque<>();

  /** The source after which the present pass reads on; null once it has read the last. */
  private @Nullable UUID lastSource;

  /** The number from which the first of {@link #sources} continues. */
  private long nextNumber = 1;

  /** When sources were last read. The pause after a pass counts from then. */
  private long sourcesEnded;

  /** The versions when the last pass over the sources began. An idle node needs no further one. */
  private VersionVector shared = VersionVector.EMPTY;

  /** Whether the store has the record {@link IdentityPolicy#UNSETTLED}. */
  private boolean unsettled;

  private IdentityUpkeep(LogIndex index, IdentityIndex<Store> identities, boolean unsettled) {
    this.unsettled = unsettled;
    this.index = index;
    this.identities = identities;
  }

  /** Null unless the index has a retention for identities. */
  static @Nullable IdentityUpkeep of(LogIndex index, LocalRecord.Source records) {
    IdentityIndex<Store> identities = index.identities();
    return identities == null || !identities.policy().isSet()
        ? null
        : new IdentityUpkeep(index, identities, records.read(IdentityPolicy.UNSETTLED).isPresent());
  }

  IdentityPolicy policy() {
    return identities.policy();
  }

  IdentityRecords<EntrySummary> records(Step step) {
    return new Deduplicator(index).records(step.batch(), step.peers()::isRegistered);
  }

  /** Notes a cut of this node's own, which brings its lists with it. */
  void cut(Step step, Origin origin, long version) {
    identities.policy().cut(origin, step.state().of(origin).pruning().cutVersion(), version);
  }

  /**
   * Stores whether this node still lacks some lists of cut identities ({@link
   * IdentityPolicy#isSettled}). The feed waits while it does, and must go on waiting after a
   * restart.
   */
  void recordWait(WriteBatch batch) {
    boolean waiting = !identities.policy().isSettled(batch.result().cuts());
    if (waiting != unsettled) {
      batch.attach(new LocalRecord(IdentityPolicy.UNSETTLED, waiting ? "1" : null));
      unsettled = waiting;
    }
  }

  /** Deletes old lists of cut identities, and returns whether the next step can delete more. */
  boolean forget(Step step) {
    if (step.state().cuts().size() == 0 || pauses(step, blocksEnded)) {
      return false;
    }
    IdentityRecords<EntrySummary> records = records(step);
    List<String> due = records.due(lastBlock, step.now(), AT_ONCE);
    boolean any = false;
    // The deletions replicate, so only one node makes them.
    for (String block : step.peers().leads() ? due : List.<String>of()) {
      // Advance before the deletion, so that a damaged list, which throws, holds up no other.
      lastBlock = block;
      any |= records.forget(block, step.stable(), step.now());
    }
    if (due.size() < AT_ONCE || !step.peers().leads()) {
      lastBlock = "";
      blocksEnded = step.now();
      return false;
    }
    return any;
  }

  /**
   * Replicates the used numbers of the next sources. It always returns false, which means that it
   * never asks for an extra step, and so works at the pace of the cleaner's ordinary steps.
   */
  boolean share(Step step) {
    if (sources.isEmpty()) {
      if (lastSource == null) {
        if (shared.equals(step.state().version()) || pauses(step, sourcesEnded)) {
          return false;
        }
        shared = step.state().version();
      }
      sources.addAll(identities.sources(lastSource, AT_ONCE));
      lastSource = sources.size() < AT_ONCE ? null : sources.getLast();
      sourcesEnded = step.now();
    }
    IdentityRecords<EntrySummary> records = records(step);
    while (!sources.isEmpty()) {
      // Advance before sharing, so that a source that throws is skipped until the next pass.
      UUID source = sources.remove();
      long from = nextNumber;
      nextNumber = 1;
      long next = records.share(source, from);
      if (next > 0) {
        // A source with many gaps takes one page in each step.
        sources.addFirst(source);
        nextNumber = next;
        break;
      }
    }
    return false;
  }

  /** Whether the pause since a time still lasts. A clock that was set back ends it. */
  private static boolean pauses(Step step, long since) {
    return step.now() >= since && step.now() - since < PAUSE_MICROS;
  }
}
