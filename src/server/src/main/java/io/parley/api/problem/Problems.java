package io.parley.api.problem;

import io.parley.access.ForbiddenException;
import io.parley.archive.ArchiveException;
import io.parley.crdt.InvalidInputException;
import io.parley.group.GroupRefusedException;
import io.parley.node.error.BelowFloorException;
import io.parley.node.error.CheckpointVerificationFailedException;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.NoFailoverException;
import io.parley.node.error.NodeNotRegisteredException;
import io.parley.node.error.ParleyException;
import io.parley.node.error.PreconditionFailedException;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.SerialisationException;
import io.parley.node.error.StaleStateException;
import io.parley.node.error.StateMissingException;
import io.parley.node.error.TooLargeException;
import io.parley.node.error.UnconfirmedException;
import io.parley.node.error.UnknownLaneException;
import io.parley.node.error.UnknownNameException;
import io.parley.outbound.ExchangeException;
import io.parley.persistence.transaction.FullDisk;
import io.parley.replica.DamagedException;
import io.parley.replica.InDoubtException;
import io.parley.replica.StoreException;
import io.parley.replica.internal.lane.ClockBehindException;
import io.parley.replica.internal.lane.DeadlineMissedException;
import io.parley.retention.ErasureForbiddenException;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/** Maps exceptions to problems. */
public final class Problems {
  private static final System.Logger LOG = System.getLogger(Problems.class.getName());

  private static final long LOG_EVERY_NANOS = Duration.ofMinutes(1).toNanos();

  /** While the database is down, all calls fail alike. Only one a minute logs a warning. */
  private static final AtomicLong STORE_LOGGED =
      new AtomicLong(System.nanoTime() - LOG_EVERY_NANOS);

  private static final Map<Class<? extends ParleyException>, ProblemKind> KINDS =
      Map.ofEntries(
          Map.entry(
              CheckpointVerificationFailedException.class,
              ProblemKind.CHECKPOINT_VERIFICATION_FAILED),
          Map.entry(BelowFloorException.class, ProblemKind.BELOW_FLOOR),
          Map.entry(LimitReachedException.class, ProblemKind.LIMIT_REACHED),
          Map.entry(MergeConflictException.class, ProblemKind.MERGE_CONFLICT),
          Map.entry(NodeNotRegisteredException.class, ProblemKind.NODE_NOT_REGISTERED),
          Map.entry(NoFailoverException.class, ProblemKind.NO_FAILOVER),
          Map.entry(PreconditionFailedException.class, ProblemKind.PRECONDITION_FAILED),
          Map.entry(ReplicationException.class, ProblemKind.REPLICATION),
          Map.entry(SerialisationException.class, ProblemKind.SERIALISATION),
          Map.entry(StaleStateException.class, ProblemKind.STALE_STATE),
          Map.entry(StateMissingException.class, ProblemKind.STATE_MISSING),
          Map.entry(TooLargeException.class, ProblemKind.TOO_LARGE),
          Map.entry(UnconfirmedException.class, ProblemKind.UNCONFIRMED),
          Map.entry(UnknownLaneException.class, ProblemKind.UNKNOWN_LANE),
          Map.entry(UnknownNameException.class, ProblemKind.UNKNOWN_NAME));

  private Problems() {}

  public static Problem of(Throwable failure) {
    Throwable cause = failure;
    while ((cause instanceof CompletionException || cause instanceof ExecutionException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause instanceof RequestException refused) {
      return Problem.of(refused.kind(), refused.getMessage(), refused.members());
    }
    if (cause instanceof LocatedException located && located.getCause() != null) {
      return of(located.getCause()).of(String.valueOf(located.getMessage()));
    }
    if (cause instanceof ParleyException known) {
      return Problem.of(
          KINDS.getOrDefault(known.getClass(), ProblemKind.INTERNAL), known.getMessage());
    }
    if (cause instanceof GroupRefusedException refused) {
      return Problem.of(kind(refused.reason()), String.valueOf(refused.getMessage()));
    }
    if (cause instanceof ExchangeException refused) {
      return Problem.of(ProblemKind.named(refused.type()), String.valueOf(refused.getMessage()));
    }
    if (cause instanceof DeadlineMissedException) {
      return Problem.of(ProblemKind.DEADLINE_MISSED, String.valueOf(cause.getMessage()));
    }
    if (cause instanceof ClockBehindException) {
      return Problem.of(ProblemKind.REPLICATION, String.valueOf(cause.getMessage()));
    }
    if (cause instanceof ArchiveException) {
      return Problem.of(ProblemKind.ARCHIVE_UNAVAILABLE, String.valueOf(cause.getMessage()));
    }
    if (cause instanceof ErasureForbiddenException) {
      return Problem.of(ProblemKind.ERASURE_FORBIDDEN, String.valueOf(cause.getMessage()));
    }
    if (cause instanceof WebApplicationException http) {
      return of(http.getResponse());
    }
    if (cause instanceof ForbiddenException) {
      return Problem.of(ProblemKind.FORBIDDEN, String.valueOf(cause.getMessage()));
    }
    if (cause instanceof InvalidInputException) {
      return Problem.of(ProblemKind.INVALID_REQUEST, String.valueOf(cause.getMessage()));
    }
    if (cause instanceof InDoubtException) {
      LOG.log(
          storeLevel(),
          "The store failed during a commit, so a write has an unknown outcome. Check the database and its disk",
          cause);
      return Problem.of(
          ProblemKind.UNCONFIRMED,
          "store: it failed during the commit; the write may have taken effect: read first, or repeat it at this node with the same Idempotency-Key");
    }
    if (cause instanceof DamagedException) {
      return Problem.of(
          ProblemKind.REPLICATION,
          "store: " + cause.getMessage() + "; try another node, or retry after its repair");
    }
    Optional<String> full = FullDisk.explain(cause);
    if (cause instanceof StoreException || full.isPresent()) {
      LOG.log(
          storeLevel(),
          "The store failed, and a request got 503. Check the database and its disk",
          cause);
      return Problem.of(
          ProblemKind.REPLICATION,
          full.orElse(
              "store: it cannot be read now, because this node's database has failed; try again, or ask another node"));
    }
    LOG.log(System.Logger.Level.ERROR, "A call failed unexpectedly", cause);
    return of(500);
  }

  private static ProblemKind kind(GroupRefusedException.Reason reason) {
    return switch (reason) {
      case UNKNOWN -> ProblemKind.UNKNOWN_NAME;
      case STALE_EPOCH -> ProblemKind.STALE_EPOCH;
      case NOT_OWNER -> ProblemKind.NOT_OWNER;
      case BEHIND -> ProblemKind.BEHIND;
      case CONFLICT -> ProblemKind.MERGE_CONFLICT;
      case TOO_MANY -> ProblemKind.LIMIT_REACHED;
    };
  }

  private static System.Logger.Level storeLevel() {
    long before = STORE_LOGGED.get();
    long now = System.nanoTime();
    return now - before >= LOG_EVERY_NANOS && STORE_LOGGED.compareAndSet(before, now)
        ? System.Logger.Level.WARNING
        : System.Logger.Level.DEBUG;
  }

  /** The problem for a response that the server made before the call reached a resource. */
  private static Problem of(Response response) {
    if (response.getStatus() == 405) {
      return Problem.of(
          ProblemKind.METHOD_NOT_ALLOWED,
          "method: not allowed on this path, want one of " + allowed(response));
    }
    return of(response.getStatus());
  }

  /** The methods that a 405 allows. GET implies HEAD, even if a server leaves it out. */
  public static SortedSet<String> allowed(Response response) {
    SortedSet<String> methods = new TreeSet<>(response.getAllowedMethods());
    if (methods.contains(HttpMethod.GET)) {
      methods.add(HttpMethod.HEAD);
    }
    return methods;
  }

  /** The problem for a status that the server set itself. */
  public static Problem of(int status) {
    return switch (status) {
      case 400 ->
          Problem.of(
              ProblemKind.INVALID_REQUEST,
              "request: the server could not parse it; check its path, query and headers");
      case 404 ->
          Problem.of(
              ProblemKind.NO_SUCH_PATH,
              "path: unknown, want one that GET /parley/api/v1 or /openapi lists; write a slash in a name as %2F");
      case 406 ->
          Problem.of(
              ProblemKind.NOT_ACCEPTABLE,
              "Accept: names no media type that this path has; leave it out to get the one it has");
      case 415 ->
          Problem.of(
              ProblemKind.UNSUPPORTED_MEDIA_TYPE,
              "Content-Type: not one that this path takes; /openapi lists the media types of each path");
      case 500 ->
          Problem.of(ProblemKind.INTERNAL, "an unexpected failure; this node's log says more");
      default ->
          new Problem(
              "about:blank",
              "HTTP status " + status,
              status,
              "the server answered " + status,
              Map.of(),
              Map.of());
    };
  }
}
