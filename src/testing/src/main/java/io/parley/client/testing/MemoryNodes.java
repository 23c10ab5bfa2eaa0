package io.parley.client.testing;

import io.parley.api.local.Call;
import io.parley.api.local.LocalHttpClient;
import io.parley.api.local.OpenStream;
import io.parley.api.local.PollRoutes;
import io.parley.api.local.Reply;
import io.parley.api.local.Routes;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.Problems;
import io.parley.api.problem.RequestException;
import io.parley.api.session.ReplicationLevel;
import io.parley.api.session.Sessions;
import io.parley.crdt.VersionVector;
import io.parley.local.LocalNetwork;
import io.parley.merkle.Hash;
import io.parley.node.group.Poll;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.ReplicationWaits;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The engine of an {@link InMemoryCluster}. It serves one request at a time. Before it responds, it
 * replicates the writes to all connected nodes and does the work that servers do in the background,
 * so that tests need not wait. The nodes' clock is the real time plus what the test has advanced.
 * Thread-safe.
 */
final class MemoryNodes implements LocalHttpClient.Server, MemoryNode.Shared {
  /**
   * How far before the real time the network's clock starts. Joining takes simulated time, which
   * would otherwise put the nodes' clocks ahead.
   */
  private static final long JOINING_MICROS = TimeUnit.HOURS.toMicros(1);

  /** More rounds of gossip than a node needs to find out that no peer has a write. */
  private static final int MAX_ROUNDS_BEHIND = 10;

  /** How soon a waiting poll notices its timeout, or that a lease has ended. */
  private static final long POLL_TICK_MILLIS = 20;

  /** How soon the nodes notice that something has expired in real time. */
  private static final long CLEANER_TICK_MILLIS = 100;

  /** Also delivers bodies, so that no callback runs under the cluster's lock. Idle threads end. */
  private static final Executor THREADS = Executors.newCachedThreadPool(MemoryNodes::daemon);

  private final NodeClock system = NodeClock.system();
  private final LocalNetwork network;
  private final Map<String, MemoryNode> byHost = new LinkedHashMap<>();
  private final MemoryStates states;
  private final MemoryHeads heads;
  private final MemoryStatements statements;
  private final Map<Hash, byte[]> submitted = new HashMap<>();
  private final Routes<MemoryNode> routes;
  private final List<OpenStream> streams = new ArrayList<>();
  private long advancedMicros;
  private boolean connected = true;

  /** Each node's versions after the last {@link #clean}. Other ones mean that there were writes. */
  private List<VersionVector> cleanedVersions = List.of();

  private long nextCleaning;
  private boolean tickScheduled;
  private boolean closed;

  MemoryNodes(List<String> ids) {
    // Each cluster has its own origins, so a cursor left by another test skips no entries.
    network =
        new LocalNetwork(system.time() - JOINING_MICROS, ThreadLocalRandom.current().nextLong());
    ids.forEach(id -> byHost.put(address(id).getHost(), new MemoryNode(id, network, this)));
    states = new MemoryStates(network, byHost.values());
    heads = new MemoryHeads(network, byHost.values());
    statements = new MemoryStatements(network, byHost.values());
    routes = MemoryRoutes.of(heads, statements);
  }

  /** A client of these nodes. */
  HttpClient http() {
    return new LocalHttpClient(this, THREADS, THREADS);
  }

  private static Thread daemon(Runnable work) {
    return Thread.ofPlatform().name("parley-in-memory").daemon().unstarted(work);
  }

  @Override
  public MemoryStates states() {
    return states;
  }

  @Override
  public MemoryHeads heads() {
    return heads;
  }

  @Override
  public Map<Hash, byte[]> submitted() {
    return submitted;
  }

  /** No resolver knows this name (RFC 2606). */
  static URI address(String node) {
    return URI.create("http://" + node + ".invalid");
  }

  synchronized void split(List<Set<String>> sides) {
    // Sign first, so that what was written before a split has the witnesses of both sides.
    heads.settle();
    network.split(sides);
    connected = sides.isEmpty() || byHost.size() == 1;
    clean();
    replicate();
  }

  synchronized void advance(Duration time) {
    long micros = TimeUnit.MICROSECONDS.convert(time);
    advancedMicros += micros;
    network.advanceTo(network.time() + micros);
    clean();
    replicate();
  }

  synchronized void damageCheckpoint(String group, int partition, List<String> at) {
    at.forEach(node -> states.damage(node, group, partition));
  }

  @Override
  public synchronized Reply serve(Call call) throws ConnectException {
    MemoryNode node = byHost.get(call.request().uri().getHost());
    if (node == null) {
      throw new ConnectException(call.request().uri() + " is not in this in-memory cluster");
    }
    network.advanceTo(system.time() + advancedMicros);
    cleanIfDue();
    node.forgetOldKeys();
    Reply reply;
    try {
      reply = call.misdirected(node).orElseGet(() -> serve(node, call));
    } catch (RuntimeException e) {
      reply = Reply.of(Problems.of(e), call);
    }
    return reply.from(node, node.state());
  }

  private Reply serve(MemoryNode node, Call call) {
    Optional<ReplicationLevel> level = call.level();
    VersionVector seen = call.demanded();
    Reply first =
        serveOnceCaughtUp(
            () -> {
              if (!node.state().version().covers(seen)) {
                throw Sessions.behind(seen, node, node.data());
              }
              return routes.serve(node, call);
            });
    Poll poll = first.poll();
    Reply reply = poll == null ? first : await(poll);
    node.removeOldCheckpoints();
    replicate();
    return level.map(asked -> withHolders(call, reply, node, asked)).orElse(reply);
  }

  /**
   * Waits until a long poll has something to return, and releases the lock meanwhile. Advancing the
   * clock shortens the wait.
   */
  private synchronized Reply await(Poll poll) {
    long end = system.elapsed() + advancedMicros + TimeUnit.MICROSECONDS.convert(poll.timeout());
    try {
      while (system.elapsed() + advancedMicros < end
          && !poll.hasEntries()
          && !poll.isReassigned()) {
        wait(POLL_TICK_MILLIS);
        network.advanceTo(system.time() + advancedMicros);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return serveOnceCaughtUp(() -> PollRoutes.page(poll));
  }

  /**
   * Serves a route, and runs gossip rounds while the node says that it is behind. A cursor left by
   * another test covers writes that no node has, and only gossip shows them to be lost.
   */
  private Reply serveOnceCaughtUp(Supplier<Reply> route) {
    for (int rounds = 0; ; rounds++) {
      try {
        return route.get();
      } catch (RequestException e) {
        if (e.kind() != ProblemKind.BEHIND || !connected || rounds == MAX_ROUNDS_BEHIND) {
          throw e;
        }
        network.round();
      }
    }
  }

  /**
   * Adds the nodes that have a write to its reply, and marks it if they are too few for the level.
   * It does not wait, because only the test can bring another node into reach.
   */
  private Reply withHolders(Call call, Reply reply, MemoryNode writer, ReplicationLevel level) {
    List<String> holders =
        byHost.values().stream()
            .filter(node -> node.state().version().covers(writer.state().version()))
            .map(node -> node.state().current().node())
            .toList();
    boolean enough = holders.size() >= level.count().applyAsInt(byHost.size());
    boolean majority = holders.size() > byHost.size() / 2;
    return reply.heldBy(
        new ReplicationWaits.Result(holders, enough, majority), call, writer.data());
  }

  @Override
  public synchronized void open(OpenStream stream) {
    streams.add(stream);
    stream.send();
    scheduleTick();
  }

  /**
   * Brings connected nodes to the same state, does their background work, and then sends the
   * changes to watches and wakes the long polls.
   */
  private synchronized void replicate() {
    network.settle();
    cleanIfDue();
    advanceViews();
    if (statements.settle() && needsCleaner()) {
      // Retention may have waited for a statement.
      clean();
    }
    states.settle();
    streams.removeIf(OpenStream::releaseIfClosed);
    streams.forEach(OpenStream::send);
    notifyAll();
    scheduleTick();
  }

  /**
   * Lets the views catch up. They may write themselves, to keep traces of erased and expired
   * entries. Such writes are replicated too, because {@link #withHolders} counts only the nodes
   * that have all that the writer has.
   */
  private void advanceViews() {
    List<VersionVector> before = versions();
    byHost.values().forEach(MemoryNode::advanceViews);
    if (!versions().equals(before)) {
      network.settle();
    }
  }

  /**
   * Applies retention, expiries and erasures. That takes messages between all pairs of nodes, so it
   * is skipped unless there are such rules, and a write or a tick has come since the last time.
   */
  private void cleanIfDue() {
    if (needsCleaner() && (network.time() >= nextCleaning || !versions().equals(cleanedVersions))) {
      clean();
    }
  }

  private void clean() {
    network.clean();
    List<VersionVector> before = versions();
    byHost.values().forEach(MemoryNode::advanceErasures);
    if (!versions().equals(before)) {
      network.settle();
    }
    advanceViews();
    cleanedVersions = versions();
    nextCleaning = network.time() + TimeUnit.MILLISECONDS.toMicros(CLEANER_TICK_MILLIS);
  }

  private boolean needsCleaner() {
    return byHost.values().stream().anyMatch(MemoryNode::needsCleaner);
  }

  private List<VersionVector> versions() {
    return byHost.values().stream().map(node -> node.state().version()).toList();
  }

  /**
   * Schedules background work while a watch is open, because only a watch can notice an expiry
   * without a request.
   */
  private void scheduleTick() {
    if (!tickScheduled && !closed && !streams.isEmpty() && needsCleaner()) {
      tickScheduled = true;
      CompletableFuture.delayedExecutor(CLEANER_TICK_MILLIS, TimeUnit.MILLISECONDS)
          .execute(this::tick);
    }
  }

  private synchronized void tick() {
    tickScheduled = false;
    network.advanceTo(system.time() + advancedMicros);
    replicate();
  }

  /** Ends the background work. */
  synchronized void close() {
    closed = true;
    streams.forEach(stream -> stream.body().close());
    streams.clear();
  }
}
