package io.parley.client.internal.write;

import io.parley.client.internal.http.BatchRequest;
import io.parley.client.internal.http.Lane;
import io.parley.client.internal.http.Lanes;
import io.parley.client.internal.http.Route;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes that go to a node in one request.
 *
 * @param lane numbers the request. It is empty before the batch is sent, and for lines that have
 *     identities or keys of their own
 */
record Batch(List<Line> lines, Optional<Lane> lane) implements BatchRequest {
  static Batch of(List<Line> lines) {
    return new Batch(lines, Optional.empty());
  }

  boolean isEmpty() {
    return lines.isEmpty();
  }

  /**
   * Whether the node may have taken the batch in its lane. If so, a retry must send it unchanged.
   * The lines of such a batch became doubtful together, so the first stands for all.
   */
  boolean isDoubtful() {
    return lane.isPresent() && !lines.isEmpty() && lines.getFirst().isDoubtful();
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
    // The node stores the response, and only the stamps of registers are read here.
    return lane.map(own -> Map.of(Lane.HEADER, own.header(), "Prefer", "return=minimal"))
        .orElse(Map.of());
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
   * @param lost takes the writes that can no longer be retried safely
   */
  Batch sentTo(Route.Target target, Lanes lanes, Consumer<Line> lost) {
    boolean unchanged = isDoubtful();
    List<Line> sent = new ArrayList<>(lines.size());
    for (Line line : lines) {
      if (!line.mayGoTo(target)) {
        lost.accept(line);
      } else if (line.sentTo(target) || unchanged) {
        sent.add(line);
      }
    }
    return unchanged || sent.isEmpty() || !sent.getFirst().needsLane()
        ? new Batch(sent, lane)
        : new Batch(sent, Optional.of(lanes.take(target.name())));
  }

  @Override
  public byte[] body() {
    ByteArrayOutputStream body =
        new ByteArrayOutputStream(lines.stream().mapToInt(Line::size).sum());
    lines.forEach(line -> line.writeTo(body));
    return body.toByteArray();
  }
}
