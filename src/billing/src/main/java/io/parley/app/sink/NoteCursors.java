package io.parley.app.sink;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.CursorText;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Encodes positions in the log for the records that are kept about a sink. Those records must stay
 * small, so a cursor keeps only its 64 largest origins.
 */
public final class NoteCursors {
  private static final int MAX_ORIGINS = 64;

  private NoteCursors() {}

  /** Keeps the origins with the most writes, because they tell two cursors apart best. */
  public static VersionVector sample(VersionVector cursor) {
    return VersionVector.of(
        cursor.asMap().entrySet().stream()
            .sorted(Map.Entry.<Origin, Long>comparingByValue().reversed())
            .limit(MAX_ORIGINS)
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  public static String encode(VersionVector cursor) {
    return CursorText.encode(sample(cursor));
  }

  public static VersionVector decode(String text) {
    return CursorText.decode(ByteBuffer.wrap(Base64.getUrlDecoder().decode(text)));
  }
}
