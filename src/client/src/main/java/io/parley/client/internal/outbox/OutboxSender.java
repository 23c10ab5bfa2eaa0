package io.parley.client.internal.outbox;

import static io.parley.client.internal.outbox.OutboxRow.IDENTIFIED;
import static io.parley.client.internal.outbox.OutboxRow.UNCLAIMED;

import io.parley.client.NotReplicatedException;
import io.parley.client.Outbox;
import io.parley.client.RefusedException;
import io.parley.client.internal.HostServer;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.write.Endpoint;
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
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends the rows of an {@link Outbox} during one {@link Outbox#run}. It sends plain appends itself,
 * many at a time, and leaves the rows that must keep their order to an {@link OrderedSender}. Not
 * thread-safe.
 *
 * <p>A row is first <b>claimed</b>: its column {@code node} gets the node that is to take it. Then
 * it is sent, and deleted once that node has confirmed it. After a crash, any sender repeats the
 * row at the claimed node, which recognizes the repeat.
 *
 * <p>A claim has the form {@code address#id}, because an address may lead to other nodes later, or
 * from another machine. A stored claim that has only an address gets the id of the node there.
 *
 * <p>A row with an identity could go to any node. It is claimed all the same, so that several
 * senders do not each store a copy, but it is <b>released</b> when its node fails.
 */
public final class OutboxSender {
  private static final System.Logger LOG = System.getLogger(Outbox.class.getName());

  /** Rows per query. */
  private static final int PAGE = 200;

  /** No more rows are claimed for a node once this many wait for it. */
  private static final int MAX_OF_NODE = 5 * PAGE;

  /** Postponed rows per round of retries. */
  private static final int MAX_RESUMED = 50 * PAGE;

  /** How long to skip a node after it failed to take a row. */
  private static final Duration REST = Duration.ofSeconds(1);

  /** How long to skip a node that is not ready. Asking a dead node takes seconds. */
  private static final Duration ABSENCE = Duration.ofSeconds(10);

  /**
   * How long a stored row is retried for its level. It is well below the day after which a node
   * forgets the row's key, and would append it again.
   */
  static final Duration LEVEL_RETRIES = Duration.ofHours(12);

  /**
   * The claim of rows that rights or a limit keep out of their stream. It lets the rows of other
   * streams pass.
   */
  private static final String POSTPONED = IDENTIFIED + "later";

  private final OutboxTable table;
  private final Nodes nodes;
  private final OrderedSender ordered;

  private final Map<String, Nodes> clientsByClaim = new HashMap<>();

  /** The node of each sent row, by row id, until the table records the outcome. */
  private final Map<String, String> underWay = new HashMap<>();

  /**
   * Until when each node is skipped, by {@link System#nanoTime}. The claim {@link #POSTPONED} rests
   * here too, which pauses the work on its rows.
   */
  private final Map<String, Long> resting = new HashMap<>();

  private final Set<String> reportedUnreachable = new HashSet<>();
  private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();

  /** Ids of rows that a node took and that are still in the table. */
  private final List<String> taken = new ArrayList<>();

  private final Map<String, String> refused = new HashMap<>();

  /** The nodes of rows that are to be postponed, by row id. */
  private final Map<String, String> postponed = new HashMap<>();

  /** The ids of the postponed rows that the current round has yet to retry. */
  private final List<String> resuming = new ArrayList<>();

  private boolean hasWarnedOfNoNode;

  public OutboxSender(OutboxTable table, Nodes nodes, OutboxProblems problems) {
    this.ordered = new OrderedSender(table, nodes, problems);
    this.table = table;
    this.nodes = nodes;
  }

  /** How a row ended; without a failure, the node has taken it. */
  private record Answer(
      String id, long written, String node, Nodes client, @Nullable Throwable failure) {}

  /**
   * Does what can be done now. It waits only for the response to ordered rows.
   *
   * @return whether there was any work
   */
  public boolean step() throws SQLException, InterruptedException {
    boolean some = settle();
    some |= claim();
    boolean hasOrdered = false;
    for (String node : table.nodes()) {
      if (node.startsWith(OrderedClaim.PREFIX)) {
        hasOrdered = true;
      } else if (node.equals(POSTPONED)) {
        resume();
      } else if (!node.equals(UNCLAIMED)) {
        some |= send(node);
      }
    }
    return (hasOrdered && ordered.step()) || some;
  }

  /**
   * Returns when the oldest waiting append was written, in microseconds. Ordered rows that are
   * younger must wait for it.
   *
   * @param oldest the result of {@link OutboxTable#oldestByClaim}
   */
  static long oldestAppend(Map<String, Long> oldest) {
    return oldest.entrySet().stream()
        .filter(
            claim ->
                claim.getKey().isEmpty()
                    || (claim.getKey().startsWith(IDENTIFIED) && !claim.getKey().equals(POSTPONED)))
        .mapToLong(claim -> TimeUnit.MILLISECONDS.toMicros(claim.getValue()))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /**
   * Releases the postponed rows for another attempt. It takes one page at a time, because they are
   * older than the other rows and would hold those up.
   */
  private void resume() throws SQLException {
    if (isResting(POSTPONED) || table.ids(UNCLAIMED, Long.MAX_VALUE, PAGE).size() == PAGE) {
      return;
    }
    if (resuming.isEmpty()) {
      resuming.addAll(table.ids(POSTPONED, Long.MAX_VALUE, MAX_RESUMED));
    }
    List<String> page = resuming.subList(0, Math.min(PAGE, resuming.size()));
    table.move(page, POSTPONED, UNCLAIMED);
    page.clear();
    if (resuming.isEmpty()) {
      rest(POSTPONED, ABSENCE);
    }
  }

  /** Whether nothing is under way. */
  public boolean isDone() {
    return underWay.isEmpty();
  }

  /** Records the answers in the table. */
  public boolean settle() throws SQLException {
    for (Answer answer = answers.poll(); answer != null; answer = answers.poll()) {
      String id = answer.id();
      if (answer.failure() == null) {
        taken.add(id);
      } else if (answer.failure() instanceof NotReplicatedException stored
          && System.currentTimeMillis() - answer.written() > LEVEL_RETRIES.toMillis()) {
        LOG.log(System.Logger.Level.WARNING, "Append {0}: {1}", id, stored.getMessage());
        taken.add(id);
      } else if (answer.failure() instanceof RefusedException refusal
          && (Calls.mayBeDueToOneLine(refusal) || refusal.status() == Calls.CONFLICT)) {
        refused.put(id, refusal.detail());
      } else if (answer.client() == clientsByClaim.get(answer.node())) {
        // A replaced client's rows were released, and may be on their way to another node.
        retry(id, answer.node(), answer.failure());
      }
    }
    for (String id : List.copyOf(postponed.keySet())) {
      table.move(List.of(id), Objects.requireNonNull(postponed.get(id)), POSTPONED);
      postponed.remove(id);
    }
    boolean some = !taken.isEmpty() || !refused.isEmpty();
    if (!taken.isEmpty()) {
      table.remove(taken);
      underWay.keySet().removeAll(taken);
      taken.clear();
    }
    for (Map.Entry<String, String> one : Map.copyOf(refused).entrySet()) {
      String id = one.getKey();
      LOG.log(
          System.Logger.Level.WARNING,
          "No node takes the append {0}, so it stays in parley_outbox as refused: {1}",
          id,
          one.getValue());
      table.refuse(id, one.getValue());
      underWay.remove(id);
      refused.remove(id);
    }
    return some;
  }

  private void retry(String id, String node, Throwable failure) {
    boolean postpone =
        node.startsWith(IDENTIFIED)
            && failure instanceof RefusedException refusal
            && List.of(Calls.FORBIDDEN, Calls.LIMIT_REACHED).contains(refusal.status());
    if (postpone ? postponed.isEmpty() : !isResting(node)) {
      LOG.log(
          System.Logger.Level.WARNING,
          "{0} has not acknowledged an append, and gets it again: {1}",
          address(node),
          failure.getMessage());
    }
    underWay.remove(id);
    if (postpone) {
      postponed.put(id, node);
    } else {
      rest(node, REST);
    }
  }

  private void rest(String node, Duration time) {
    resting.put(address(node), System.nanoTime() + time.toNanos());
  }

  private boolean isResting(String node) {
    Long until = resting.get(address(node));
    return until != null && System.nanoTime() - until < 0;
  }

  /**
   * Records each row's node before sending. After a crash, only that node knows whether it took the
   * row.
   */
  private boolean claim() throws SQLException {
    List<String> free = table.free(PAGE);
    List<String> identified = table.ids(UNCLAIMED, Long.MAX_VALUE, PAGE);
    if (free.isEmpty() && identified.isEmpty()) {
      return false;
    }
    for (Endpoint endpoint : nodes.endpoints()) {
      Route route = endpoint.route();
      if (isResting(name(route))) {
        continue;
      }
      boolean ready = isReady(route);
      String node = IDENTIFIED + name(route);
      if (!ready) {
        rest(node, ABSENCE);
      } else if (table.claimed(node) < MAX_OF_NODE) {
        table.claim(free, node);
        table.move(identified, UNCLAIMED, node);
        hasWarnedOfNoNode = false;
        return true;
      }
    }
    if (!hasWarnedOfNoNode && HostServer.expectsNode()) {
      hasWarnedOfNoNode = true;
      LOG.log(
          System.Logger.Level.WARNING,
          "Appends wait: no node takes them now. They stay in parley_outbox. Check that a node is ready and accepts this login");
    }
    return false;
  }

  private static boolean isReady(Route route) {
    try {
      return Outcome.await(route.probe().exceptionally(failure -> false));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static String name(Route route) {
    return route.node().isEmpty()
        ? route.address().toString()
        : route.address().resolve("#" + route.node()).toString();
  }

  private static String address(String claim) {
    return claim.startsWith(IDENTIFIED) ? claim.substring(IDENTIFIED.length()) : claim;
  }

  private Nodes client(String claim) {
    String node = address(claim);
    String id = Objects.requireNonNullElse(URI.create(node).getFragment(), "");
    return nodes.only(id, URI.create(node.split("#", 2)[0]));
  }

  /** Starts a search for a node that has not responded yet. Other nodes may know its address. */
  private void search(String node, Endpoint endpoint) {
    if (endpoint.isUp()) {
      // An endpoint that is down goes on probing by itself.
      var _ =
          endpoint
              .route()
              .probe()
              .exceptionally(
                  failure -> {
                    endpoint.failedToAnswer();
                    return false;
                  });
    } else {
      nodes.endpoints().forEach(other -> other.route().refresh());
      if (reportedUnreachable.add(node)) {
        LOG.log(
            System.Logger.Level.WARNING,
            "Appends wait for {0}, which is unreachable from here. They stay in parley_outbox meanwhile. Check that the node is running",
            node);
      }
    }
  }

  /** Lets other nodes take the identified rows of a node that has failed. */
  private void release(String node, Nodes client) throws SQLException {
    table.move(table.ids(node, Long.MAX_VALUE, 0), node, UNCLAIMED);
    underWay.values().removeIf(node::equals);
    clientsByClaim.remove(node);
    client.close();
    rest(node, ABSENCE);
  }

  /**
   * Sends the rows with this claim, or releases them if their node has failed. Returns whether
   * there was any work.
   */
  private boolean send(String node) throws SQLException {
    Nodes client = clientsByClaim.computeIfAbsent(node, this::client);
    Endpoint endpoint = client.endpoints().get(0);
    boolean identified = node.startsWith(IDENTIFIED);
    if (endpoint.route().target() == null) {
      search(node, endpoint);
      if (identified && !endpoint.isUp()) {
        // Only old rows, because the sender that claimed them may still reach the node.
        table.move(
            table.ids(node, System.currentTimeMillis() - ABSENCE.toMillis(), PAGE),
            node,
            UNCLAIMED);
        rest(node, REST);
      }
      return false;
    }
    if (identified && !endpoint.isUp() && !isReady(endpoint.route())) {
      release(node, client);
      return true;
    }
    if (isResting(node)) {
      return false;
    }
    if (!identified && !node.contains("#") && !endpoint.route().node().isEmpty()) {
      // The claim has only an address. All senders must agree on its node before one sends.
      table.reclaim(node, name(endpoint.route()));
      clientsByClaim.remove(node);
      client.close();
      return true;
    }
    List<OutboxRow> rows = table.of(node, Set.copyOf(underWay.keySet()), PAGE);
    for (OutboxRow row : rows) {
      underWay.put(row.id(), node);
      var _ =
          client
              .write(row.write(node))
              .whenComplete(
                  (appended, failure) ->
                      answers.add(
                          new Answer(
                              row.id(),
                              row.written(),
                              node,
                              client,
                              failure == null ? null : Calls.cause(failure))));
    }
    return !rows.isEmpty();
  }

  /** Closes the clients. Open requests end by themselves, and the next run resends their rows. */
  public void close() {
    clientsByClaim.values().forEach(Nodes::close);
  }
}
