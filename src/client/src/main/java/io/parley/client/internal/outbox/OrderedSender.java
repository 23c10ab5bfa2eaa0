package io.parley.client.internal.outbox;

import io.parley.client.NotReplicatedException;
import io.parley.client.Outbox;
import io.parley.client.RefusedException;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.SingleCall;
import io.parley.client.internal.group.Retries;
import io.parley.client.internal.http.Attempt;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Levels;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.operation.Append;
import io.parley.client.internal.outbox.OrderedClaim.Stage;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Sends an outbox's batches and corrections in the order of their rows, so that each takes effect
 * once.
 *
 * <p>It <b>claims</b> the oldest rows for one origin and one idempotency key, sends them in one
 * request, and deletes them. The claim is in the table before the request leaves, so after a crash
 * any sender can repeat that very request. Only one claim is open at a time, even with several
 * senders, which keeps the order. Consecutive batches share a request, and go singly after that was
 * refused.
 *
 * <p>A claim is <b>released</b>, so that its rows can go to any node, if the node has certainly not
 * taken them or if a repeat does no harm. Only the maker of a claim knows that its attempt was the
 * first. Any other sender therefore changes the claim before it sends, which makes the maker's
 * release miss.
 *
 * <p>These are the hard cases:
 *
 * <ul>
 *   <li>A node dies before it responds to a change of a counter. Another node would count that
 *       again, so the claim waits. Its other writes go to another node, and later rows follow them.
 *       When the node returns, it gets only the counters, under the old key: it either takes them,
 *       or says that the key was used. A reset or a condition cannot be divided so, and holds up
 *       all later rows.
 *   <li>That node has forgotten the key when it returns. Nobody can tell the outcome, so the rows
 *       are marked as refused.
 *   <li>A correction's event has not reached the node, or does not exist. It is postponed together
 *       with the later corrections of that event.
 * </ul>
 *
 * <p>For one thread.
 */
public final class OrderedSender {
  private static final System.Logger LOG = System.getLogger(Outbox.class.getName());
  private static final int MAX_ROWS = 100;
  private static final int MAX_BYTES = 128 << 10;
  private static final int NOT_FOUND = 404;

  /** A repeat of the request would get these statuses again. */
  private static final Set<Integer> FINAL = Set.of(400, 409, 412, 413, 415, 422);

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** How long another sender has for its first attempt. */
  private static final Duration TAKE_OVER = Duration.ofSeconds(5);

  /**
   * How long a request may be repeated under its key. A node remembers a key for a day, and an hour
   * is left as a margin.
   */
  private static final Duration KEY_LIFETIME = Duration.ofHours(23);

  /** A correction that still cannot be applied at this age is marked as refused. */
  private static final Duration MAX_POSTPONEMENT = Duration.ofDays(7);

  private final OutboxTable table;
  private final OutboxRoutes routes;
  private final OutboxProblems problems;

  /**
   * How many more rows are sent singly, to find the one that has made a node refuse a shared
   * request.
   */
  private int rowsToSendSingly;

  /** How many rounds in a row have found postponed corrections, which lengthens the pause. */
  private int resumptions;

  /** When postponed corrections are next tried, by {@link System#nanoTime}. */
  private long resumeAt = System.nanoTime();

  /** Until when {@link #step} does nothing after a failure, by {@link System#nanoTime}. */
  private long retryAt = System.nanoTime();

  public OrderedSender(OutboxTable table, Nodes nodes, OutboxProblems problems) {
    this.table = table;
    this.routes = new OutboxRoutes(nodes);
    this.problems = problems;
  }

  /** Repeats the open requests, or sends the next one. Returns whether more can be done at once. */
  public boolean step() throws SQLException, InterruptedException {
    if (System.nanoTime() - retryAt < 0) {
      return false;
    }
    Map<String, Long> oldest = table.oldestByClaim();
    List<OrderedClaim> open = claims(oldest);
    boolean progress = false;
    for (OrderedClaim claim : open) {
      progress |= repeat(claim);
    }
    if (progress || open.stream().anyMatch(OrderedClaim::holdsUpLaterRows)) {
      return progress;
    }
    return resume(oldest.keySet()) || sendNext(oldest, !open.isEmpty());
  }

  private static List<OrderedClaim> claims(Map<String, Long> oldest) {
    return oldest.keySet().stream().flatMap(text -> OrderedClaim.parse(text).stream()).toList();
  }

  /**
   * Tries the postponed corrections again. They are the oldest rows, so the pause grows with their
   * number.
   */
  private boolean resume(Set<String> claims) throws SQLException {
    List<String> postponed =
        claims.stream().filter(text -> text.startsWith(OrderedClaim.POSTPONED)).toList();
    if (System.nanoTime() - resumeAt < 0) {
      return false;
    }
    resumptions = postponed.isEmpty() ? 0 : resumptions + 1;
    resumeAt =
        System.nanoTime()
            + Retries.backoffNanos(PAUSE, Math.max(1, resumptions), Duration.ofSeconds(30))
            + Calls.PAUSE.toNanos() * postponed.size();
    for (String text : postponed) {
      table.reclaim(text, OrderedClaim.NONE);
    }
    return !postponed.isEmpty();
  }

  /**
   * Claims and sends the oldest unclaimed rows. Returns whether more can be done at once.
   *
   * @param oldest the result of {@link OutboxTable#oldestByClaim}
   * @param bypassing whether a bypassed claim still has changes of counters to deliver
   */
  private boolean sendNext(Map<String, Long> oldest, boolean bypassing)
      throws SQLException, InterruptedException {
    if (!oldest.containsKey(OrderedClaim.NONE)) {
      return false;
    }
    Route route = routes.any().orElse(null);
    if (route == null) {
      problems.report("Rows wait, because no node takes them: " + routes.lastFailure());
      return false;
    }
    List<OutboxRow> rows = nextRows(OutboxSender.oldestAppend(oldest), bypassing);
    if (rows.isEmpty()) {
      return false;
    }
    List<String> ids = rows.stream().map(OutboxRow::id).toList();
    String postponed = OrderedClaim.POSTPONED + OrderedWrite.of(rows.get(0)).event();
    // An earlier correction of the same event is postponed, and this one must not overtake it.
    if (oldest.containsKey(postponed)) {
      table.move(ids, OrderedClaim.NONE, postponed);
      return true;
    }
    OrderedClaim claim =
        new OrderedClaim(
            Stage.FIRST, System.currentTimeMillis(), Append.newId(), OutboxRoutes.origin(route));
    // Claim first, and look for rivals afterwards. Of two senders that claim at once, at least one
    // then sees the other, and gives its rows back.
    if (table.moveTogether(ids, OrderedClaim.NONE, claim.text()) < ids.size()
        || hasRival(claim, rows.get(0), postponed)) {
      table.reclaim(claim.text(), OrderedClaim.NONE);
      return false;
    }
    return send(claim, rows, route);
  }

  /**
   * Returns the oldest rows that can share a request. It stops at a reset while a claim is
   * bypassed, because that claim's changes of counters must take effect before the reset.
   *
   * @param before when the oldest waiting plain append was written, which no row may overtake
   */
  private List<OutboxRow> nextRows(long before, boolean bypassing) throws SQLException {
    List<OutboxRow> rows = new ArrayList<>();
    int bytes = 0;
    for (OutboxRow row :
        table.oldest(OrderedClaim.NONE, rowsToSendSingly > 0 ? 1 : MAX_ROWS, MAX_BYTES)) {
      OrderedWrite write = OrderedWrite.of(row);
      bytes += row.payload().length;
      if (row.written() >= before
          || (bypassing && write.hasReset())
          || (!rows.isEmpty()
              && (bytes > MAX_BYTES || !write.canShareRequestWith(OrderedWrite.of(rows.get(0)))))) {
        break;
      }
      rows.add(row);
    }
    return rows;
  }

  /** Whether another sender has claimed, released or postponed rows that may have to go first. */
  private boolean hasRival(OrderedClaim claim, OutboxRow first, String postponed)
      throws SQLException {
    Map<String, Long> oldest = table.oldestByClaim();
    return oldest.containsKey(postponed)
        || oldest.getOrDefault(OrderedClaim.NONE, Long.MAX_VALUE) < first.written()
        || claims(oldest).stream()
            .anyMatch(other -> other.holdsUpLaterRows() && !other.equals(claim));
  }

  /**
   * Tries to settle an open claim, and returns whether that has made progress. It sends the request
   * again if its node is ready and still knows the key. Otherwise it releases, bypasses or refuses
   * the rows, as the class comment describes.
   */
  private boolean repeat(OrderedClaim claim) throws SQLException, InterruptedException {
    if (claim.stage() == Stage.FIRST) {
      // The claim's maker may still be sending. After its time, the claim is changed before a
      // repeat.
      return claim.isOlderThan(TAKE_OVER) && move(claim, claim.at(Stage.IN_DOUBT).text());
    }
    List<OutboxRow> rows = table.oldest(claim.text(), 0, Integer.MAX_VALUE);
    if (rows.isEmpty()) {
      return true;
    }
    Route route = routes.to(claim.origin()).orElse(null);
    // The node no longer knows the key if that is too old, or if the node has a new incarnation.
    boolean forgotten =
        claim.isOlderThan(KEY_LIFETIME)
            || (route != null && !OutboxRoutes.origin(route).equals(claim.origin()));
    if (route != null && !forgotten) {
      return send(claim, rows, route);
    }
    OrderedWrite write = OrderedWrite.join(rows);
    if (write.isRepeatable()) {
      return move(claim, OrderedClaim.NONE);
    }
    String node = Route.nodeOf(claim.origin());
    if (!forgotten) {
      problems.report(
          "A batch waits for " + node + ", which alone knows whether it has taken effect");
    }
    // Bypass the node: send the repeatable lines to another one, so that later rows can follow.
    if (claim.holdsUpLaterRows() && write.isDivisible()) {
      OrderedWrite part = write.repeatablePart();
      Route other = routes.any().orElse(null);
      if (other == null) {
        return false;
      }
      Attempt result =
          part.body().isEmpty()
              ? null
              : routes.send(other, OutboxRoutes.origin(other), part, Append.newId());
      if (result == null || result.isSuccess()) {
        return move(claim, claim.at(Stage.BYPASSED).text());
      }
      // Try again later, unless the key is forgotten and the other node has refused for good.
      if (!forgotten || !result.isFinal()) {
        return pause();
      }
    }
    return forgotten
        && refuse(
            claim,
            rows,
            "Node %s may have taken this batch, but can no longer tell.%s"
                .formatted(
                    node,
                    claim.holdsUpLaterRows()
                        ? ""
                        : " Its other writes are stored, so check only its counters."));
  }

  /**
   * Makes one attempt at a claim's request, and records the outcome in the table. Returns whether
   * more can be done at once.
   */
  private boolean send(OrderedClaim claim, List<OutboxRow> rows, Route route)
      throws SQLException, InterruptedException {
    OrderedWrite write = OrderedWrite.join(rows);
    Attempt result =
        routes.send(
            route,
            claim.origin(),
            claim.stage() == Stage.BYPASSED ? write.countingPart() : write,
            claim.key());
    RefusedException refusal = result.isFinal() ? result.refusal() : null;
    // A conflict that names the key means that the node took the whole request before the bypass.
    if (result.isSuccess()
        || (refusal != null
            && refusal.status() == Calls.CONFLICT
            && refusal.detail().contains(claim.key()))) {
      Optional<NotReplicatedException> belowLevel =
          Levels.missed(Objects.requireNonNull(result.answer()));
      belowLevel.ifPresent(
          stored -> problems.report("Rows wait for replication: " + stored.getMessage()));
      // The rows are stored but short of their level. A repeat under the same key waits again.
      if (belowLevel.isPresent() && !claim.isOlderThan(OutboxSender.LEVEL_RETRIES)) {
        return doubt(claim);
      }
      table.removeTogether(rows.stream().map(OutboxRow::id).toList());
      rowsToSendSingly = Math.max(0, rowsToSendSingly - 1);
      return true;
    }
    boolean isFinal = refusal != null && FINAL.contains(refusal.status());
    // The rows may be released if the refusal is about their content: a node that had taken them
    // would have repeated its first response. Other failures, such as of the login or the rights,
    // come before the node looks at the key. They say nothing about an earlier attempt, so this
    // must be the first one, or a repeat must do no harm.
    boolean untaken =
        isFinal
            || (!SingleCall.mayBeTaken(result)
                && (claim.stage() == Stage.FIRST || write.isRepeatable()));
    if (refusal != null && untaken) {
      return refused(claim, rows, refusal);
    }
    problems.report(
        "Rows are sent again, because %s has failed: %s"
            .formatted(route.description(), Calls.cause(Objects.requireNonNull(result.reason()))));
    return untaken ? move(claim, OrderedClaim.NONE) : doubt(claim);
  }

  /** Handles a request that the node has refused and certainly not taken. */
  private boolean refused(OrderedClaim claim, List<OutboxRow> rows, RefusedException refusal)
      throws SQLException {
    if (rows.size() > 1) {
      rowsToSendSingly = rows.size();
      return move(claim, OrderedClaim.NONE);
    }
    OrderedWrite write = OrderedWrite.of(rows.get(0));
    boolean postpone =
        write.isCorrection() && List.of(NOT_FOUND, Calls.FORBIDDEN).contains(refusal.status());
    Instant written = Instant.EPOCH.plus(rows.get(0).written(), ChronoUnit.MICROS);
    if (FINAL.contains(refusal.status())
        || (postpone && written.plus(MAX_POSTPONEMENT).isBefore(Instant.now()))) {
      return refuse(claim, rows, refusal.detail());
    }
    if (postpone) {
      problems.report(
          "The correction in the row %s waits: %s".formatted(rows.get(0).id(), refusal.detail()));
      return move(claim, OrderedClaim.POSTPONED + write.event());
    }
    problems.report(
        "All rows wait behind the row %s: %s".formatted(rows.get(0).id(), refusal.detail()));
    table.reclaim(claim.text(), OrderedClaim.NONE);
    return pause();
  }

  private boolean refuse(OrderedClaim claim, List<OutboxRow> rows, String reason)
      throws SQLException {
    LOG.log(
        System.Logger.Level.ERROR,
        "parley_outbox: the rows {0} are refused, and stay in the table: {1}",
        rows.stream().map(OutboxRow::id).toList(),
        reason);
    table.refuseAll(claim.text(), OrderedClaim.NONE, reason);
    return true;
  }

  /**
   * Keeps a claim whose request the node may have taken. The first repeat follows at once, and
   * later ones after a pause.
   */
  private boolean doubt(OrderedClaim claim) throws SQLException {
    return claim.stage() == Stage.FIRST ? move(claim, claim.at(Stage.IN_DOUBT).text()) : pause();
  }

  /** Replaces a claim, and returns true, because more can be done at once. */
  private boolean move(OrderedClaim claim, String next) throws SQLException {
    table.reclaim(claim.text(), next);
    return true;
  }

  /** Delays the next step, and returns false, because nothing more can be done now. */
  private boolean pause() {
    retryAt = System.nanoTime() + PAUSE.toNanos();
    return false;
  }
}
