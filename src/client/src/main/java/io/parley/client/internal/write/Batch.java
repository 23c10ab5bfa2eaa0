package io.parley.client.internal.write;

import io.parley.client.internal.http.BatchRequest;
import io.parley.client.internal.http.Route;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes that go to a node in one request.
 *
 * @param key the idempotency key of the whole batch; if empty, each line decides whether it may be
 *     retried
 */
record Batch(List<Line> lines, Optional<String> key) implements BatchRequest {
  static Batch of(Line line) {
    return new Batch(List.of(line), Optional.empty());
  }

  boolean isEmpty() {
    return lines.isEmpty();
  }

  /**
   * Whether the node may have taken the batch under its key. If so, a retry must send it unchanged.
   * The lines of such a batch became doubtful together, so the first stands for all.
   */
  boolean isDoubtful() {
    return key.isPresent() && !lines.isEmpty() && lines.get(0).isDoubtful();
  }

  /** Whether all its writes have ended. */
  boolean isDone() {
    return lines.stream().allMatch(Line::isDone);
  }

  @Override
  public boolean isAtomic() {
    return lines.get(0).repetition() == Line.Repetition.ATOMIC;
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
   * left out, except from a doubtful batch, whose body must stay the same for its key.
   *
   * @param lost takes the writes that can no longer be retried safely
   */
  Batch sentTo(Route.Target target, Consumer<Line> lost) {
    boolean unchanged = isDoubtful();
    List<Line> sent = new ArrayList<>(lines.size());
    for (Line line : lines) {
      if (!line.mayGoTo(target)) {
        lost.accept(line);
      } else if (line.sentTo(target) || unchanged) {
        sent.add(line);
      }
    }
    return new Batch(sent, key);
  }

  @Override
  public byte[] body() {
    ByteArrayOutputStream body =
        new ByteArrayOutputStream(lines.stream().mapToInt(Line::size).sum());
    lines.forEach(line -> line.writeTo(body));
    return body.toByteArray();
  }
}
