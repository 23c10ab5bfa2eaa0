package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.data.RivalReport;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.Problems;
import io.parley.api.problem.RequestException;
import io.parley.api.response.JsonBody;
import io.parley.api.route.ParleyHeader;
import io.parley.api.session.ReplicationLevel;
import io.parley.api.session.Sessions;
import io.parley.api.session.Target;
import io.parley.crdt.VersionVector;
import io.parley.local.LocalNetwork;
import io.parley.node.group.Poll;
import io.parley.node.writer.NodeClock;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The engine of an {@link InMemoryCluster}. It serves one request at a time. Before it responds, it
 * replicates the writes to all connected nodes and does the work that servers do in the background,
 * so that tests need not wait. The nodes' clock is the real time plus what the test has advanced.
 * Thread-safe.
 */
final class MemoryNodes {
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

  private final NodeClock system = NodeClock.system();
  private final LocalNetwork network;
  private final Map<String, MemoryNode> byHost = new LinkedHashMap<>();
  private final MemoryStates states;
  private final MemoryHeads heads;
  private final MemoryStatements statements;
  private final Routes routes;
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
    ids.forEach(id -> byHost.put(address(id).getHost(), new MemoryNode(id, network)));
    states = new MemoryStates(network, byHost.values());
    heads = new MemoryHeads(network, byHost.values());
    statements = new MemoryStatements(network, byHost.values());
    routes = new Routes(states, heads, statements);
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

  synchronized Reply serve(Call call) throws ConnectException {
    MemoryNode node = byHost.get(call.request().uri().getHost());
    if (node == null) {
      throw new ConnectException(call.request().uri() + " is not in this in-memory cluster");
    }
    network.advanceTo(system.time() + advancedMicros);
    cleanIfDue();
    node.forgetOldKeys();
    Reply reply;
    try {
      reply =
          Optional.ofNullable(call.header("Parley-Target"))
              .flatMap(target -> Target.problem(target, node))
              .map(problem -> Reply.of(problem, call))
              .orElseGet(() -> serve(node, call));
    } catch (RuntimeException e) {
      reply = Reply.of(Problems.of(e), call);
    }
    return reply
        .with("Parley-Served-By", node.state().current().toString())
        .with(ParleyHeader.TIME.label(), Long.toString(node.hybridTime()))
        .with(ParleyHeader.CURSOR.label(), Sessions.cursor(node.state()));
  }

  private Reply serve(MemoryNode node, Call call) {
    Optional<ReplicationLevel> level =
        ReplicationLevel.of(call.header(ReplicationLevel.HEADER), null);
    VersionVector seen =
        Sessions.versions(call.request().headers().allValues(ParleyHeader.CURSOR.label()));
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
    // The response to a batch also says whether its writes to sets and maps have rivals, which is
    // known only now that they are replicated.
    Reply reported =
        call.matches("POST batch")
            ? Reply.json(
                new RivalReport(JsonBody.of(new String(reply.body(), UTF_8)), writer.data())
                    .withRivals(holders.size() > byHost.size() / 2)
                    .bytes())
            : reply;
    return (enough ? reported : reported.withStatus(202))
        .with(ReplicationLevel.HEADER, String.join(", ", holders));
  }

  synchronized void open(OpenStream stream) {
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
