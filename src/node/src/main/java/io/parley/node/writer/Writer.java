package io.parley.node.writer;

import io.parley.concurrent.SerialTask;
import io.parley.gossip.ClockReading;
import io.parley.gossip.Committer;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Message;
import io.parley.node.config.WriterSettings;
import io.parley.node.error.ReplicationException;
import io.parley.replica.CellKey;
import io.parley.replica.LostWrites;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A node's single writer, through which every change of the replica goes. It works in <b>turns</b>.
 * A turn runs the waiting administrative actions and a gossip round if one is due. It then commits
 * the waiting messages and writes in one transaction, installs the new state and answers the
 * callers.
 *
 * <p>Thread-safe. At most one task runs at a time, so the core needs no lock. The task ends when
 * nothing waits, and yields its thread after {@link #TURNS} turns. Work that arrives during a
 * commit forms the next batch. A lone caller gains nothing from batching, and two thread hand-offs
 * would cost more than the commit: see {@link #write}.
 */
public final class Writer implements Writes {

  /** A task yields its thread after this many turns, so that a busy writer does not look hung. */
  private static final int TURNS = 256;

  /**
   * The limit on peers' messages per turn. More would gain little from sharing a commit, because
   * each push already carries a whole commit of its sender.
   */
  private static final int TURN_MESSAGES = 256;

  /** The limit on administrative requests per turn, so that they do not delay writes. */
  private static final int TURN_CONTROLS = 32;

  /** The limit on the total weight of the peers' messages in one turn. */
  private static final long TURN_MESSAGE_BYTES = 8L << 20;

  /** After this many turns with one write each, the writer assumes a lone caller. */
  private static final int ALONE = 16;

  /** How old the status that others read may be while the writer is busy. */
  private static final long STATUS_NANOS = Duration.ofMillis(50).toNanos();

  private final Gossip gossip;
  private final GroupCommit commit;

  private final IncomingMessages inbox;
  private final NodeClock clock;

  /** Completes the callers' futures on another thread than the writer's. */
  private final Executor answerExecutor;

  private final WriteQueue queue;
  private final ControlQueue controls;
  private final SerialTask task;
  private final SharedLostWrites lostWrites = new SharedLostWrites();
  private final AtomicBoolean roundDue = new AtomicBoolean();

  /** Whether the inbox may hold messages of peers. */
  private final AtomicBoolean mail = new AtomicBoolean();

  private final AtomicBoolean retryDue = new AtomicBoolean();

  private volatile GossipStatus status;
  private volatile boolean stopped;

  /** When the running turn began, by {@link System#nanoTime}; 0 while no turn runs. */
  private volatile long turnSince;

  /**
   * The turns in a row that had one write and left none waiting, up to {@link #ALONE}. A turn
   * without writes does not change it.
   */
  private volatile int singleWriteTurns;

  private final WriteFailure failure;

  /** When the last turn began that refreshed the status because of its age. */
  private long statusSince;

  /**
   * @param tasks runs the writer's task, one at a time
   * @param answers completes the callers' futures, so that their work does not hold up the writer
   * @param failure where it notes whether the store takes writes
   */
  public Writer(
      Gossip gossip,
      Committer committer,
      IncomingMessages inbox,
      WriterSettings settings,
      NodeClock clock,
      Executor tasks,
      Executor answers,
      WriteFailure failure,
      WriterObserver observer) {
    this.gossip = gossip;
    this.commit = new GroupCommit(gossip, committer, clock, failure, observer, () -> status);
    this.status = gossip.status();
    this.inbox = inbox;
    this.queue = new WriteQueue(settings, clock::elapsed);
    this.controls = new ControlQueue(gossip, answers, () -> status = gossip.status());
    this.clock = clock;
    this.task = new SerialTask(tasks, () -> run(TURNS, answers), this::failed);
    this.answerExecutor = answers;
    this.failure = failure;
  }

  /** The state as of the last commit. */
  @Override
  public ReplicaState state() {
    return commit.state();
  }

  /**
   * Whether the last commit failed, so that the database may have writes which {@link #state} does
   * not show. A caller must then not conclude from the state that a cell does not exist.
   */
  public boolean doubtful() {
    return commit.doubtful();
  }

  /** The gossip status, at most one round old. */
  @Override
  public GossipStatus status() {
    return status;
  }

  @Override
  public Optional<GossipStatus> forked() {
    return Optional.of(status).filter(now -> !now.forks().isEmpty());
  }

  @Override
  public LostWrites lostWrites() {
    return lostWrites;
  }

  /**
   * Queues a write. The future completes after the commit. It fails with {@link
   * ReplicationException} if the write could not commit; a retry is then safe. If the operation
   * throws, the future fails with that exception.
   *
   * @param bytes what it holds in memory
   */
  @Override
  public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
    CompletableFuture<T> answer = queue.add(operation, bytes);
    task.ask();
    return answer;
  }

  /**
   * Like {@link #submit}, for a future whose callbacks do little more than wake a thread. The
   * writer completes it itself. That saves a hand-off, and lets the first callers' next writes
   * gather meanwhile, so that commits are fewer.
   *
   * @param name the cells that it reads, if known. A commit loads those of all its writes at once
   */
  public <T> CompletableFuture<T> submitQuick(Write<T> write, @Nullable CellKey name) {
    CompletableFuture<T> answer = queue.add(write.operation(), write.bytes(), true, name);
    task.ask();
    return answer;
  }

  /**
   * Like {@link #submit}, but may block the caller for one commit. While writes arrive one at a
   * time, each commits on its caller's thread and returns a completed future. Once another write
   * waits or the store fails, writes go to the writer's task again. Do not call this from another
   * write's callback, because it would delay the other answers.
   */
  @Override
  public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
    boolean alone = singleWriteTurns >= ALONE && failure.what() == null && !hasWork();
    CompletableFuture<T> answer = queue.add(operation, bytes);
    if (!alone || !task.runHere(() -> run(1, Runnable::run))) {
      task.ask();
    }
    return answer;
  }

  /** Runs an action on the protocol's state between two turns, even before the node has joined. */
  public <T> CompletableFuture<T> control(Function<Gossip, T> action) {
    if (stopped) {
      return CompletableFuture.failedFuture(
          new ReplicationException("writer: this node is stopping"));
    }
    CompletableFuture<T> answer = controls.ask(action);
    task.ask();
    return answer;
  }

  /** Like {@link #control}, for an action without a result. A failure is logged. */
  public void tell(Consumer<Gossip> change) {
    controls.tell(change);
    task.ask();
  }

  /**
   * Stages background work after the next turn's writes, and again while it returns true and the
   * commit succeeds. It counts as no write.
   */
  public void maintain(Predicate<WriteBatch> work) {
    commit.maintenance.set(work);
    task.ask();
  }

  /**
   * Asks for a gossip round in the next turn. A timer calls this at the gossip interval. Several
   * calls before the round runs cause only one round.
   */
  public void roundDue() {
    roundDue.set(true);
    task.ask();
  }

  /**
   * Lets the next turn try a failed store again, if {@link WriteFailure} says that a retry is due.
   * A timer calls this once a second, whatever the gossip interval is. The call also resumes work
   * whose task the application server has rejected.
   */
  public void retryDue() {
    if (failure.what() != null) {
      retryDue.set(true);
    }
    if (hasWork()) {
      task.ask();
    }
  }

  /** Tells the writer that a peer's message has arrived in the inbox. */
  public void mail() {
    mail.set(true);
    task.ask();
  }

  private void failed(RuntimeException e) {
    failure.failed(
        e instanceof RejectedExecutionException
            ? "the server rejected the task: " + e.getMessage()
            : "the writer: " + e,
        0,
        e);
  }

  /**
   * Runs up to {@code turns} turns, and asks for the writer's task if work is left.
   *
   * @param singleAnswerExecutor completes the future of a turn that has only one write. The
   *     writer's task passes {@link #answerExecutor}. A lone caller in {@link #write} passes an
   *     executor that runs on its own thread, so that its future is complete when the call returns
   */
  private void run(int turns, Executor singleAnswerExecutor) {
    try {
      for (int i = 0; i < turns && hasWork(); i++) {
        turn(singleAnswerExecutor);
      }
    } finally {
      turnSince = 0;
      if (hasWork()) {
        task.ask();
      }
    }
  }

  private boolean hasWork() {
    return roundDue.get()
        || retryDue.get()
        || mail.get()
        || commit.maintenance.get() != null
        || !controls.isEmpty()
        || !commit.deferred().isEmpty()
        || !queue.isEmpty();
  }

  private void turn(Executor singleAnswerExecutor) {
    turnSince = System.nanoTime();
    try {
      work(singleAnswerExecutor);
    } finally {
      queue.worked();
      if (turnSince - statusSince > STATUS_NANOS) {
        statusSince = turnSince;
        status = gossip.status();
      }
    }
  }

  private void work(Executor singleAnswerExecutor) {
    controls.run(TURN_CONTROLS);
    commit.refresh();
    if (roundDue.getAndSet(false)) {
      ClockReading reading = clock.read();
      gossip.round(reading);
      lostWrites.update(gossip.lostWrites(), gossip.state().version());
      clock.goBy(reading, gossip.time());
      status = gossip.status();
    }
    if (retryDue.getAndSet(false)) {
      commit.recover();
    }
    // The last turn may have left writes over, because it had replaced too many bytes. They
    // run alone now. Peers' messages are staged first, and could use up that limit again.
    List<WriteQueue.PendingWrite<?>> left = commit.deferred();
    List<Message> messages = left.isEmpty() ? messages() : List.of();
    List<WriteQueue.PendingWrite<?>> writes = left.isEmpty() ? queue.take() : left;

    if (messages.isEmpty() && writes.isEmpty() && commit.maintenance.get() == null) {
      return;
    }
    List<Runnable> outcomes = commit.run(messages, writes);
    singleWriteTurns =
        writes.size() > 1 || !queue.isEmpty()
            ? 0
            : Math.min(singleWriteTurns + writes.size(), ALONE);
    if (writes.stream().allMatch(WriteQueue.PendingWrite::quick)) {
      outcomes.forEach(Runnable::run);
    } else {
      try {
        // A caller that runs the turn on its own thread completes only a single answer there.
        // Several go to the executor, so that it does not do other callers' work.
        (outcomes.size() == 1 ? singleAnswerExecutor : answerExecutor)
            .execute(() -> outcomes.forEach(Runnable::run));
      } catch (RejectedExecutionException e) {
        outcomes.forEach(Runnable::run);
      }
    }
  }

  /**
   * Takes the messages for one turn. The flag is cleared before, so that no message arrives
   * unnoticed. It is set again after any message, because the limits may have left more behind.
   */
  private List<Message> messages() {
    mail.set(false);
    List<Message> messages = inbox.drain(TURN_MESSAGES, TURN_MESSAGE_BYTES);
    if (!messages.isEmpty()) {
      mail.set(true);
    }
    return messages;
  }

  /** Refuses local writes with this message; null takes them again. Call between turns. */
  public void draining(@Nullable String message) {
    commit.draining = message;
  }

  /** The message with which a drain refuses local writes; null without a drain. */
  public @Nullable String draining() {
    return commit.draining;
  }

  /** The number of waiting writes. */
  public int queued() {
    return queue.size();
  }

  /** Why nothing can be committed at the moment; null if nothing is known to be wrong. */
  public @Nullable String failure() {
    long since = turnSince;
    Duration busy = since == 0 ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - since);
    if (busy.compareTo(STUCK) > 0) {
      return "the writer: one turn has taken %d s, want less than %d s"
          .formatted(busy.toSeconds(), STUCK.toSeconds());
    }
    return stopped ? "the writer: stopped" : failure.what();
  }

  /** Longer than any transaction timeout that is set on purpose. */
  private static final Duration STUCK = Duration.ofSeconds(60);

  /**
   * Takes no more writes, answers those that wait with an error, and returns when the running turn
   * has ended.
   */
  public void stop(Duration deadline) {
    stopped = true;
    queue.stop();
    if (task.stop(deadline)) {
      commit
          .deferred()
          .forEach(
              write ->
                  write.failing(new ReplicationException("writer: this node is stopping")).run());
      controls.run(Integer.MAX_VALUE);
    }
  }
}
