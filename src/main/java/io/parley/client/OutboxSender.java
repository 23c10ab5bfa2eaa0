package io.parley.client;

import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Sends an outbox's rows to nodes during one run. A row names its node as {@code address#id},
 * because an address may lead to other nodes later, or from another machine. Older clients on the
 * same table write only the address, and ignore the id. Not thread-safe.
 */
final class OutboxSender {
  private static final System.Logger LOG = System.getLogger(Outbox.class.getName());

  /** Rows per query. */
  private static final int PAGE = 200;

  /** No more rows are claimed for a node once this many wait for it. */
  private static final int MAX_OF_NODE = 5 * PAGE;

  /** How long to skip a node after it failed to take a row. */
  private static final Duration REST = Duration.ofSeconds(1);

  /** How long to skip a node that is not ready. Asking a dead node takes seconds. */
  private static final Duration ABSENCE = Duration.ofSeconds(10);

  /** How long a stored row is retried for its level. After a day, a retry would append it again. */
  private static final Duration LEVEL_RETRIES = Duration.ofHours(12);

  private final OutboxTable table;
  private final Nodes nodes;

  /** A separate client for each node. */
  private final Map<String, Nodes> single = new HashMap<>();

  /** The node of each sent row, by row id, until the table records the outcome. */
  private final Map<String, String> underWay = new HashMap<>();

  private final Map<String, Long> resting = new HashMap<>();
  private final Set<String> reportedUnreachable = new HashSet<>();
  private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();

  /** Ids of rows that a node took and that are still in the table. */
  private final List<String> taken = new ArrayList<>();

  private final Map<String, String> refused = new HashMap<>();

  /** Whether no node was available for the waiting rows. */
  private boolean stuck;

  OutboxSender(OutboxTable table, Nodes nodes) {
    this.table = table;
    this.nodes = nodes;
  }

  /** How a row ended; without a failure, the node has taken it. */
  private record Answer(String id, long written, @Nullable Throwable failure) {}

  /**
   * Does what can be done now without waiting for an answer.
   *
   * @return whether there was any work
   */
  boolean step() throws SQLException {
    boolean some = settle();
    some |= claim();
    for (String node : table.nodes()) {
      some |= send(node);
    }
    return some;
  }

  /** Whether nothing is under way. */
  boolean isDone() {
    return underWay.isEmpty();
  }

  /** Records the answers in the table. */
  boolean settle() throws SQLException {
    for (Answer answer = answers.poll(); answer != null; answer = answers.poll()) {
      String id = answer.id();
      if (answer.failure() == null) {
        taken.add(id);
      } else if (answer.failure() instanceof NotReplicatedException stored
          && System.currentTimeMillis() - answer.written() > LEVEL_RETRIES.toMillis()) {
        LOG.log(System.Logger.Level.WARNING, "Append {0}: {1}", id, stored.getMessage());
        taken.add(id);
      } else if (answer.failure() instanceof RefusedException refusal
          && Calls.isOfOneLine(refusal)) {
        refused.put(id, refusal.detail());
      } else {
        String node = underWay.remove(id);
        if (!isResting(node)) {
          LOG.log(
              System.Logger.Level.WARNING,
              "{0} has not acknowledged an append, and gets it again: {1}",
              node,
              answer.failure().getMessage());
        }
        rest(node, REST);
      }
    }
    boolean some = !taken.isEmpty() || !refused.isEmpty();
    if (!taken.isEmpty()) {
      table.remove(taken);
      underWay.keySet().removeAll(taken);
      taken.clear();
    }
    for (Map.Entry<String, String> one : Map.copyOf(refused).entrySet()) {
      String id = one.getKey();
      LOG.log(System.Logger.Level.WARNING, "No node takes the append {0}: {1}", id, one.getValue());
      table.refuse(id, one.getValue());
      underWay.remove(id);
      refused.remove(id);
    }
    return some;
  }

  private void rest(String node, Duration time) {
    resting.put(node, System.nanoTime() + time.toNanos());
  }

  private boolean isResting(String node) {
    Long until = resting.get(node);
    return until != null && System.nanoTime() - until < 0;
  }

  /**
   * Records each row's node before sending. After a crash, only that node knows whether it took the
   * row.
   */
  private boolean claim() throws SQLException {
    List<String> free = table.free(PAGE);
    if (free.isEmpty()) {
      return false;
    }
    for (Lane lane : nodes.lanes()) {
      Route route = lane.route();
      if (isResting(name(route))) {
        continue;
      }
      boolean ready = route.probe().exceptionally(failure -> false).join();
      String node = name(route);
      if (!ready) {
        rest(node, ABSENCE);
      } else if (table.claimed(node) < MAX_OF_NODE) {
        table.claim(free, node);
        stuck = false;
        return true;
      }
    }
    if (!stuck) {
      stuck = true;
      LOG.log(System.Logger.Level.WARNING, "Appends wait: no node takes them now");
    }
    return false;
  }

  private static String name(Route route) {
    return route.node().isEmpty()
        ? route.address().toString()
        : route.address().resolve("#" + route.node()).toString();
  }

  private Nodes client(String node) {
    String id = Objects.requireNonNullElse(URI.create(node).getFragment(), "");
    return nodes.only(id, URI.create(node.split("#", 2)[0]));
  }

  /** Starts a search for a node that has not responded yet. Other nodes may know its address. */
  private void search(String node, Lane lane) {
    if (lane.isUp()) {
      // A lane that is down goes on probing by itself.
      var unused =
          lane.route()
              .probe()
              .exceptionally(
                  failure -> {
                    lane.failedToAnswer();
                    return false;
                  });
    } else {
      nodes.lanes().forEach(other -> other.route().refresh());
      if (reportedUnreachable.add(node)) {
        LOG.log(
            System.Logger.Level.WARNING,
            "Appends wait for {0}, which is unreachable from here",
            node);
      }
    }
  }

  private boolean send(String node) throws SQLException {
    if (isResting(node)) {
      return false;
    }
    Nodes client = single.computeIfAbsent(node, this::client);
    Lane lane = client.lanes().get(0);
    if (lane.route().target() == null) {
      search(node, lane);
      return false;
    }
    if (!node.contains("#") && !lane.route().node().isEmpty()) {
      // An older client's claim. All senders must agree on its node before one sends.
      table.reclaim(node, name(lane.route()));
      single.remove(node);
      client.close();
      return true;
    }
    List<OutboxTable.Row> rows = table.of(node, Set.copyOf(underWay.keySet()), PAGE);
    for (OutboxTable.Row row : rows) {
      underWay.put(row.id(), node);
      Codec<byte[]> codec = Codec.of(row.mediaType(), bytes -> bytes, bytes -> bytes);
      var unused =
          new EventLog(client)
              .appendAsync(row.payload(), codec, row.id())
              .whenComplete(
                  (appended, failure) ->
                      answers.add(
                          new Answer(
                              row.id(),
                              row.written(),
                              failure == null ? null : Calls.cause(failure))));
    }
    return !rows.isEmpty();
  }

  /** Closes the clients. Open requests end by themselves, and the next run resends their rows. */
  void close() {
    single.values().forEach(Nodes::close);
  }
}
