package io.parley.app.site.service.hub;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.Applications;
import io.parley.app.site.LinkException;
import io.parley.app.site.Position;
import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.DownRequest;
import io.parley.app.site.service.LinkPorts;
import io.parley.app.site.service.Transfers;
import io.parley.app.site.service.link.Link;
import io.parley.app.site.service.link.LinkStatus;
import io.parley.app.site.service.link.Transport;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.ViewNode;
import io.parley.crdt.VersionVector;
import io.parley.gossip.GossipStatus;
import io.parley.local.LocalNetwork;
import io.parley.merkle.Hash;
import io.parley.node.DataServices;
import io.parley.node.Platform;
import io.parley.node.config.Settings;
import io.parley.node.error.ParleyException;
import io.parley.node.state.Precondition;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.Feed;
import io.parley.replica.LostWrites;
import io.parley.replica.RegisterCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import io.parley.retention.internal.StatementHolds;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Headquarters or a site: a local network whose links work in the caller's thread. */
final class LinkedCluster {
  static final long START = 1_800_000_000_000_000L;

  final String name;
  final LocalNetwork network;
  final List<Member> members = new ArrayList<>();
  final Map<String, String> settings = new HashMap<>();

  /** Null at headquarters. */
  Transport transport;

  Secret token;

  /** Changes the nodes' keys. */
  int keys;

  /** Signs the logs, once in each second. */
  Runnable signing;

  private final Random random;

  LinkedCluster(String name, long start, long seed) {
    this.name = name;
    this.network = new LocalNetwork(start, seed);
    this.signing = network::sign;
    this.random = new Random(seed);
  }

  final class Member {
    final String id;
    ViewNode node;
    Transfers transfers;
    Statements statements;
    Consumer<Changes> observer = changes -> {};

    Member(String id) {
      this.id = id;
      restore(List.of());
    }

    /** Starts from a dump, as if nothing had happened since. */
    void restore(List<Changes> dump) {
      node = ViewNode.restored(id, network, dump);
      node.failing = changes -> changes.own() > 0;
      node.local.signWith(Hash.sha256((name + id + keys).getBytes(UTF_8)).bytes());
      restart();
    }

    List<Changes> dump() {
      return List.copyOf(node.history);
    }

    /** Forgets all that is not stored. */
    void restart() {
      if (transfers != null) {
        transfers.stop();
      }
      Link.Parts parts =
          transport == null
              ? null
              : new Link.Parts(
                  URI.create("https://hq.test/parley"),
                  transport,
                  () -> token,
                  (cursor, filter) ->
                      node.local.read(cursor, 100_000).entries().stream()
                          .filter(filter::matches)
                          .count(),
                  () -> true,
                  random,
                  Runnable::run);
      LinkPorts ports = new LinkPorts(node.local::heads, random, Runnable::run, parts, () -> {});
      node.wiring =
          own ->
              new Applications(
                  Platform.withoutThreads(
                      withSettings(own.data()),
                      new Refusing(node),
                      own.storage(),
                      own.minNodes(),
                      own.time()),
                  null,
                  ports);
      node.restartViews();
      node.observer = changes -> observer.accept(changes);
      transfers = node.apps.transfers();
      node.local.holdFor(
          StatementHolds.NONE.with(_ -> false, node.apps.components().holds()::sites));
      statements = node.apps.statements();
    }

    private DataServices withSettings(DataServices data) {
      return new DataServices(
          Settings.read(key -> Optional.ofNullable(settings.get(key)), id),
          data.limits(),
          data.log(),
          data.wholeLog(),
          data.feed(),
          data.streams(),
          data.cells(),
          data.counters(),
          data.registers(),
          data.elements(),
          data.batches(),
          data.groups(),
          data.polls(),
          data.groupLag(),
          data.overruns(),
          data.retention());
    }

    Sites sites() {
      return transfers.sites();
    }

    LinkStatus link() {
      return transfers.link().orElseThrow().status();
    }

    /** What a view of these streams is told about the entries that never arrived. */
    List<SiteReports.Shortfall> shortfalls(String streams) {
      return sites()
          .reports()
          .shortfalls(ViewDefinition.parse("{\"streams\":\"" + streams + "\"}"));
    }

    void erase(Entry entry) {
      node.write(
          node.data
              .retention()
              .erasing(entry.origin(), entry.sequence(), "a private reason", "ann", null));
    }

    /** Creates or changes a site. */
    Secret define(String site, String json) {
      Secret created = sites().newToken(site);
      node.write(sites().putting(created, json.replace('\'', '"')));
      return created;
    }

    /** Responds as the API does, but lets no poll wait. */
    byte[] serve(String route, Secret secret, byte[] body) {
      Hub hub = transfers.hub();
      try {
        hub.authenticate(secret, route.equals("enrol"));
        return Host.await(
            switch (route) {
              case "enrol" -> hub.enrol(secret, body);
              case "up" -> hub.up(secret, body);
              default ->
                  hub.down(
                      secret,
                      Wire.decode(DownRequest.parser(), body, Wire.MAX_BYTES).toBuilder()
                          .setWait(false)
                          .build()
                          .toByteArray());
            });
      } catch (StoreException e) {
        restart();
        throw new LinkException(LinkException.UNREACHABLE, "The node has crashed", e);
      } catch (ParleyException e) {
        throw new LinkException(LinkException.BUSY, e.getMessage(), e);
      }
    }

    void write(Consumer<WriteBatch> change) {
      node.write(
          new Write<>(
              batch -> {
                change.accept(batch);
                return true;
              },
              0));
    }

    void put(String register, String value) {
      node.write(
          node.data
              .registers()
              .putting(register, "text/plain", value.getBytes(UTF_8), Precondition.NONE));
    }

    void delete(String register) {
      node.write(node.data.registers().deleting(register, Precondition.NONE));
    }

    SortedMap<String, String> registers(String prefix) {
      SortedMap<String, String> all = new TreeMap<>();
      node.store.all(RegisterCell.KIND).stream()
          .filter(cell -> cell.live() && cell.name().startsWith(prefix))
          .forEach(cell -> all.put(cell.name(), new String(cell.value(), UTF_8)));
      return all;
    }

    /** What a consumer gets that has a body. */
    List<Entry> feed(String pattern) {
      List<Entry> all = new ArrayList<>();
      VersionVector cursor = VersionVector.EMPTY;
      for (boolean more = true; more; ) {
        Feed page = node.data.feed().read(cursor, Position.filter(List.of(pattern)), 1000);
        page.entries().stream().filter(Entry::hasBody).forEach(all::add);
        cursor = page.next();
        more = page.more() && !page.behind();
      }
      return all;
    }

    List<String> payloads(String pattern) {
      return feed(pattern).stream().map(LinkedCluster::text).toList();
    }

    void eraseLateCopies() {
      node.data.retention().erasures().forEach(transfers::eraseLateCopies);
    }
  }

  /** Fails a refused write's future, as a server's writer does. Only a crash throws. */
  private record Refusing(ViewNode node) implements Writes {
    @Override
    public ReplicaState state() {
      return node.state();
    }

    @Override
    public GossipStatus status() {
      return node.status();
    }

    @Override
    public LostWrites lostWrites() {
      return node.lostWrites();
    }

    @Override
    public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
      try {
        return node.submit(operation, bytes);
      } catch (StoreException e) {
        throw e;
      } catch (RuntimeException e) {
        return CompletableFuture.failedFuture(e);
      }
    }

    @Override
    public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
      return submit(operation, bytes);
    }
  }

  static String text(Entry entry) {
    return new String(entry.payload(), UTF_8);
  }

  LinkedCluster with(int nodes) {
    for (int i = 1; i <= nodes; i++) {
      members.add(new Member("n" + i));
    }
    network.settle();
    return this;
  }

  Member first() {
    return members.get(0);
  }

  /** A second passes, in which every node signs and ticks. */
  void second() {
    network.round();
    signing.run();
    members.forEach(one -> one.transfers.supervise());
    network.round();
  }

  void advance(Duration time) {
    network.advanceTo(network.time() + TimeUnit.MICROSECONDS.convert(time));
  }
}
