package io.parley.api.session;

import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.Problems;
import io.parley.api.problem.RequestException;
import io.parley.api.route.ParleyHeader;
import io.parley.api.route.RequestContext;
import io.parley.api.server.Scheduler;
import io.parley.api.text.Quoted;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.node.CommitEvents;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.error.ReplicationException;
import io.parley.node.monitor.ReplicaLag;
import io.parley.node.state.CellService;
import io.parley.node.writer.Bulkhead;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/**
 * Sessions across nodes. Each response carries its node's versions. If a request sends them back,
 * only a node that has those versions answers it. So callers read their own writes on every node
 * and never go back in time (Terry et al., "Session Guarantees for Weakly Consistent Replicated
 * Data", 1994). Thread-safe.
 */
@ApplicationScoped
public class Sessions {
  /** {@code n1~0000000000000001=12 n2~0000000000000007=3}: the versions of origins. */
  static final String HEADER = ParleyHeader.CURSOR.label();

  /**
   * Servers and proxies limit header sizes. If not all origins fit, the most recently written are
   * kept.
   */
  private static final int MAX_CHARS = 2000;

  private static final Pattern VERSION = Pattern.compile("[1-9][0-9]{0,17}");
  private static final Pattern SEPARATOR = Pattern.compile("[ ,]+");

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

  private static final long POLL_NANOS = 1_000_000;

  @Inject private NodeStatus node;
  @Inject private Service<CellService> cells;
  @Inject private Service<DataServices> data;
  @Inject private Service<CommitEvents> commits;
  @Inject private Scheduler scheduler;

  /**
   * Limits the calls that wait for this node to catch up, because each holds a server thread, or a
   * feed cursor of any size.
   */
  private final Bulkhead waiting =
      new Bulkhead("calls that wait", 4 * Runtime.getRuntime().availableProcessors());

  /**
   * This node's current versions as a cursor.
   *
   * @param cellsRead whether the response shows named cells that were read from the store
   */
  public String now(boolean cellsRead) {
    return cursor(cellsRead ? cells.get().visibleState() : node.state());
  }

  /** A state's versions as a cursor. */
  public static String cursor(ReplicaState state) {
    StringBuilder cursor = new StringBuilder();
    for (OriginState origin : state.latestWritten()) {
      String item = origin.origin() + "=" + origin.version();
      if (cursor.length() + item.length() >= MAX_CHARS) {
        break;
      }
      cursor.append(cursor.isEmpty() ? "" : " ").append(item);
    }
    return cursor.toString();
  }

  /** Why this node cannot answer a request; empty if it can, possibly after a short wait. */
  public Optional<Problem> problem(HttpServletRequest request, RequestContext context) {
    try {
      for (String name : Collections.list(request.getHeaderNames())) {
        ParleyHeader.require(name, context.route().headers());
      }
      // This only validates the header, so that a wrong one is refused before the write.
      ReplicationLevel.of(request);
      List<String> targets = Collections.list(request.getHeaders(Target.HEADER));
      Optional<Problem> elsewhere =
          targets.isEmpty() ? Optional.empty() : Target.problem(String.join(", ", targets), node);
      if (elsewhere.isPresent()) {
        return elsewhere;
      }
      List<String> cursors = Collections.list(request.getHeaders(HEADER));
      return cursors.isEmpty() || !node.started()
          ? Optional.empty()
          : awaitVersions(versions(cursors), context.caller().name());
    } catch (RequestException | ReplicationException e) {
      return Optional.of(Problems.of(e));
    }
  }

  Optional<ReplicaLag> lag() {
    return node.lag();
  }

  /** As {@link NodeStatus#hybridTime}. */
  long time() {
    return node.hybridTime();
  }

  /** The origin under which this node writes. */
  String origin() {
    return node.state().current().toString();
  }

  /** Merges the cursors into one version vector. */
  public static VersionVector versions(List<String> cursors) {
    VersionVector all = VersionVector.empty();
    String items = String.join(" ", cursors).strip();
    // A node without writes sends an empty cursor.
    for (String item : items.isEmpty() ? new String[0] : SEPARATOR.split(items, -1)) {
      int equals = item.indexOf('=');
      if (equals < 0 || !VERSION.matcher(item.substring(equals + 1)).matches()) {
        throw malformed(item);
      }
      try {
        Origin origin = Origin.parse(item.substring(0, equals));
        long version = Long.parseLong(item.substring(equals + 1));
        all = all.merge(VersionVector.empty().with(origin, version));
      } catch (IllegalArgumentException e) {
        throw malformed(item);
      }
    }
    return all;
  }

  private static RequestException malformed(String item) {
    return RequestException.invalid(
        "%s: got %s, want the value that an earlier response had in this header"
            .formatted(HEADER, Quoted.of(item)));
  }

  private Optional<Problem> awaitVersions(VersionVector seen, String caller) {
    if (node.state().version().covers(seen)) {
      return Optional.empty();
    }
    Bulkhead.Permit place;
    try {
      place = waiting.take(caller);
    } catch (ReplicationException e) {
      // Too many calls are already waiting.
      return Optional.of(behind(seen));
    }
    try {
      long end = System.nanoTime() + LONGEST_WAIT.toNanos();
      while (System.nanoTime() - end < 0 && !Thread.currentThread().isInterrupted()) {
        if (node.state().version().covers(seen)) {
          return Optional.empty();
        }
        LockSupport.parkNanos(POLL_NANOS);
      }
      return Optional.of(behind(seen));
    } finally {
      place.close();
    }
  }

  /**
   * Waits as long as a session does, but holds no thread. Completes once this node has these
   * versions or the time is up; at once if too many calls are waiting.
   */
  public CompletionStage<?> catchUp(VersionVector seen, String caller) {
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    Runnable check =
        () -> {
          if (!node.started() || node.state().version().covers(seen)) {
            ended.complete(true);
          }
        };
    try {
      closeAfter(ended, waiting.take(caller));
      Future<?> timeout = scheduler.after(LONGEST_WAIT, () -> ended.complete(false));
      closeAfter(ended, () -> timeout.cancel(false));
      closeAfter(ended, commits.get().onCommit(check));
      check.run();
    } catch (ReplicationException | RejectedExecutionException e) {
      // Too many calls are already waiting, or the node is stopping.
      ended.complete(false);
    }
    return ended;
  }

  private static void closeAfter(CompletionStage<?> wait, AutoCloseable resource) {
    var _ =
        wait.thenRun(
            () -> {
              try {
                resource.close();
              } catch (Exception e) {
                System.getLogger(Sessions.class.getName())
                    .log(
                        System.Logger.Level.WARNING,
                        "The timer or listener of a request that waited for a cursor could not be released. The request is not affected",
                        e);
              }
            });
  }

  private Problem behind(VersionVector seen) {
    return Problems.of(behind(seen, node, data.get()));
  }

  /** The refusal of a cursor that the node does not cover. */
  public static RequestException behind(VersionVector seen, NodeStatus node, DataServices data) {
    long lost = data.feed().surviving(seen).lacks(seen);
    if (lost > 0) {
      // Waiting cannot help, but the kind is still BEHIND, because clients respond to that kind
      // by dropping their cursor.
      return new RequestException(
          ProblemKind.BEHIND,
          "%s: no node has %d of these writes any more, as after a restore; continue without this cursor"
              .formatted(HEADER, lost));
    }
    return new RequestException(
        ProblemKind.BEHIND,
        "%s: this node lacks %d of these writes; retry, or ask another node"
            .formatted(HEADER, node.state().version().lacks(seen)));
  }
}
