package io.parley.node;

import io.parley.crdt.Origin;
import io.parley.gossip.Committer;
import io.parley.gossip.ForkResolver;
import io.parley.gossip.Gossip;
import io.parley.gossip.Peer;
import io.parley.gossip.Repairs;
import io.parley.hazelcast.HazelcastTransport;
import io.parley.head.NodeKeys;
import io.parley.node.admin.Administration;
import io.parley.node.admin.PeerRegistry;
import io.parley.node.config.MemberCredentials;
import io.parley.node.config.MemberSettings;
import io.parley.node.config.ProtocolSettings;
import io.parley.node.config.Settings;
import io.parley.node.config.SigningSettings;
import io.parley.node.fork.ForkService;
import io.parley.node.head.SigningSeed;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Writer;
import io.parley.node.writer.WriterObserver;
import io.parley.persistence.JpaRepairStore;
import io.parley.persistence.JpaStore;
import io.parley.persistence.LocalRecords;
import io.parley.persistence.h2.StartStamp;
import io.parley.persistence.head.JpaHeadStore;
import io.parley.replica.RepairStore;
import io.parley.replica.Replica;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** A node's replica, wired to what writes, replicates and repairs it. Starts nothing. */
final class NodeCore {
  final Replica replica;
  final JpaHeadStore headStore;
  final NodeKeys keys;
  final HazelcastTransport transport;
  final Gossip gossip;
  final Committer committer;
  final Writer writer;
  final ForkService forks;
  final Integrity integrity;

  /**
   * @param changed the settings that administrators have stored
   */
  NodeCore(
      Settings settings,
      NodeClock clock,
      NodeDatabase database,
      PeerRegistry peers,
      Map<String, String> changed,
      WriterObserver commits,
      Predicate<Origin> hasForkEvidence,
      Executor executor) {
    JpaStore store = database.store();
    SecureRandom entropy = new SecureRandom();
    this.replica =
        Replica.open(
            settings.get(MemberSettings.NODE_ID),
            store,
            entropy.nextLong(),
            settings.get(ProtocolSettings.MAX_AHEAD),
            entropy);
    this.headStore = database.heads();
    this.keys =
        SigningSeed.open(
            settings.get(MemberSettings.NODE_ID),
            settings.get(SigningSettings.KEY_FILE),
            headStore);

    this.transport =
        settings.opensPort()
            ? new HazelcastTransport(
                settings.hazelcast(),
                MemberCredentials.identity(settings, clock::instant),
                executor)
            : HazelcastTransport.withoutMember(settings.hazelcast(), executor);
    this.gossip =
        new Gossip(
            replica,
            transport,
            new Random(entropy.nextLong()),
            Administration.stored(settings.gossip(), changed));
    if (!settings.opensPort()) {
      gossip.expectNoMembers();
    }
    peers.restore(gossip);
    // A restored PostgreSQL database has already lost its origin; see PostgresRestores.
    boolean sameFiles =
        database
            .file()
            .map(
                file ->
                    StartStamp.renew(file, replica.inherited(), store.reads(), database.notes()))
            .orElse(true);
    boolean knowsPeers = !gossip.peers().isEmpty();
    gossip.guardOrigin(() -> sameFiles && (knowsPeers || transport.configuredNodes() <= 1));
    this.committer = new Committer(replica, gossip);
    this.writer =
        new Writer(
            gossip,
            committer,
            transport::drain,
            settings.writer(),
            clock,
            executor,
            executor,
            database.failure(),
            commits);
    RepairStore rows = new JpaRepairStore(store);
    Repairs repairs =
        new Repairs(replica, rows, gossip, committer, transport, new Random(entropy.nextLong()));
    this.forks =
        new ForkService(
            new ForkResolver(
                replica,
                rows,
                new LocalRecords(store),
                gossip,
                committer,
                clock::read,
                hasForkEvidence),
            writer,
            executor);
    gossip.onRepair(
        message -> {
          repairs.receive(message);
          forks.receive(message);
        });
    this.integrity = new Integrity(rows, repairs, writer, executor);
  }

  /**
   * Returns the smallest size that the cluster is assumed to have. If peers are known at the start,
   * they tell the size, and the minimum is 1. A database that knows no peer may be the replacement
   * of a lost one, and must not take itself for the whole cluster. So the configured members count
   * then, less those that an administrator has removed.
   */
  IntSupplier minNodes() {
    if (!gossip.peers().isEmpty()) {
      return () -> 1;
    }
    return () ->
        transport.configuredNodes()
            - (int)
                writer.status().peers().stream()
                    .filter(peer -> peer.state() == Peer.State.REMOVED)
                    .count();
  }
}
