package io.parley.node;

import io.parley.crdt.VersionVector;
import io.parley.head.LogTiles;
import io.parley.node.archive.NodeArchive;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.erasure.DatabaseSteps;
import io.parley.node.erasure.ErasureStep;
import io.parley.node.erasure.NodeErasures;
import io.parley.node.retention.CleanerTask;
import io.parley.node.writer.Writer;
import io.parley.persistence.JpaStore;
import io.parley.persistence.LocalRecords;
import io.parley.persistence.wipe.StoredMarks;
import io.parley.replica.Replica;
import io.parley.replica.internal.identity.IdentityPolicy;
import io.parley.retention.Cleaner;
import java.util.ArrayList;
import java.util.List;

/**
 * Wires together the parts of a node that remove entries from its database: the cleaner, which
 * applies retention policies, the archive, and erasures. Starts nothing.
 */
final class NodeRetention {
  final Cleaner cleaning;
  final CleanerTask cleaner;
  final NodeArchive archive;

  /** Needs a node that already has its store, writer and heads. */
  NodeRetention(
      RunningNode node, NodeCore core, LocalRecords records, LogTiles tiles, Workers executor) {
    Settings settings = node.settings;
    JpaStore store = node.store;
    Writer writer = node.writer;
    Replica replica = core.replica;
    // A cut deletes old headers, so the ids of those entries are remembered in separate
    // records. A cut is settled once this node has those records, which can arrive much
    // later if it has taken the cut over from a peer. If the last run has noted that it was
    // still waiting for some, no cut counts as settled at first.
    store
        .index()
        .identities()
        .policy()
        .retain(
            settings.get(LimitSettings.IDENTITY_RETENTION),
            replica.state().version(),
            records.read(IdentityPolicy.UNSETTLED).isPresent()
                ? VersionVector.EMPTY
                : replica.state().cuts());
    this.cleaning =
        new Cleaner(
            replica,
            core.gossip,
            store.index(),
            records,
            new Cleaner.Options(
                settings.get(LimitSettings.TOMBSTONES),
                settings.get(LimitSettings.EXPIRED_IDENTITIES),
                core.minNodes()));
    this.cleaner = new CleanerTask(cleaning, writer, node.clock::surelyPassed);
    this.archive =
        new NodeArchive(
            settings,
            new NodeArchive.Parts(
                replica,
                store.index(),
                tiles,
                records,
                writer::state,
                writer::lostWrites,
                node.heads::state,
                node.clock::time),
            cleaning::archiveWith,
            cleaner::tick,
            executor,
            executor.getThreadFactory());
  }

  /** Collects the steps of an erasure. Call it once all parts that keep copies of entries exist. */
  static NodeErasures erasures(RunningNode node) {
    StoredMarks marks = new StoredMarks(node.store.reads(), node.database.notes());
    List<ErasureStep> steps =
        new ArrayList<>(
            DatabaseSteps.of(
                node.store,
                node.checkpoints.storage(),
                node.database.wipe(),
                marks,
                node.database.lease().isPresent()));
    steps.add(node.archive.erasureStep());
    steps.addAll(node.applications.erasureSteps());
    node.backups.continuous().ifPresent(one -> steps.add(one.erasureStep()));
    return node.platform.erasures(steps, marks);
  }
}
