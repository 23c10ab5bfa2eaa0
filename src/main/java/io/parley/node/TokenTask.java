package io.parley.node;

import io.parley.access.Users;
import io.parley.concurrent.SerialTask;
import io.parley.head.NodeKeys;
import io.parley.node.error.ParleyException;
import io.parley.node.token.TokenId;
import io.parley.node.token.Tokens;
import io.parley.replica.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** Connects {@link Tokens} to a node's logins, users, timer and metrics. Thread-safe. */
@NullMarked
final class TokenTask {
  private static final System.Logger LOG = System.getLogger(TokenTask.class.getName());
  private static final long SWEEP_EVERY_BEATS = 5;

  final Tokens tokens;
  private final SerialTask sweeping;
  private final AtomicLong beats = new AtomicLong();

  TokenTask(RunningNode node, NodeKeys keys, Users clusterUsers, Executor executor) {
    this.tokens =
        new Tokens(
            new Tokens.Parts(
                node.views.definitions(),
                node.data.cells(),
                node.writer,
                keys,
                node.heads::state,
                node.access.users(),
                clusterUsers,
                node.access.hasUsersFile(),
                node.clock::instant));
    // Readiness reports an unavailable store.
    this.sweeping =
        new SerialTask(
            executor,
            () -> tokens.sweep(Instant.EPOCH.plus(node.clock.surelyPassed(), ChronoUnit.MICROS)),
            e -> LOG.log(System.Logger.Level.DEBUG, "The tokens will be swept again", e));
    node.access.authenticator().checkIssuedWith(tokens::check);
    node.access.reviewWith(this::review);
  }

  /** A node's own users must stay manageable while it accepts no writes. */
  private void review(String user) {
    try {
      tokens.review(user);
    } catch (ParleyException | StoreException e) {
      LOG.log(System.Logger.Level.WARNING, "The tokens of {0} cannot be revoked now: {1}", user, e);
    }
  }

  void register(Metrics metrics) {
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

  void tick() {
    if (beats.getAndIncrement() % SWEEP_EVERY_BEATS == 0) {
      sweeping.ask();
    }
  }

  void stop(Duration deadline) {
    sweeping.stop(deadline);
  }
}
