package io.parley.client;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Writes that go to a node in one request.
 *
 * @param key the idempotency key of the whole batch; if empty, each line decides whether it may be
 *     retried
 */
record Batch(List<Line> lines, Optional<String> key) {
  boolean isEmpty() {
    return lines.isEmpty();
  }

  /** Whether the node may have taken the batch. If so, a retry must send it unchanged. */
  boolean isDoubtful() {
    return key.isPresent() && !lines.isEmpty() && lines.get(0).isDoubtful();
  }

  /** Whether all its writes have ended. */
  boolean isDone() {
    return lines.stream().allMatch(Line::isDone);
  }

  /** The part of the batch to send to this node now. */
  Batch sentTo(URI node) {
    return isDoubtful()
        ? this
        : new Batch(lines.stream().filter(line -> line.sentTo(node)).toList(), key);
  }

  byte[] body() {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    lines.forEach(line -> body.writeBytes(line.json()));
    return body.toByteArray();
  }
}
