package io.parley.app.site.service.hub;

import io.parley.app.site.proto.DownResponse;
import io.parley.app.site.proto.Rules;
import io.parley.concurrent.SerialTask;
import io.parley.node.error.ReplicationException;
import io.parley.replica.Changes;
import io.parley.replica.ErasureCell;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.internal.stream.Patterns;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the long polls of sites until headquarters has something to send, or until they time out. A
 * waiting poll has no thread: {@link #tick} has it read again if a commit may concern it.
 * Thread-safe.
 */
final class Polls {
  /** How long a poll waits, in microseconds. It is below the idle timeout of common proxies. */
  private static final long TIMEOUT = TimeUnit.SECONDS.toMicros(20);

  /**
   * What a poll has found.
   *
   * @param idle whether the response has nothing new
   * @param again whether that can change without a further write
   */
  record Found(DownResponse response, boolean idle, boolean again) {}

  private final class Poll {
    final Rules rules;
    final Supplier<Found> read;
    final BooleanSupplier outdated;
    final long began;
    final CompletableFuture<DownResponse> result = new CompletableFuture<>();
    final SerialTask task = new SerialTask(workers, this::check, result::completeExceptionally);

    /**
     * The latest idle result, which is sent at the timeout; null until the first read has ended.
     */
    volatile @Nullable Found last;

    Poll(Rules rules, Supplier<Found> read, BooleanSupplier outdated) {
      this.rules = rules;
      this.read = read;
      this.outdated = outdated;
      this.began = time.getAsLong();
    }

    private void check() {
      if (!result.isDone()) {
        Found found = read.get();
        if (found.idle()) {
          last = found;
        } else {
          result.complete(found.response());
        }
      }
    }
  }

  /** What has changed between two ticks. */
  private static final class Changed {
    final Set<String> streams = new HashSet<>();
    final NavigableSet<String> registers = new TreeSet<>();
    final Map<String, Boolean> byPattern = new HashMap<>();
    boolean erasures;

    boolean concerns(Rules rules) {
      return erasures
          || rules.getDownList().stream()
              .anyMatch(one -> byPattern.computeIfAbsent(one, this::hasStream))
          || rules.getRegistersList().stream().anyMatch(this::hasRegister);
    }

    private boolean hasStream(String pattern) {
      return Patterns.hasWildcard(pattern)
          ? streams.stream().anyMatch(stream -> Patterns.covers(pattern, stream))
          : streams.contains(pattern);
    }

    private boolean hasRegister(String prefix) {
      String first = registers.ceiling(prefix);
      return first != null && first.startsWith(prefix);
    }
  }

  private final Executor workers;
  private final LongSupplier time;
  private final Set<Poll> waiting = ConcurrentHashMap.newKeySet();

  // Guarded by this.
  private Changed changed = new Changed();

  Polls(Executor workers, LongSupplier time) {
    this.workers = workers;
    this.time = time;
  }

  /**
   * Reads now, and again whenever something may have come.
   *
   * @param outdated whether the site's rules or access have changed. It must cost no query
   */
  CompletableFuture<DownResponse> add(Rules rules, Supplier<Found> read, BooleanSupplier outdated) {
    Poll poll = new Poll(rules, read, outdated);
    // Before the first read, so that no commit falls between the two.
    waiting.add(poll);
    poll.task.ask();
    return poll.result.whenComplete((response, failure) -> waiting.remove(poll));
  }

  /** Takes note of a commit. */
  void committed(Changes changes) {
    if (waiting.isEmpty()) {
      return;
    }
    synchronized (this) {
      changes.entries().forEach(entry -> changed.streams.add(entry.stream()));
      for (NamedCell cell : changes.put()) {
        if (cell.kind().tag() == RegisterCell.KIND.tag()) {
          changed.registers.add(cell.name());
        }
        changed.erasures |= cell.kind().tag() == ErasureCell.KIND.tag();
      }
    }
  }

  private synchronized Changed take() {
    Changed taken = changed;
    changed = new Changed();
    return taken;
  }

  /** Call it once a second, from one thread at a time. */
  void tick() {
    Changed since = take();
    long now = time.getAsLong();
    for (Poll poll : waiting) {
      Found last = poll.last;
      // A poll that seems to have begun in the future ends too, because the clock has gone back.
      if (last != null && (now - poll.began >= TIMEOUT || now < poll.began)) {
        poll.result.complete(last.response());
      } else if (since.concerns(poll.rules)
          || (last != null && last.again())
          || poll.outdated.getAsBoolean()) {
        poll.task.ask();
      }
    }
  }

  void stop() {
    for (Poll poll : waiting) {
      Found last = poll.last;
      if (last != null) {
        poll.result.complete(last.response());
      } else {
        poll.result.completeExceptionally(new ReplicationException("This node is stopping"));
      }
    }
  }
}
