package io.parley.api.stream;

import io.parley.api.http.Cursor;
import io.parley.api.problem.RequestException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.CursorText;
import io.parley.replica.Limits;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A feed position as text. It is a version vector, so it is valid on every node. The encoding is
 * canonical: each vector has exactly one accepted text.
 */
public final class FeedCursor {

  /**
   * The length limit of a cursor. In {@code CursorText}, an origin takes a length byte, the node
   * id, the incarnation and up to 9 bytes of version. Base64 adds a third, and the first 4
   * characters allow for the format byte.
   */
  private static final int MAX_CHARS =
      4 + Limits.MAX_ORIGINS * (1 + Origin.MAX_NODE_ID_LENGTH + Long.BYTES + 9) * 4 / 3;

  /** The fewest characters that one origin adds to a cursor: ten bytes in base64, rounded down. */
  public static final int MIN_ORIGIN_CHARS = 13;

  private FeedCursor() {}

  public static String encode(VersionVector vector) {
    return CursorText.encode(vector);
  }

  /**
   * Reads what {@link #encode} writes, and nothing else.
   *
   * @param text null: the beginning
   * @throws RequestException if the text is not a cursor
   */
  public static VersionVector decode(@Nullable String text) {
    if (text == null) {
      return VersionVector.EMPTY;
    }
    try {
      VersionVector vector = CursorText.decode(ByteBuffer.wrap(Cursor.bytes(text, MAX_CHARS)));
      if (encode(vector).equals(text)) {
        return vector;
      }
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw Cursor.notOne(text);
    }
    throw Cursor.notOne(text);
  }

  /** The cursor at which an event stream starts. */
  public static VersionVector position(String after, String lastEventId) {
    return FeedPosition.parse(after, lastEventId).cursor();
  }
}
