package io.parley.app.statement.service;

import io.parley.app.statement.Chain;
import io.parley.app.statement.Manifest;
import io.parley.app.statement.Statement;
import io.parley.app.statement.service.Statements.Closed;
import io.parley.app.view.EventTime;
import io.parley.app.view.Period;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.ViewStatus;
import io.parley.app.view.service.Views;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Reports;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes one order to close a billing period through its steps, without blocking between them.
 *
 * <ol>
 *   <li>It writes a <b>barrier</b>, and waits until every node has it. This node then has all
 *       entries from before the order. The barrier also asks the sites to report again. If nodes or
 *       sites are missing, the order is refused, unless it is forced.
 *   <li>It waits for the view to catch up, and has {@link Closing} write the statement.
 *   <li>For a user's order, it waits some seconds for the statement to become final. If another
 *       node's statement has won meanwhile, it goes back to the second step.
 * </ol>
 *
 * <p>For one thread.
 */
final class Closer {
  private static final long REPORTS_TIMEOUT = TimeUnit.SECONDS.toMicros(10);
  private static final long SEAL_TIMEOUT = TimeUnit.SECONDS.toMicros(10);

  /**
   * The state of the log from which the statement is to be made. It is fixed while the view catches
   * up, because the view might never reach the moving end of a busy log.
   */
  private record Target(ReplicaState state, long generation, Optional<String> previous) {}

  final Closing.Order order;
  final CompletableFuture<Closed> result = new CompletableFuture<>();
  private final Statements.Parts parts;
  private @Nullable Stamp barrier;

  /** When the current wait ends: first that for the reports, later that for the seal. 0 before. */
  private long deadline;

  /** Null until the wait for the nodes has ended. */
  private @Nullable List<String> missing;

  private @Nullable Target target;

  /** The id of the statement that this order has written, while it waits for the seal. */
  private @Nullable String writtenId;

  /**
   * @param barrier one that was written after the order was due, if there is any
   */
  Closer(Statements.Parts parts, Closing.Order order, @Nullable Stamp barrier) {
    this.parts = parts;
    this.order = order;
    this.barrier = barrier;
  }

  /** Null unless it has written one, or was given one. */
  @Nullable Stamp barrier() {
    return barrier;
  }

  /** Returns whether it can go on at once. An exception ends the order. */
  boolean step(Ledger ledger, Chain chain, Reports reports) {
    long now = parts.now();
    if (writtenId != null) {
      Statement own =
          chain.all().stream().filter(one -> one.id().equals(writtenId)).findFirst().orElse(null);
      if (own != null) {
        // The order ends when the statement is final. It ends earlier if no user waits for it, if
        // the time is up, or if an unreachable node keeps the statement from becoming stable.
        if (own.isSealed()
            || order.by() == null
            || now >= deadline
            || !reports.unreachable().isEmpty()) {
          result.complete(new Closed(own, true, chain.issuedWith(own)));
        }
        return false;
      }
      // A rival has won. It may have left nothing to bill.
      writtenId = null;
      target = null;
    }
    requireClosable(ledger, chain, reports);
    if (missing == null) {
      // If the period is closed and nothing is new here, the order can end without a barrier. But a
      // reachable peer or site may have entries for a supplement, so it must be asked first.
      if (barrier == null
          && !reports.hasLivePeer()
          && ledger.sites().stream().noneMatch(SiteReports.Sent::connected)
          && !parts.sites().awaitsManifest(ledger.definition(), now)
          && isClosed(ledger, chain, now)) {
        return unchanged(chain);
      }
      try {
        missing = awaitReports(reports, ledger, now);
      } catch (ClosingRefusedException e) {
        // A repeated order gets the existing statement instead of a refusal.
        if (isClosed(ledger, chain, now)) {
          return unchanged(chain);
        }
        throw e;
      }
    }
    return missing != null && close(ledger, chain, missing);
  }

  private void requireClosable(Ledger ledger, Chain chain, Reports reports) {
    String obstacle = Catalog.obstacle(chain, ledger.definition());
    if (obstacle != null) {
      throw new MergeConflictException("view \"%s\": %s".formatted(order.view(), obstacle));
    }
    if (!ledger.definition().periodAt(order.period().start()).equals(order.period())) {
      throw new ReplicationException(
          "view \"%s\": it has changed; try again".formatted(order.view()));
    }
    if (reports.isUnsettled()) {
      throw new ReplicationException(
          "No period can be closed while a fork is reported or a file is partly imported. Resolve the fork or finish the import, and try again; see parley status");
    }
  }

  /** Whether the period has a statement and needs no other; false while the view is behind. */
  private boolean isClosed(Ledger ledger, Chain chain, long now) {
    return !chain.of(order.period()).isEmpty()
        && ledger
            .view
            .reach(parts.writer().state().version())
            .map(rows -> ledger.reviewer.status(rows, chain, order.period(), now, List.of()))
            .filter(status -> !status.pending().needsStatement())
            .isPresent();
  }

  /** Ends the order with the period's last statement. It returns false, for {@link #step}. */
  private boolean unchanged(Chain chain) {
    Statement last = chain.of(order.period()).getLast();
    result.complete(new Closed(last, false, chain.issuedWith(last)));
    return false;
  }

  /** The nodes and sites that are missing, once it may go on without them; null while it waits. */
  private @Nullable List<String> awaitReports(Reports reports, Ledger ledger, long now) {
    Period period = order.period();
    if (now < period.end() && !order.force()) {
      throw new ClosingRefusedException(
          "Period %s ends at %s. Close it after that, or force it and get the rest in a supplement"
              .formatted(period.name(), EventTime.format(period.end(), ledger.definition().zone())),
          List.of());
    }
    List<SiteReports.Sent> sent = ledger.sites();
    List<String> nodes = reports.unreachable();
    // With a node unreachable, the barrier cannot become stable. A forced order still writes it if
    // there are sites to ask.
    if (nodes.isEmpty() || (order.force() && sent.stream().anyMatch(SiteReports.Sent::connected))) {
      if (barrier == null) {
        boolean demandsManifests = parts.sites().hasManifests();
        barrier =
            StatementWriter.commit(parts.writer(), batch -> writeBarrier(batch, demandsManifests));
      }
      deadline = deadline == 0 ? now + REPORTS_TIMEOUT : deadline;
      boolean unstable = nodes.isEmpty() && !reports.isStable(barrier);
      long asked = barrier.timestamp();
      // No site can confirm the end of a period that is still running.
      long due = now >= period.end() ? period.end() : 0;
      // A connected site reports within seconds, so it is awaited until it has confirmed both the
      // period's end and the barrier's time.
      boolean reporting =
          sent.stream()
              .anyMatch(one -> one.connected() && (one.complete() < due || one.answered() < asked));
      if (now < deadline
          && (unstable || reporting || parts.sites().awaitsManifest(ledger.definition(), asked))) {
        return null;
      }
      nodes = unstable ? reports.lacking(barrier) : nodes;
    }
    List<String> sites = Missing.sites(sent, period, barrier == null ? 0 : barrier.timestamp());
    List<String> lacking = Stream.concat(nodes.stream(), sites.stream()).toList();
    if (lacking.isEmpty() || order.force()) {
      return lacking;
    }
    throw new ClosingRefusedException(
        "Period %s waits for %s to report. %s, or force it and get their entries in a supplement"
            .formatted(
                period.name(),
                Missing.text(lacking),
                sites.isEmpty() ? "Start or remove them" : "See why in /sites"),
        lacking);
  }

  /**
   * Writes the barrier, which is a record whose time headquarters then asks its sites to confirm.
   * Its value is a dummy. If sites write manifests, a {@link Manifest#request} also puts the
   * question into the log, where a verifier finds it.
   */
  private static Stamp writeBarrier(WriteBatch batch, boolean demandsManifests) {
    if (demandsManifests) {
      batch.append(Manifest.request());
    }
    return DefinitionService.record(batch, Views.CLOSING, SiteReports.BARRIER, "0");
  }

  /**
   * Writes the statement once the view has reached the target, and returns whether it has written
   * one. The target is chosen anew if versions may name other writes now, or if the chain has
   * another last statement, which the target must include.
   */
  private boolean close(Ledger ledger, Chain chain, List<String> without) {
    long generation = parts.log().local().generation();
    Optional<String> previous = chain.last().map(Statement::id);
    if (target == null
        || target.generation() != generation
        || !target.previous().equals(previous)) {
      target = new Target(parts.writer().state(), generation, previous);
    }
    ViewReader rows = ledger.view.reach(target.state().version()).orElse(null);
    if (rows == null) {
      ViewStatus status = ledger.view.status(stream -> false);
      if (status.problem() != null) {
        throw new ReplicationException(
            "view \"%s\": it cannot follow the log. Its status says why".formatted(order.view()));
      }
      return false;
    }
    BooleanSupplier sameWrites = () -> parts.log().local().generation() == generation;
    writtenId =
        Closing.run(ledger, chain, order, target.state(), rows, without, sameWrites).orElse(null);
    deadline = parts.now() + SEAL_TIMEOUT;
    return writtenId != null || unchanged(chain);
  }
}
