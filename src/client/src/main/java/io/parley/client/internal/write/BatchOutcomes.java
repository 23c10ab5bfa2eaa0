package io.parley.client.internal.write;

import io.parley.client.RefusedException;
import io.parley.client.internal.http.Attempts;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Lane;
import io.parley.client.internal.http.Levels;
import io.parley.client.internal.http.Route;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Decides what becomes of each write of a {@link Batch} when its request has ended, and tells the
 * node's {@link Health}.
 *
 * <ul>
 *   <li>If the node has responded for the write, it completes with that result or refusal.
 *   <li>If the node has certainly <b>not taken</b> it, it returns to its {@link Endpoint}, which
 *       hands it to another node if this one is down.
 *   <li>If it is <b>doubtful</b>, because the node may have taken it, it is retried with the same
 *       lane, key or identity.
 *   <li>If one line may have caused the refusal of the whole batch, the lines are retried in halves
 *       until that line is alone.
 * </ul>
 *
 * @param took how long the request was open
 */
record BatchOutcomes(Calls calls, Endpoint endpoint, Health health, Slack slack, Duration took) {
  /**
   * Handles the end of a request, which has either a response or a failure.
   *
   * @param generation what {@link Health#begin} has returned for the request
   */
  void ended(
      Batch batch,
      Route.Target target,
      int generation,
      @Nullable HttpResponse<byte[]> answer,
      @Nullable Throwable failure) {
    if (answer != null && (answer.statusCode() == 200 || Levels.missed(answer).isPresent())) {
      succeeded(batch, generation, answer);
      return;
    }
    health.end(generation);
    // The endpoint cancels old requests after the node has recovered, so this does not mark it as
    // down.
    if (failure instanceof CancellationException) {
      doubtful(batch, failure);
    } else if (answer == null) {
      failed(batch, Objects.requireNonNull(failure));
    } else {
      refused(batch, target, answer);
    }
  }

  private void succeeded(Batch batch, int generation, HttpResponse<byte[]> answer) {
    List<LineResult> answers;
    try {
      answers = LineResult.all(calls, answer, batch);
    } catch (RuntimeException e) {
      health.end(generation);
      failed(batch, e);
      return;
    }
    endpoint.route().hit();
    if (batch.lane().isPresent()) {
      batch.lane().get().release();
      calls.clocks().pass(answer);
      slack.met(took);
    }
    // Only now may the next request begin, or it would find no idle lane and open a further one.
    health.end(generation);
    answered(batch, answers, answer);
  }

  private void failed(Batch batch, Throwable failure) {
    health.fail();
    if (Calls.neverArrived(failure)) {
      batch.attempts().ifPresent(Attempts::neverArrived);
      notTaken(batch, failure);
    } else {
      doubtful(batch, failure);
    }
  }

  /** Handles a response that refuses the whole batch. */
  private void refused(Batch batch, Route.Target target, HttpResponse<byte[]> answer) {
    RefusedException refusal = calls.refusal(answer).orElse(null);
    List<Line> lines = batch.lines();
    if (refusal == null) {
      health.fail();
      if (Calls.isStoppedBeforeParley(answer)) {
        notTaken(batch, calls.failure(answer));
      } else {
        doubtful(batch, calls.failure(answer));
      }
    } else if (calls.isWrongNode(answer)) {
      // A load balancer may reach the right node next time, so the route allows some misses.
      if (!endpoint.route().missed(target, answer)) {
        health.fail();
      }
      batch.attempts().ifPresent(Attempts::neverArrived);
      notTaken(batch, refusal);
    } else if (Calls.isTemporary(refusal)) {
      health.fail();
      refusedTemporarily(batch, refusal);
    } else if (refusal.type().equals(Attempts.DEADLINE_MISSED)) {
      missedDeadline(batch, refusal, answer);
    } else if (refusal.type().equals(Lane.UNKNOWN)) {
      batch.lane().ifPresent(Lane::retire);
      batch.attempts().ifPresent(Attempts::laneIsUnknown);
      notTaken(batch, refusal);
    } else if (lines.size() == 1
        && lines.getFirst().isGroup()
        && Calls.mayBeDueToOneLine(refusal)
        && !batch.isDoubtful()) {
      // The head of a group counts against the node's limits, and shifts the line numbers that a
      // refusal names. So the final word is that on the application's own lines.
      batch.lane().ifPresent(Lane::refused);
      lines.getFirst().ungroup(refusal);
      endpoint.keep(lines);
      endpoint.handOverIfDown();
    } else if (lines.size() == 1 || !maySucceedInPart(batch, refusal) || batch.isDoubtful()) {
      // Halves cannot help here, or are not allowed: a doubtful batch must stay unchanged.
      if (batch.isDoubtful()) {
        batch.attempts().ifPresent(Attempts::abandon);
      } else {
        batch.lane().ifPresent(Lane::refused);
      }
      lines.forEach(line -> line.refused(calls.failures().copy(refusal)));
    } else {
      // The node applied no line. Retry in halves to isolate the cause.
      batch.lane().ifPresent(Lane::refused);
      lines.forEach(line -> line.halveBatch(lines.size(), refusal));
      endpoint.keep(lines);
      endpoint.handOverIfDown();
    }
  }

  /** The node is healthy, and has written nothing this time. */
  private void missedDeadline(Batch batch, RefusedException refusal, HttpResponse<byte[]> answer) {
    calls.clocks().missed(answer);
    if (batch.isDoubtful() && batch.attempts().orElseThrow().missedDeadline()) {
      batch.lines().forEach(Line::clearDoubt);
    }
    if (!slack.missed(took)) {
      health.fail();
    }
    notTaken(batch, refusal);
  }

  /**
   * Whether smaller batches may succeed. Besides a bad line, the cause may be a limit: a batch in a
   * lane is one commit, which may replace only so many bytes.
   */
  private static boolean maySucceedInPart(Batch batch, RefusedException refusal) {
    return Calls.mayBeDueToOneLine(refusal)
        || (batch.lane().isPresent() && refusal.status() == Calls.LIMIT_REACHED);
  }

  /**
   * Handles a response with a result for each line. The first pass records the results and the
   * node's health. Only the second completes the writes, which runs the application's callbacks.
   */
  private void answered(Batch batch, List<LineResult> answers, HttpResponse<byte[]> response) {
    boolean failing = false;
    for (int i = 0; i < answers.size(); i++) {
      Line line = batch.lines().get(i);
      RefusedException refusal = answers.get(i).refusal();
      if (refusal == null) {
        // Record all results first, so that a slow callback cannot time out the others.
        line.recordResponse(answers.get(i).body(), Levels.missed(response).orElse(null));
      } else {
        failing |= Calls.isTemporary(refusal);
      }
    }
    if (failing) {
      health.fail();
    } else {
      health.succeeded();
    }
    for (int i = 0; i < answers.size(); i++) {
      Line line = batch.lines().get(i);
      RefusedException refusal = answers.get(i).refusal();
      if (refusal == null) {
        line.done();
        continue;
      }
      if (batch.hasFailedOver()) {
        // An earlier attempt may have succeeded, so the write ends as unconfirmed.
        line.refused(refusal);
        continue;
      }
      if (batch.lane().isPresent()) {
        // The node repeats the results of a number, so this is the result of every attempt.
        line.clearDoubt();
      }
      if (Calls.isTemporary(refusal)) {
        refusedTemporarily(Batch.of(List.of(line)), refusal);
      } else {
        line.refused(refusal);
      }
    }
  }

  private void refusedTemporarily(Batch batch, RefusedException refusal) {
    if (Calls.isDoubtful(refusal)) {
      doubtful(batch, refusal);
    } else {
      notTaken(batch, refusal);
    }
  }

  /** Handles a batch that the node may have taken. */
  private void doubtful(Batch batch, Throwable why) {
    batch.lines().forEach(line -> line.doubt(why));
    if (batch.lane().isPresent()) {
      endpoint.repeat(batch);
    } else if (batch.lines().getFirst().needsLane()) {
      // This is one line of an answered request. Under a new number, it could count twice.
      batch.lines().forEach(Line::giveUp);
    } else {
      endpoint.keep(batch.lines());
      endpoint.handOverIfDown();
    }
  }

  /**
   * Handles a batch that the node did not take this time. An earlier attempt may have succeeded.
   */
  private void notTaken(Batch batch, Throwable why) {
    batch.lines().forEach(line -> line.notTaken(why));
    if (batch.isDoubtful()) {
      endpoint.repeat(batch);
    } else {
      batch.lane().ifPresent(Lane::refused);
      endpoint.keep(batch.lines());
      endpoint.handOverIfDown();
    }
  }
}
