package io.parley.node.head;

import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.head.KeyNames;
import io.parley.head.SignedLog;
import io.parley.node.config.WitnessSettings.Witness;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which head each witness gets next. A quorum needs cosignatures of one head, and a witness
 * never goes back to a smaller one. So all witnesses get the same head of a log, which is called
 * its <b>round</b>, until each has cosigned it or is failing. The next round has the latest head.
 * Thread-safe.
 */
final class WitnessRounds {
  private static final int MAX_BACKOFF_FACTOR = 60;
  private static final int MAX_ERRORS_SHOWN = 8;

  private final long backoffNanos;
  private final Map<Witness, Progress> witnesses = new LinkedHashMap<>();
  private final Map<Origin, Round> rounds = new TreeMap<>();

  /**
   * Creates the rounds. {@code backoff} is the pause after a first failure. Each further failure
   * doubles it, up to {@link #MAX_BACKOFF_FACTOR} times its length.
   */
  WitnessRounds(List<Witness> all, Duration backoff) {
    this.backoffNanos = backoff.toNanos();
    all.forEach(witness -> witnesses.put(witness, new Progress(witness)));
  }

  /** Takes all logs that are to be witnessed. Each has a head. */
  synchronized void update(Map<Origin, SignedLog> logs) {
    rounds.keySet().retainAll(logs.keySet());
    logs.forEach(
        (origin, log) -> {
          Head latest = log.latest().orElseThrow();
          Round before = rounds.get(origin);
          // A running round keeps its head while the log grows. It takes the latest head if that
          // has the same size, and so perhaps more signatures, or if it is smaller because heads
          // were withdrawn.
          Head head =
              before == null || latest.size() <= before.head().size() ? latest : before.head();
          // Copy the signatures that the round's head has gained. The log may drop this head for
          // newer ones before a witness responds, and the peers' cosignatures would be lost with
          // it.
          for (Head known : log.heads()) {
            head = isSame(known, head) ? head.with(known.signatures()) : head;
          }
          rounds.put(origin, new Round(head, latest, log.writing()));
        });
    advance();
  }

  /** Waits until a head is due for this witness. */
  synchronized Head take(Witness witness) throws InterruptedException {
    Progress progress = progress(witness);
    while (true) {
      long now = System.nanoTime();
      List<Round> open =
          rounds.values().stream()
              .filter(round -> !round.head().isSignedBy(witness.key()))
              .toList();
      Optional<Round> due =
          open.stream()
              .filter(round -> progress.delay(round.head(), now) <= 0)
              .min(progress.order());
      if (due.isPresent()) {
        Head head = due.get().head();
        progress.of(head).turn = ++progress.turns;
        return head;
      }
      TimeUnit.NANOSECONDS.timedWait(
          this,
          open.stream()
              .mapToLong(round -> progress.delay(round.head(), now))
              .min()
              .orElse(Long.MAX_VALUE));
    }
  }

  /** Records a cosignature. Returns the head with the signatures that it has gained meanwhile. */
  synchronized Head succeeded(Witness witness, Head head) {
    Progress progress = progress(witness);
    progress.lastSuccess = Instant.now();
    progress.outage = null;
    Submissions log = progress.of(head);
    log.failure = null;
    log.cosigned = head;
    log.repeatAt = System.nanoTime() + MAX_BACKOFF_FACTOR * backoffNanos;
    Round round = rounds.get(head.origin());
    advance();
    return round != null && isSame(round.head(), head) ? round.head() : head;
  }

  /**
   * Records a failure, and returns whether it differs from the log's last one.
   *
   * @param outage whether it pauses the witness's other logs too
   */
  synchronized boolean failed(Witness witness, Head head, String error, boolean outage) {
    Progress progress = progress(witness);
    Submissions log = progress.of(head);
    boolean isNew = log.failure == null || !log.failure.error().equals(error);
    log.failure = after(log.failure, error);
    progress.outage = outage ? after(progress.outage, error) : null;
    advance();
    return isNew;
  }

  synchronized List<WitnessStatus> statuses() {
    return witnesses.values().stream().map(this::status).toList();
  }

  private WitnessStatus status(Progress progress) {
    Witness witness = progress.witness;
    // The current log's error must be among those that are shown.
    List<Head> pending =
        rounds.values().stream()
            .sorted(Comparator.comparing(Round::writing).reversed())
            .map(Round::latest)
            .filter(head -> !head.isSignedBy(witness.key()))
            .toList();
    String errors =
        pending.stream()
            .flatMap(
                head ->
                    Stream.ofNullable(progress.of(head).failure)
                        .map(failure -> KeyNames.log(head.origin()) + ": " + failure.error()))
            .limit(MAX_ERRORS_SHOWN)
            .collect(Collectors.joining("\n"));
    return new WitnessStatus(
        witness.key(),
        witness.url(),
        progress.lastSuccess,
        errors.isEmpty() ? null : errors,
        pending.size());
  }

  /** Begins the next round of each log for whose head no working witness is awaited any more. */
  private void advance() {
    rounds.replaceAll(
        (origin, round) ->
            witnesses.values().stream().anyMatch(witness -> witness.isAwaited(round.head()))
                ? round
                : new Round(round.latest(), round.latest(), round.writing()));
    notifyAll();
  }

  private Failure after(@Nullable Failure last, String error) {
    int factor = last == null ? 1 : Math.min(2 * last.factor(), MAX_BACKOFF_FACTOR);
    return new Failure(error, factor, System.nanoTime() + factor * backoffNanos);
  }

  private Progress progress(Witness witness) {
    return Objects.requireNonNull(witnesses.get(witness));
  }

  private static boolean isSame(@Nullable Head one, Head other) {
    return one != null && one.size() == other.size() && one.root().equals(other.root());
  }

  /**
   * The head that witnesses get now, and the one that they would get next. {@code writing} says
   * whether the node still appends to this log.
   */
  private record Round(Head head, Head latest, boolean writing) {}

  /**
   * A failure, with its pause as a multiple of the first pause, and its end by {@code nanoTime}.
   */
  private record Failure(String error, int factor, long retryAt) {}

  /** One log at one witness. */
  private static final class Submissions {
    /** The value of {@link Progress#turns} when this log was last submitted; 0 if never. */
    long turn;

    @Nullable Failure failure;
    @Nullable Head cosigned;

    /** When to submit the cosigned head again, if the node has failed to keep the cosignature. */
    long repeatAt;
  }

  /** All logs at one witness. */
  private static final class Progress {
    final Witness witness;
    final Map<Origin, Submissions> logs = new HashMap<>();

    /** Counts the submissions to this witness. */
    long turns;

    /** Set while the witness itself is unavailable, which delays all logs. */
    @Nullable Failure outage;

    @Nullable Instant lastSuccess;

    Progress(Witness witness) {
      this.witness = witness;
    }

    Submissions of(Head head) {
      return logs.computeIfAbsent(head.origin(), origin -> new Submissions());
    }

    /**
     * Whether a round must wait for this witness: it is not failing, and has yet to cosign the
     * head.
     */
    boolean isAwaited(Head head) {
      Submissions log = of(head);
      return outage == null
          && log.failure == null
          && !isSame(log.cosigned, head)
          && !head.isSignedBy(witness.key());
    }

    /** The nanoseconds until this head may be submitted. */
    long delay(Head head, long now) {
      Submissions log = of(head);
      long repeat = isSame(log.cosigned, head) ? log.repeatAt - now : 0;
      return Math.max(
          outage == null ? 0 : outage.retryAt() - now,
          log.failure == null ? repeat : log.failure.retryAt() - now);
    }

    /**
     * Puts the log first that has waited longest. A log that the node is still writing goes before
     * it, unless it had the last turn, because the other witnesses wait for its round to end.
     */
    Comparator<Round> order() {
      return Comparator.comparingLong(
          round -> {
            long turn = of(round.head()).turn;
            return turn < turns && round.writing() ? -1 : turn;
          });
    }
  }
}
