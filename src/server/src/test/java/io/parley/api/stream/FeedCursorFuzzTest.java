package io.parley.api.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.parley.api.problem.RequestException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** Fuzzes the cursors that callers send as bodies. Each must be read or refused with a reason. */
class FeedCursorFuzzTest {
  /** The input counts as a cursor's text, and as the bytes inside a cursor. */
  @FuzzTest
  void aCursorIsReadOrRefused(byte[] input) {
    for (String text :
        List.of(
            new String(input, StandardCharsets.UTF_8),
            Base64.getUrlEncoder().withoutPadding().encodeToString(input))) {
      try {
        assertEquals(text, FeedCursor.encode(FeedCursor.decode(text)));
      } catch (RequestException e) {
        assertFalse(e.getMessage().isEmpty());
      }
    }
  }
}
