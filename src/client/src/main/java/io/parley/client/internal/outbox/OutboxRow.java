package io.parley.client.internal.outbox;

import io.parley.client.internal.http.BatchJson;
import io.parley.client.internal.operation.Append;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.write.Write;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row of the outbox. An append with a stream, key or identity is stored as its line of a batch,
 * so existing tables need no new columns.
 *
 * @param written when the row was made, since 1970: in milliseconds for a plain append, but in
 *     microseconds for an {@link OrderedWrite}
 */
public record OutboxRow(String id, long written, String mediaType, byte[] payload) {
  /**
   * Begins the column {@code node} of a row that is sent with an identity. A stored claim without
   * it names a node that may have the row under an idempotency key.
   */
  static final String IDENTIFIED = "identified:";

  /** The {@code node} of such a row while no node is chosen. */
  static final String UNCLAIMED = IDENTIFIED + "any";

  private static final String BATCH_LINE = "application/vnd.parley.outbox+json";

  public static OutboxRow of(Append append) {
    String id = Append.newId();
    long now = System.currentTimeMillis();
    // A payload of a reserved type is wrapped too, or it would be taken for a line.
    return !append.isPlain()
            || List.of(BATCH_LINE, OrderedWrite.MEDIA_TYPE).contains(append.mediaType())
        ? new OutboxRow(
            id,
            now,
            BATCH_LINE,
            BatchJson.line(append.identified(id)).getBytes(StandardCharsets.UTF_8))
        : new OutboxRow(id, now, append.mediaType(), append.bytes());
  }

  /** The {@code node} of a new row. */
  @Nullable String firstClaim() {
    if (mediaType.equals(OrderedWrite.MEDIA_TYPE)) {
      return OrderedClaim.NONE;
    }
    return isBatchLine() ? UNCLAIMED : null;
  }

  private boolean isBatchLine() {
    return mediaType.equals(BATCH_LINE);
  }

  /** The write for this claim. The row's id is its identity, or else its idempotency key. */
  Write write(String node) {
    if (isBatchLine()) {
      return Write.of(new Operation.StoredAppend(new String(payload, StandardCharsets.UTF_8)));
    }
    Append append = Append.plain(mediaType, payload);
    return Write.of(
        node.startsWith(IDENTIFIED) ? append.identified(id) : append.withIdempotencyKey(id));
  }
}
