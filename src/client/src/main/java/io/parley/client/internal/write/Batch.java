package io.parley.client.internal.write;

import io.parley.client.internal.http.Attempts;
import io.parley.client.internal.http.BatchRequest;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Lane;
import io.parley.client.internal.http.Route;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes that go to a node in one request.
 *
 * @param attempts those of its request in a lane. It is empty before the batch is sent, and for
 *     lines that have identities or keys of their own
 */
record Batch(List<Line> lines, Optional<Attempts> attempts) implements BatchRequest {
  static Batch of(List<Line> lines) {
    return new Batch(lines, Optional.empty());
  }

  Optional<Lane> lane() {
    return attempts.map(Attempts::lane);
  }

  boolean hasFailedOver() {
    return attempts.filter(Attempts::hasFailedOver).isPresent();
  }

  /** Whether it has waited too long for its node. */
  boolean isOverdue() {
    return lines.stream().anyMatch(line -> line.hasWaited(Route.SILENT));
  }

  /** As {@link Line#mayLeaveSlowNode}, for all its open writes. */
  boolean mayLeaveSlowNode() {
    return attempts.map(Attempts::canFailOver).orElse(true)
        && lines.stream().allMatch(line -> line.isDone() || line.mayLeaveSlowNode());
  }

  /** The time after which all its writes have certainly ended. */
  Duration timeUntilDone() {
    return Calls.PAUSE.plusNanos(
        lines.stream().filter(line -> !line.isDone()).mapToLong(Line::nanosLeft).max().orElse(0));
  }

  boolean isEmpty() {
    return lines.isEmpty();
  }

  /**
   * Whether a node may have taken the batch in its lane. If so, a retry must send it unchanged. The
   * lines of such a batch became doubtful together, so the first stands for all.
   */
  boolean isDoubtful() {
    return attempts.isPresent() && !lines.isEmpty() && lines.getFirst().isDoubtful();
  }

  /** Whether all its writes have ended. */
  boolean isDone() {
    return lines.stream().allMatch(Line::isDone);
  }

  @Override
  public boolean isAtomic() {
    return lines.getFirst().isAtomic() && !lines.getFirst().isGroup();
  }

  @Override
  public Map<String, String> headers() {
    Map<String, String> headers = new HashMap<>();
    if (attempts.isPresent()) {
      headers.putAll(attempts.get().headers());
      // The node stores the response, and only the stamps of registers are read here.
      headers.put("Prefer", "return=minimal");
    }
    return headers;
  }

  @Override
  public Duration timeLeft() {
    return Duration.ofNanos(
        lines.stream()
            .filter(line -> !line.isDone())
            .min(Comparator.comparing(Line::timeout).reversed().thenComparingLong(Line::nanosLeft))
            .map(Line::nanosLeft)
            .orElse(0L));
  }

  /**
   * Assigns the writes to this node, and returns those to send now. Writes that have timed out are
   * left out, except from a doubtful batch, whose body must stay the same for its number.
   *
   * @param slack how long the request may take until the node stamps it
   */
  Batch sentTo(Route.Target target, Duration slack, Calls calls) {
    if (isDoubtful()) {
      if (!attempts.orElseThrow().retryAt(target.name(), slack)) {
        giveUp(calls);
        return of(List.of());
      }
      lines.forEach(line -> line.sentTo(target));
      return this;
    }
    List<Line> sent = new ArrayList<>(lines.size());
    for (Line line : lines) {
      if (!line.mayGoTo(target)) {
        of(List.of(line)).giveUp(calls);
      } else if (line.sentTo(target)) {
        sent.add(line);
      }
    }
    Batch batch = of(sent);
    if (sent.isEmpty() || !sent.getFirst().needsLane()) {
      return batch;
    }
    // A node takes over only separate writes and groups.
    return new Batch(
        sent, Optional.of(new Attempts(calls, target.name(), batch.isAtomic() ? null : slack)));
  }

  /** Ends the writes on another thread, because the application's callbacks follow. */
  void giveUp(Calls calls) {
    attempts.ifPresent(Attempts::abandon);
    calls.threads().execute(() -> lines.forEach(Line::giveUp));
  }

  @Override
  public byte[] body() {
    ByteArrayOutputStream body =
        new ByteArrayOutputStream(lines.stream().mapToInt(Line::size).sum());
    lines.forEach(line -> line.writeTo(body));
    return body.toByteArray();
  }
}
