package io.parley.app.view.service;

import io.parley.app.view.ClosedBounds;
import io.parley.app.view.EventTime;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.columns.IndexClosedException;
import io.parley.app.view.index.Counts;
import io.parley.app.view.index.IndexSource;
import io.parley.app.view.index.Indexer;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.Ruling;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.VersionVector;
import io.parley.node.error.ReplicationException;
import io.parley.replica.internal.kind.Definition;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One definition of a view at this node. It lets readers and the background task take turns at the
 * {@link Indexer}, under a lock that the view's later definitions inherit. A reader brings the view
 * up to date itself, so it sees every write that the node had when it asked. Thread-safe.
 */
public final class View {
  private static final System.Logger LOG = System.getLogger(View.class.getName());

  /** How long a reader works on the view, or waits for another thread that does. */
  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  /** The limit while erased rows or changed periods are pending. Clients time out after 30 s. */
  private static final Duration LONG_WAIT = Duration.ofSeconds(25);

  /**
   * A query's result.
   *
   * @param partial whether the view had not reached the end of the log
   */
  public record Result<T>(T value, boolean partial) {}

  private final Definition stored;
  private final IndexSource source;

  /** Null if this release cannot read the definition. */
  private final @Nullable Indexer served;

  private final Lock stepping;
  private volatile @Nullable String problem;

  /** The background work's target. It stays until reached, or one busy log could starve others. */
  private @Nullable VersionVector goal;

  /**
   * @param previous the definition that it replaces, whose index it may take over
   */
  View(Definition stored, IndexSource source, @Nullable View previous) {
    this.stepping = previous == null ? new ReentrantLock(true) : previous.stepping;
    this.stored = stored;
    this.source = source;
    Indexer readable = null;
    try {
      ViewDefinition definition = ViewDefinition.parse(stored.json());
      readable =
          previous == null || previous.served == null
              ? new Indexer(name(), stored.time(), definition, source)
              : previous.served.followedBy(stored.time(), definition);
    } catch (InvalidInputException e) {
      problem = "This node cannot read the definition, and may need an upgrade: " + e.getMessage();
    }
    this.served = readable;
  }

  public String name() {
    return stored.name();
  }

  /** The definition as it is replicated. */
  public Definition stored() {
    return stored;
  }

  /** Whether this release can read the definition. */
  public boolean isServed() {
    return served != null;
  }

  /** Throws a {@link ReplicationException} unless it {@link #isServed}. */
  public ViewDefinition definition() {
    return served().definition();
  }

  private Indexer served() {
    if (served == null) {
      throw new ReplicationException(about(problem));
    }
    return served;
  }

  private String about(@Nullable String what) {
    return "view \"" + name() + "\": " + what;
  }

  /**
   * Runs a query. It may block for seconds, so the writer must not call it.
   *
   * @param partial whether to answer from what is read so far, instead of failing
   * @throws ViewBehindException if the view does not reach the end of the log in time
   */
  public <T> Result<T> read(boolean partial, Function<ViewReader, T> query) {
    return read(partial, Tolerance.EXPIRED, query);
  }

  /**
   * As {@link #read(boolean, Function)}, for a query that need not wait for all unfinished work.
   */
  public <T> Result<T> read(boolean partial, Tolerance accepted, Function<ViewReader, T> query) {
    Indexer indexer = served();
    VersionVector target = source.state().get().version();
    RemovalSet.Erasures erasures = source.removals().get().erasures();
    boolean complete =
        catchUp(
            target,
            accepted,
            partial && isFilling(indexer, accepted.until()) ? Duration.ofSeconds(1) : CATCH_UP);
    // A partial result may lack entries, but must not show erased ones.
    if (complete || (partial && indexer.hasApplied(erasures))) {
      ViewReader reader =
          (complete
                  ? indexer.reader(target, accepted.until())
                  : indexer.reader(VersionVector.EMPTY, Long.MIN_VALUE))
              .orElseThrow(this::behind);
      if (complete && accepted.needsWords() && reader.hasOldWords()) {
        return read(partial, accepted.needingAllRows(), query);
      }
      try {
        T value = query.apply(reader);
        if (reader.isCurrent()) {
          return new Result<>(value, !complete);
        }
      } catch (IndexClosedException e) {
        throw new ViewBehindException(about(e.getMessage()), e);
      }
    }
    throw behind();
  }

  private static boolean isFilling(Indexer indexer, long until) {
    return !indexer.isFilled() || indexer.rereading(until).isPresent();
  }

  /** Whether it is served and has a period. */
  public boolean hasPeriods() {
    return served != null && served.definition().period() != null;
  }

  /** Works on the view for a few seconds. Empty unless it has then read the log this far. */
  public Optional<ViewReader> reach(VersionVector target) {
    return catchUp(target, Tolerance.NONE, CATCH_UP) ? served().reader(target) : Optional.empty();
  }

  /** As {@link Indexer#keep}. */
  public void keep(ClosedBounds bounds) {
    served().keep(bounds);
  }

  /**
   * Applies what a statement has decided about rows that were read.
   *
   * @throws ViewBehindException if those rows are no longer the current ones
   */
  public void apply(ViewReader readFrom, Ruling ruling) {
    change(() -> served().apply(readFrom, ruling));
  }

  /**
   * Commits what was read, before retention may rely on it; see {@link Indexer#secure}.
   *
   * @throws ViewBehindException if the rows are no longer the current ones
   */
  public void secure(ViewReader readFrom) {
    change(() -> served().secure(readFrom));
  }

  private void change(BooleanSupplier change) {
    stepping.lock();
    try {
      if (!change.getAsBoolean()) {
        throw new ViewBehindException(about("it is being read again; try again in a moment"));
      }
    } catch (IndexClosedException e) {
      throw new ViewBehindException(about(e.getMessage()), e);
    } finally {
      stepping.unlock();
    }
  }

  /** The size of its index in the database. It costs no query. */
  public long bytes() {
    return served == null ? 0 : served.bytes();
  }

  /** How far the log is read. */
  public VersionVector cursor() {
    return served().cursor();
  }

  /**
   * A reader, without waiting. Empty unless the view has been filled, and has read the log this
   * far.
   */
  public Optional<ViewReader> reached(VersionVector cursor) {
    Indexer indexer = served();
    return indexer.reader(cursor).filter(reader -> indexer.isFilled());
  }

  /** Queries the rows as they are, without waiting. Empty while the view is being built. */
  public <T> Optional<T> peek(Function<ViewReader, T> query) {
    try {
      return reached(VersionVector.EMPTY).map(query);
    } catch (IndexClosedException e) {
      return Optional.empty();
    }
  }

  private ViewBehindException behind() {
    ViewStatus now = status(stream -> false);
    if (now.problem() == null && now.rebuilding().isPresent()) {
      return new ViewBehindException(
          about(
              "it is reading entries again after a change, and is at %d %%; try again in a moment"
                  .formatted((int) (100 * now.rebuilding().getAsDouble()))));
    }
    return new ViewBehindException(
        about(
            now.problem() != null
                ? "it cannot follow the log. " + now.problem()
                : "it has read %d %% of the log; try again in a moment"
                    .formatted((int) (100 * now.progress()))));
  }

  /**
   * Takes steps until the view has reached the target, and returns false if time runs out first.
   */
  private boolean catchUp(VersionVector target, Tolerance accepted, Duration timeout) {
    long start = System.nanoTime();
    long deadline = start + timeout.toNanos();
    Indexer.Step step = Indexer.Step.MORE;
    for (long left = timeout.toNanos();
        step == Indexer.Step.MORE && left > 0;
        left = deadline - System.nanoTime()) {
      step = work(left, indexer -> step(indexer, target, accepted));
      // A query waits longer while rows are being removed. It also does while the periods that
      // it needs are read again, unless it has asked for a short wait or for all rows.
      boolean waitsForChange =
          timeout.equals(CATCH_UP)
              && accepted.until() <= EventTime.MAX
              && served().rereading(accepted.until()).isPresent();
      if (waitsForChange || (!accepted.equals(Tolerance.NONE) && served().isRemoving())) {
        deadline = start + LONG_WAIT.toNanos();
      }
    }
    return step == Indexer.Step.DONE;
  }

  /** Takes one step of the background work, and returns whether more is due at once. */
  boolean advance() {
    VersionVector target = goal == null ? source.state().get().version() : goal;
    Indexer.Step step = work(CATCH_UP.toNanos(), indexer -> step(indexer, target, Tolerance.NONE));
    // A step reads old entries again only once the target is reached. Dropping the goal then
    // makes the next step read the newest entries first.
    goal = step == Indexer.Step.MORE && !cursor().covers(target) ? target : null;
    return step == Indexer.Step.MORE;
  }

  /** As {@link Indexer#maintain}. It goes on while the log cannot be read, as an erasure must. */
  boolean maintain(boolean endsRound) {
    work(
        CATCH_UP.toNanos(),
        indexer -> {
          indexer.maintain(endsRound);
          return Indexer.Step.DONE;
        });
    try {
      return served != null && served.compact();
    } catch (RuntimeException e) {
      failed(e);
      return false;
    }
  }

  /** Commits what it has read, unless it is busy. */
  void flush() {
    work(
        0,
        indexer -> {
          indexer.flush();
          return Indexer.Step.DONE;
        });
  }

  private Indexer.Step step(Indexer indexer, VersionVector target, Tolerance accepted) {
    Indexer.Step step = indexer.step(target, accepted);
    problem = null;
    return step;
  }

  private Indexer.Step work(long waitNanos, Function<Indexer, Indexer.Step> work) {
    try {
      if (served == null || !stepping.tryLock(waitNanos, TimeUnit.NANOSECONDS)) {
        return Indexer.Step.WAITING;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Indexer.Step.WAITING;
    }
    try {
      return work.apply(served);
    } catch (RuntimeException e) {
      failed(e);
      return Indexer.Step.WAITING;
    } finally {
      stepping.unlock();
    }
  }

  private void failed(RuntimeException e) {
    String cause = e.getMessage() == null ? e.toString() : e.getMessage();
    if (problem == null) {
      // A node that is stopping takes no commit, and readiness reports a failing store.
      LOG.log(
          e instanceof ReplicationException
              ? System.Logger.Level.DEBUG
              : System.Logger.Level.WARNING,
          about("a step has failed, and will be tried again: " + cause),
          e);
    }
    problem = cause;
  }

  /** Stops the indexer, because this definition was replaced or deleted. */
  void retire() {
    if (served != null) {
      served.retire();
    }
  }

  /** As {@link Indexer#hasPurged}. */
  boolean hasPurged(RemovalSet.Erasures erasures) {
    return served == null || served.hasPurged(erasures);
  }

  Optional<String> warning() {
    return Optional.ofNullable(problem).map(this::about);
  }

  /**
   * Costs no query.
   *
   * @param streams those whose entries are counted
   */
  public ViewStatus status(Predicate<String> streams) {
    VersionVector log = source.state().get().version();
    long all = VersionVector.EMPTY.lacks(log);
    long lag = served == null ? all : served.cursor().lacks(log);
    String failure = problem;
    ViewStatus.State working =
        served == null || isFilling(served, EventTime.MAX)
            ? ViewStatus.State.FILLING
            : ViewStatus.State.READY;
    double passed = all == 0 ? 1 : 1 - (double) lag / all;
    return new ViewStatus(
        failure == null ? working : ViewStatus.State.FAILING,
        lag,
        served == null ? passed : served.rereading(EventTime.MAX).orElse(passed),
        served == null ? OptionalDouble.empty() : served.rereading(Tolerance.NONE.until()),
        served == null ? Counts.NONE : served.counts(streams),
        failure);
  }
}
