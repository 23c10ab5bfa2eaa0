package io.parley.node;

import io.parley.access.Users;
import io.parley.head.NodeKeys;
import io.parley.node.export.NodeExports;
import io.parley.node.retention.CutWarnings;
import io.parley.node.token.TokenTask;
import io.parley.node.token.Tokens;
import io.parley.persistence.query.NamedCellReader;
import io.parley.segment.Segments;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/**
 * Lists a node's parts as {@link Component}s. They start in this order and stop in the reverse
 * order, so each part comes after those that it needs until it stops. For example, the node leaves
 * the cluster before its writer stops, so that peers notice at once.
 */
@NullMarked
final class NodeComponents {
  private NodeComponents() {}

  /** Call it once the node has its platform and heads. */
  static TokenTask tokens(RunningNode node, NodeKeys keys, Users clusterUsers, Executor executor) {
    Tokens.Parts parts =
        new Tokens.Parts(
            node.platform.definitions(),
            node.data.cells(),
            node.writer,
            keys,
            node.heads::state,
            node.access.users(),
            clusterUsers,
            node.access.hasUsersFile(),
            node.monitor.started(),
            node.clock::instant);
    return new TokenTask(parts, node.access, node.clock, executor);
  }

  /** The applications stop after the archive, which ends the reads that they may wait for. */
  static Components of(RunningNode node) {
    return beforeApplications(node).and(node.applications).and(afterApplications(node));
  }

  private static Components beforeApplications(RunningNode node) {
    return new Components(
        new Component("the store")
            .metrics(all -> NodeGauges.registerDatabase(all, node.database))
            .start(Segments::prepareClose)
            .problems(node.database::problems)
            .warnings("database-problem", node.database::warnings)
            .stop(deadline -> node.database.close()),
        new Component("the waiting writes").stop(deadline -> node.replication.stop()),
        new Component("the writer")
            .metrics(all -> NodeGauges.registerWriter(all, node.data, node.writer))
            .tick(node.writer::retryDue)
            .stop(node.writer::stop),
        new Component("the log").metrics(all -> NodeGauges.registerLog(all, node.data)),
        new Component("idempotency keys")
            .metrics(all -> NodeGauges.registerKeys(all, node.data))
            .warnings("keys-near-limit", () -> node.data.log().keys().warnings()),
        new Component("the journal").stop(deadline -> node.monitor.stopped()),
        new Component("the Hazelcast member")
            .metrics(all -> NodeGauges.registerTransport(all, node.transport))
            .tick(node.transport::revive)
            .stop(deadline -> node.transport.close()),
        new Component("the monitor")
            .metrics(all -> NodeGauges.registerMonitor(all, node.monitor))
            .tick(node.monitor::beat)
            .stop(node.monitor::stop),
        // The flush at the start has nothing to write. It loads the classes that the flush at
        // the stop needs, because Payara loads none during undeployment.
        new Component("the audit").start(node.audit::flush).stop(deadline -> node.audit.flush()),
        new Component("housekeeping").tick(node.housekeeping::tick).stop(node.housekeeping::stop),
        new Component("the cache")
            .metrics(all -> NodeGauges.registerCache(all, node.store.cache())),
        new MapConflicts(
                new NamedCellReader(node.store).elements()::countContested,
                node.platform.executor())
            .component(),
        NodeReverts.component(node.checkpointValues, node.platform.executor()),
        new Component("the database's size")
            .metrics(all -> NodeGauges.registerDisk(all, node.disk))
            .start(node.disk::measureIfDue)
            .tick(node.disk::tick)
            .stop(node.disk::stop),
        HttpsCertificate.component(node.settings, node.clock::instant, node.platform.executor()),
        new Component("the scrub")
            .metrics(node.integrity::register)
            .tick(node.integrity::tick)
            .stop(node.integrity::stop),
        new Component("signing")
            .metrics(all -> NodeGauges.registerHeads(all, node.heads, node.writer))
            .tick(node.heads::tick)
            .warnings("signing-problem", () -> node.heads.warnings(node.clock.time()))
            .stop(node.heads::stop),
        new Component("tokens")
            .metrics(all -> NodeGauges.registerTokens(all, node.tokens.tokens()))
            .tick(node.tokens::tick)
            .stop(node.tokens::stop),
        node.backups.component());
  }

  private static Components afterApplications(RunningNode node) {
    return new Components(
        new Component("erasures")
            .metrics(
                all -> NodeGauges.registerErasures(all, node.erasures::status, node.clock::time))
            .start(node.erasures::tick)
            .tick(node.erasures::tick)
            .warnings(node.erasures::codedWarnings)
            .stop(node.erasures::stop),
        new Component("the archive")
            .metrics(all -> NodeGauges.registerArchive(all, node.archive::view))
            .tick(node.archive::tick)
            .warnings("archive-problem", node.archive::warnings)
            .stop(node.archive::stop),
        new Component("counters")
            .tick(() -> node.floors.tick(node.writer))
            .metrics(all -> NodeGauges.registerCounterExpiry(all, node.cleaner)),
        new Component("the cleaner")
            .tick(node.cleaner::tick)
            .warnings(
                "retention-uncut",
                () ->
                    CutWarnings.of(
                        node.cleaner.status(),
                        node.writer.state(),
                        node.data.retention().policies(),
                        node.archive.view().url() != null)),
        new Component("checkpoints")
            .metrics(all -> NodeGauges.registerCheckpoints(all, node.checkpoints, node.transport))
            .tick(node.checkpoints::beat)
            .stop(node.checkpoints::stop),
        new Component("draining").tick(node.administration.drain()::tick),
        new Component("forks").tick(node.forks::tick).problems(node.forks::problems),
        new Component("exports")
            .warnings("import-unfinished", () -> NodeExports.warnings(node.writer.status())));
  }
}
