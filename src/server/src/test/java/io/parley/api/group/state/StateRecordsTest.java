package io.parley.api.group.state;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.problem.RequestException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StateRecordsTest {
  /** Each character of the state is one byte. */
  private static Map<String, String> read(String state, int chunk) throws IOException {
    Map<String, String> found = new HashMap<>();
    StateRecords records =
        new StateRecords("state", (key, value) -> found.put(key, new String(value, UTF_8)));
    byte[] bytes = state.getBytes(ISO_8859_1);
    for (int at = 0; at < bytes.length; at += chunk) {
      records.write(bytes, at, Math.min(chunk, bytes.length - at));
    }
    records.finish();
    return found;
  }

  @Test
  void recordsAreFoundBetweenGapsWhereverChunksEnd() throws IOException {
    String large = "x".repeat(200);
    String state = "PKV1\0\0\2\2a12\0\3\310\1\303\244" + large + "\0\1\0";
    for (int chunk = 1; chunk <= state.length(); chunk++) {
      assertEquals(Map.of("a", "12", "ä", large, "", ""), read(state, chunk));
    }
    assertEquals(Map.of(), read("", 1));
  }

  @Test
  void otherLayoutsAndHugeRecordsAreRefused() {
    for (String state :
        List.of("state", "PK", "PKV1\2", "PKV1\2\2a1", "PKV1\2\0\377", "PKV1" + "\200".repeat(9))) {
      String message = assertThrows(RequestException.class, () -> read(state, 3)).getMessage();
      assertTrue(message.contains("another layout"), message);
    }
    String message =
        assertThrows(RequestException.class, () -> read("PKV1\2\200\200\100", 3)).getMessage();
    assertTrue(message.contains("want at most " + StateRecords.MAX_BYTES), message);
  }

  @Test
  void aCodecReadsOnlyWhatItCanHaveWritten() {
    assertEquals(Optional.of("1.50"), StateCodec.of(null).decode(" 1.50".getBytes(UTF_8)));
    assertEquals(Optional.empty(), StateCodec.JSON.decode("tea".getBytes(UTF_8)));
    assertEquals(Optional.empty(), StateCodec.LONGS.decode("1.5".getBytes(UTF_8)));
    assertEquals(Optional.empty(), StateCodec.TEXT.decode(new byte[] {-1}));
    assertEquals(Optional.of("/w=="), StateCodec.of("bytes").decode(new byte[] {-1}));
    assertThrows(RequestException.class, () -> StateCodec.of("long"));
  }
}
