package io.parley.node;

import io.parley.gossip.Protocol;
import io.parley.hazelcast.HazelcastTransport;
import io.parley.node.admin.Backups;
import io.parley.node.archive.ArchiveView;
import io.parley.node.checkpoint.NodeCheckpoints;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.erasure.ErasureStatus;
import io.parley.node.head.NodeHeads;
import io.parley.node.monitor.DiskUsage;
import io.parley.node.monitor.NodeMonitor;
import io.parley.node.retention.CleanerTask;
import io.parley.node.state.AppendCounts;
import io.parley.node.token.TokenId;
import io.parley.node.token.Tokens;
import io.parley.node.writer.Writer;
import io.parley.persistence.AnswerUsage;
import io.parley.persistence.cell.CellCache;
import io.parley.replica.Usage;
import io.parley.retention.internal.CounterExpiryStatus;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The gauges that are read from a running node on each request for metrics. */
final class NodeGauges {
  private NodeGauges() {}

  static void registerHeads(Metrics metrics, NodeHeads heads, Writer writer) {
    metrics.gauge(
        "parley.tlog.unsigned",
        "Entries at this node that no signed head covers",
        writer::state,
        heads::unsigned);
    metrics.gauge(
        "parley.tlog.evidence",
        "Contradictions of signed heads of which this node has evidence",
        () -> heads,
        NodeHeads::contradictions);
    metrics.gauge(
        "parley.tlog.failure",
        "1 while heads cannot be signed, checked or saved",
        heads::isFailing,
        failing -> failing ? 1 : 0);
    metrics.gauge(
        "parley.tlog.witnesses.failing",
        "Outside witnesses that are unreachable or refuse a head",
        heads::witnesses,
        all -> (double) all.stream().filter(one -> one.error() != null).count());
  }

  static void registerDisk(Metrics metrics, DiskUsage disk) {
    metrics.gauge(
        "parley.database.bytes",
        "H2's file with its redo log, or the tables in PostgreSQL",
        disk::latest,
        sizes ->
            sizes
                .filter(one -> one.database().isPresent())
                .map(one -> (double) one.database().getAsLong())
                .orElse(Double.NaN));
    metrics.gauge(
        "parley.database.index.bytes",
        "The part of the database that holds the indexes of views, ids and keys",
        disk::latest,
        sizes -> sizes.map(one -> (double) one.indexes()).orElse(Double.NaN));
  }

  static void registerCache(Metrics metrics, CellCache cache) {
    metrics.count(
        "parley.cache.hits",
        "Reads of a counter, maximum, register or element from memory",
        cache::statistics,
        CellCache.Statistics::hits);
    metrics.count(
        "parley.cache.misses",
        "Counters, maxima, registers and elements that were read from the database",
        cache::statistics,
        CellCache.Statistics::misses);
    metrics.gauge(
        "parley.cache.bytes",
        "The heap that cached counters, maxima, registers and elements take",
        cache::statistics,
        CellCache.Statistics::bytes);
  }

  static void registerCounterExpiry(Metrics metrics, CleanerTask cleaner) {
    metrics.count(
        "parley.counters.expired",
        "Idle counters that this node has reset",
        cleaner::counterExpiry,
        CounterExpiryStatus::expired);
    metrics.gauge(
        "parley.counters.expiry.waiting",
        "1 while idle counters cannot expire, as when a peer is away",
        cleaner::counterExpiry,
        status -> status.waiting() ? 1 : 0);
  }

  static void registerTokens(Metrics metrics, Tokens tokens) {
    metrics.count(
        "parley.tokens.issued",
        "API tokens that this node has issued",
        () -> tokens,
        all -> all.issued(TokenId.Kind.API));
    metrics.count(
        "parley.tokens.links.issued",
        "Customers' links that this node has issued",
        () -> tokens,
        all -> all.issued(TokenId.Kind.LINK));
    metrics.count(
        "parley.tokens.refused",
        "Requests with an invalid API token, link or session",
        () -> tokens,
        Tokens::refused);
    metrics.gauge(
        "parley.tokens.active",
        "API tokens that are neither expired nor revoked",
        () -> tokens,
        all -> all.expiringWithin(Tokens.LONGEST));
    metrics.gauge(
        "parley.tokens.expiring",
        "API tokens that expire within seven days",
        () -> tokens,
        all -> all.expiringWithin(Duration.ofDays(7)));
    metrics.gauge(
        "parley.tokens.revocations", "Stored revocations", () -> tokens, Tokens::revocations);
  }

  static void registerBackups(Metrics metrics, Backups backups) {
    metrics.gauge(
        "parley.backup.failure",
        "1 from a failure of backups until the next success",
        backups::isFailing,
        failing -> failing ? 1 : 0);
    metrics.gauge(
        "parley.backup.overdue",
        "1 after two intervals without a backup",
        backups::isOverdue,
        overdue -> overdue ? 1 : 0);
    metrics.gauge(
        "parley.backup.newest.timestamp.seconds",
        "When the newest backup started; 0 without one",
        backups::newest,
        newest -> newest.map(one -> (double) one.started().getEpochSecond()).orElse(0.0));
  }

  static void registerLog(Metrics metrics, DataServices data) {
    Supplier<AppendCounts> counts = data.log()::counts;
    metrics.count(
        "parley.appends.accepted",
        "Entries that were appended here",
        counts,
        AppendCounts::accepted);
    metrics.count(
        "parley.appends.duplicates",
        "Entries that were skipped because their identity was known",
        counts,
        AppendCounts::duplicates);
    metrics.count(
        "parley.appends.conflicts",
        "Appends that were refused because their identity was known with other content",
        counts,
        AppendCounts::conflicts);
    metrics.count(
        "parley.corrections",
        "Corrections that voided or replaced an event here",
        counts,
        AppendCounts::corrections);
    metrics.gauge(
        "parley.log.streams",
        "Streams with entries",
        data::streams,
        streams -> streams.all().size());
    metrics.gauge(
        "parley.max.log.streams",
        "How many streams this node lets callers make (parley.max-log-streams)",
        data::settings,
        all -> all.get(LimitSettings.MAX_LOG_STREAMS));
  }

  static void registerWriter(Metrics metrics, DataServices data, Writer writer) {
    Settings settings = data.settings();
    metrics.watch(writer::state, writer::status);
    metrics.gauge(
        "parley.peers.incompatible",
        "Members that speak another protocol than this node",
        writer::status,
        status -> status.incompatible().size());
    metrics.gauge(
        "parley.used.names",
        "Counters and maxima, once for each node that writes them, and the values of registers, sets and maps",
        () -> writer.state().usage(),
        Usage::names);
    metrics.gauge(
        "parley.used.bytes",
        "What the log, counters, registers, the states of checkpoints and stored responses hold",
        () -> writer.state().usage(),
        usage -> usage.bytes() + data.log().keys().usage().bytes());
    metrics.gauge(
        "parley.max.names",
        "How many names this node lets callers make (parley.max-names)",
        () -> settings,
        all -> all.get(LimitSettings.MAX_NAMES));
    metrics.gauge(
        "parley.max.bytes",
        "How many bytes this node lets callers store (parley.max-bytes)",
        () -> settings,
        all -> all.get(LimitSettings.MAX_BYTES));
    metrics.gauge("parley.writer.queue", "Writes that wait", () -> writer, Writer::queued);
    metrics.gauge(
        "parley.clock.offset.seconds",
        "How far this node's clock is ahead of the time that it uses",
        () -> writer.status().clock(),
        status -> status.offset() / 1e6);
    metrics.gauge(
        "parley.writer.failure",
        "1 while the store cannot be written",
        () -> writer,
        w -> w.failure() == null ? 0 : 1);
  }

  static void registerKeys(Metrics metrics, DataServices data) {
    Supplier<AnswerUsage> usage = data.log().keys()::usage;
    metrics.gauge(
        "parley.used.keys", "Idempotency keys that this node remembers", usage, AnswerUsage::keys);
    metrics.gauge("parley.used.lanes", "Lanes that this node remembers", usage, AnswerUsage::lanes);
    metrics.gauge(
        "parley.responses.bytes",
        "The part of the used bytes that the responses for keys and lanes take",
        usage,
        AnswerUsage::bytes);
    metrics.gauge(
        "parley.max.keys",
        "How many keys, and how many lanes, this node remembers at most (parley.max-keys)",
        data::settings,
        all -> all.get(LimitSettings.MAX_KEYS));
  }

  static void registerMonitor(Metrics metrics, NodeMonitor monitor) {
    metrics.gauge(
        "parley.ready", "1 while this node is ready", () -> monitor, m -> m.ready() ? 1 : 0);
    metrics.gauge(
        "parley.behind.writes",
        "Writes that this node lacks while it is far behind its peers; otherwise 0",
        monitor::lastLag,
        lag -> lag.map(one -> (double) one.writes()).orElse(0.0));
  }

  static void registerTransport(Metrics metrics, HazelcastTransport transport) {
    metrics.gauge(
        "parley.connections.refused",
        "Connections to the member port that ended before the other side was authenticated",
        () -> transport,
        HazelcastTransport::refusedConnections);
    metrics.gauge(
        "parley.credential.changes",
        "How often this node's secret or certificate was changed while it ran",
        () -> transport,
        HazelcastTransport::credentialChanges);
    metrics.gauge(
        "parley.protocol.version",
        "The protocol version that this node speaks",
        () -> transport,
        _ -> Protocol.VERSION);
    metrics.watchTransport(transport::statistics);
    metrics.gauge(
        "parley.duplicate.node.ids",
        "Node ids that several members use",
        transport::statistics,
        statistics -> statistics.duplicateNodeIds().size());
  }

  static void registerCheckpoints(
      Metrics metrics, NodeCheckpoints checkpoints, HazelcastTransport transport) {
    metrics.watchCheckpoints(
        checkpoints.service()::all,
        checkpoints::transferred,
        transport::transferStatistics,
        checkpoints.counts());
  }

  static void registerDatabase(Metrics metrics, NodeDatabase database) {
    metrics.watchLosses(database::losses);
    metrics.gauge(
        "parley.database.warnings",
        "Warnings about this node's database, such as lost commits; the status has their text",
        database::warnings,
        List::size);
  }

  static void registerErasures(Metrics metrics, Supplier<ErasureStatus> status, LongSupplier time) {
    metrics.gauge(
        "parley.erasure.unfinished",
        "Erasures that are not finished at every node and in the archive",
        status,
        ErasureStatus::unfinished);
    metrics.gauge(
        "parley.erasure.oldest.seconds",
        "Age of the oldest unfinished erasure",
        status,
        s -> s.unfinished() == 0 ? 0 : Math.max(0, time.getAsLong() - s.since()) / 1e6);
    metrics.gauge(
        "parley.erasure.overdue",
        "1 while an erasure is unfinished after parley.erasure.deadline",
        status,
        s -> s.overdue() ? 1 : 0);
    metrics.gauge(
        "parley.erasure.incomplete",
        "Searches that erasures could not complete; parley erase --check lists them",
        status,
        s -> s.incomplete().size());
  }

  static void registerArchive(Metrics metrics, Supplier<ArchiveView> archive) {
    metrics.gauge(
        "parley.archive.failure",
        "1 while the archive cannot be read or written, or is needed and not set",
        archive,
        a -> a.state().isFailure() ? 1 : 0);
    metrics.gauge(
        "parley.archive.slow",
        "1 while the archive works, but slowly",
        archive,
        a -> a.state() == ArchiveView.State.SLOW ? 1 : 0);
    metrics.gauge(
        "parley.archive.entries", "Entries in the archive", archive, ArchiveView::entries);
    metrics.gauge(
        "parley.archive.bytes", "Bytes of payloads in the archive", archive, ArchiveView::bytes);
    metrics.gauge(
        "parley.archive.pending.erasures",
        "Erasures that this node has yet to apply to the archive",
        archive,
        a -> a.work().pendingErasures());
    metrics.count(
        "parley.archive.uploaded.objects",
        "Objects that this node uploaded",
        archive,
        a -> a.work().uploadedObjects());
    metrics.count(
        "parley.archive.uploaded.bytes",
        "Bytes that this node uploaded",
        archive,
        a -> a.work().uploadedBytes());
    metrics.count(
        "parley.archive.requests", "Requests to the archive", archive, ArchiveView::requests);
    metrics.count(
        "parley.archive.failed.requests",
        "Requests to the archive that failed",
        archive,
        ArchiveView::failedRequests);
  }
}
