package io.parley.embedded.internal;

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
import io.parley.app.erasure.http.ErasureRoutes;
import io.parley.crdt.VersionVector;
import io.parley.node.group.Poll;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;

/**
 * Serves the calls that have no direct path, such as those of consumers, watches and checkpoints. A
 * call that has to wait does so on its own thread. Thread-safe.
 */
final class RouteServer implements LocalHttpClient.Server {
  private static final System.Logger LOG = System.getLogger(RouteServer.class.getName());

  /** How long a call waits for writes that it has seen elsewhere, as at a server. */
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  /** How soon a poll notices the end of a lease, and a watch that the node is cut off. */
  private static final Duration TICK = Duration.ofMillis(100);

  /** Well within the silence after which a client gives up a stream. */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

  /** The pause after a watch's page, in which further commits gather for the next. */
  private static final Duration GATHER = Duration.ofMillis(2);

  /** The events that may wait for a slow listener, before the watch stops reading. */
  private static final int MAX_LAG = 4;

  private final NodeServices node;
  private final CommitSignal commits;
  private final Routes<NodeServices> routes = new Routes<>(RouteServer::ofBilling);

  RouteServer(NodeServices node) {
    this.node = node;
    this.commits = node.commits();
    ErasureRoutes.addTo(routes, own -> own.billing().erasures());
  }

  /** All other routes that the client calls belong to billing. */
  private static Reply ofBilling(NodeServices node, Call call) {
    throw new RequestException(
        ProblemKind.NO_SUCH_PATH,
        "An embedded node does no billing, so it has no views, statements, corrections or links. For %s, connect to a node that runs the WAR with Parley.at(...)"
            .formatted(call.line()));
  }

  @Override
  public Reply serve(Call call) {
    Reply reply;
    try {
      node.requireOpen();
      reply = call.misdirected(node).orElseGet(() -> replicated(call));
    } catch (RuntimeException e) {
      reply = Reply.of(Problems.of(e), call);
    }
    return reply.from(node, node.shown());
  }

  private Reply replicated(Call call) {
    Optional<ReplicationLevel> level = call.level();
    if (call.line().startsWith("PATCH streams/")) {
      node.billing().requireNoBilling("the change of the policy");
    }
    Reply reply = caughtUp(call);
    if (level.isEmpty()) {
      return reply;
    }
    // Only a batch can write sets and maps, and so have rivals.
    return reply.heldBy(
        node.holders(
                level.get().count(), level.get().patience(), Routes.isBatch(call), reply.states())
            .join(),
        call,
        node.data());
  }

  private Reply caughtUp(Call call) {
    VersionVector seen = call.demanded();
    if (!commits.await(() -> node.state().version().covers(seen), CATCH_UP, CATCH_UP)) {
      throw Sessions.behind(seen, node, node.data());
    }
    Reply first = routes.serve(node, call);
    Poll poll = first.poll();
    if (poll == null) {
      return first;
    }
    var _ = commits.await(() -> poll.hasEntries() || poll.isReassigned(), TICK, poll.timeout());
    return commits.isClosed() ? first : PollRoutes.page(poll);
  }

  @Override
  public void open(OpenStream stream) {
    try {
      node.threads().streams.execute(() -> follow(stream));
    } catch (RejectedExecutionException closed) {
      end(stream);
    }
  }

  private void follow(OpenStream stream) {
    try {
      long nextKeepAlive = System.nanoTime();
      while (!commits.isClosed() && stream.body().hasSubscribers()) {
        long seen = commits.count();
        if (stream.body().estimateMaximumLag() <= MAX_LAG) {
          if (System.nanoTime() - nextKeepAlive >= 0) {
            nextKeepAlive = System.nanoTime() + KEEP_ALIVE.toNanos();
            stream.keepAlive();
          }
          if (stream.sendPage()) {
            continue;
          }
          LockSupport.parkNanos(GATHER.toNanos());
          commits.awaitAfter(seen, TICK);
        } else {
          LockSupport.parkNanos(GATHER.toNanos());
        }
      }
    } catch (RuntimeException e) {
      LOG.log(System.Logger.Level.DEBUG, "A watch has failed, and its client opens it again", e);
    } finally {
      end(stream);
    }
  }

  private static void end(OpenStream stream) {
    stream.source().close();
    stream.body().close();
  }
}
