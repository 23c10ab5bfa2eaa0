package io.parley.client.internal.write;

import io.parley.client.RefusedException;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Levels;
import io.parley.client.internal.http.Route;
import java.net.http.HttpResponse;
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
 *   <li>If it is <b>doubtful</b>, because the node may have taken it, it is retried only if a key
 *       or an identity makes that safe.
 *   <li>If one line may have caused the refusal of the whole batch, the lines are retried in halves
 *       until that line is alone.
 * </ul>
 */
record BatchOutcomes(Calls calls, Endpoint endpoint, Health health) {
  /** Handles the end of a request, which has either a response or a failure. */
  void ended(
      Batch batch,
      Route.Target target,
      @Nullable HttpResponse<byte[]> answer,
      @Nullable Throwable failure) {
    // The endpoint cancels old requests after the node has recovered, so this does not mark it as
    // down.
    if (failure instanceof CancellationException) {
      doubtful(batch, failure);
    } else if (answer == null) {
      failed(batch, Objects.requireNonNull(failure));
    } else if (answer.statusCode() == 200 || Levels.missed(answer).isPresent()) {
      List<LineResult> answers;
      try {
        answers = LineResult.all(calls, answer, batch);
      } catch (RuntimeException e) {
        failed(batch, e);
        return;
      }
      endpoint.route().hit();
      answered(batch, answers, answer);
    } else {
      refused(batch, target, answer);
    }
  }

  /**
   * Handles the late response to a request whose writes were also sent to another node. It
   * completes the writes that have succeeded, and leaves the rest to that other attempt.
   */
  static void endedAfterHedge(Calls calls, Batch batch, HttpResponse<byte[]> response) {
    if (response.statusCode() != 200) {
      return;
    }
    List<LineResult> answers;
    try {
      answers = LineResult.all(calls, response, batch);
    } catch (RuntimeException malformed) {
      return;
    }
    for (int i = 0; i < answers.size(); i++) {
      if (answers.get(i).refusal() == null) {
        batch.lines().get(i).recordResponse(answers.get(i).body(), null);
        batch.lines().get(i).done();
      }
    }
  }

  private void failed(Batch batch, Throwable failure) {
    health.fail();
    if (Calls.neverArrived(failure)) {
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
      notTaken(batch, refusal);
    } else if (Calls.isTemporary(refusal)) {
      health.fail();
      refusedTemporarily(batch, refusal);
    } else if (lines.size() == 1 || !maySucceedInPart(batch, refusal) || batch.isDoubtful()) {
      // Halves cannot help here, or are not allowed: a doubtful batch must stay unchanged.
      lines.forEach(line -> line.refused(calls.failures().copy(refusal)));
    } else {
      // The node applied no line. Retry in halves to isolate the cause.
      lines.forEach(line -> line.halveBatch(lines.size(), refusal));
      endpoint.keep(lines);
      endpoint.handOverIfDown();
    }
  }

  /**
   * Whether smaller batches may succeed. Besides a bad line, the cause may be a limit: a batch with
   * a key is one commit, which may replace only so many bytes.
   */
  private static boolean maySucceedInPart(Batch batch, RefusedException refusal) {
    return Calls.mayBeDueToOneLine(refusal)
        || (batch.key().isPresent() && refusal.status() == Calls.LIMIT_REACHED);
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
        String body = answers.get(i).body();
        line.recordResponse(
            body,
            Levels.missed(response)
                .map(missed -> calls.failures().ofOneWrite(missed, body))
                .orElse(null));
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
      if (batch.key().isPresent()) {
        // The node repeats the results of a key, so this is the result of every attempt.
        line.clearDoubt();
      }
      if (Calls.isTemporary(refusal)) {
        refusedTemporarily(Batch.of(line), refusal);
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
    boolean keyed = batch.key().isPresent();
    List<Line> again = batch.lines().stream().filter(line -> line.doubt(why, keyed)).toList();
    if (keyed) {
      endpoint.repeat(batch);
    } else {
      endpoint.keep(again);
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
      endpoint.keep(batch.lines());
      endpoint.handOverIfDown();
    }
  }
}
