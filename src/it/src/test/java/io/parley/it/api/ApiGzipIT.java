package io.parley.it.api;

import static io.parley.api.http.ContentCodings.gzip;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compressed requests, both to the routes that bypass JAX-RS and to the others. */
@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
class ApiGzipIT extends ApiTest {
  private static final byte[] TWO_LINES = gzip(bytes("{\"n\":1}\n{\"n\":2}\n"));

  private final String id = "z" + UUID.randomUUID();
  private final String entries = "/streams/" + id + "/entries";

  private Answer post(String path, String type, byte[] body) {
    return api.call("POST", path, body, "Content-Type", type, "Content-Encoding", "gzip");
  }

  private static byte[] joined(byte[] one, byte[] other) {
    return ByteBuffer.allocate(one.length + other.length).put(one).put(other).array();
  }

  @Test
  void linesBatchesAndCloudEventsAreDecompressed() {
    long before = entries();
    post(entries, LINES, joined(TWO_LINES, TWO_LINES)).is(201);
    post("/log/entries", LINES, TWO_LINES).is(201);
    byte[] batch = gzip(bytes("{\"op\":\"append\",\"stream\":\"" + id + "\",\"json\":1}\n"));
    post("/batch", LINES, batch).is(200);
    post("/batch?atomic=true", LINES, batch).is(200);
    post(
            "/streams/" + id + "/events",
            "application/cloudevents-batch+json",
            gzip(
                bytes("[{\"specversion\":\"1.0\",\"source\":\"/a\",\"id\":\"1\",\"type\":\"b\"}]")))
        .is(201);
    api.chunked(
            "POST",
            entries,
            new ByteArrayInputStream(TWO_LINES),
            "Content-Type",
            LINES,
            "Content-Encoding",
            "gzip")
        .is(201);
    assertEquals(before + 11, entries());
  }

  @Test
  void theLimitAppliesAfterDecompression() {
    byte[] largest = new byte[256 << 10];
    new Random(1).nextBytes(largest);
    JsonObject entry = post(entries, "a/b", gzip(largest)).is(201).json();
    String path = "/log/entries/" + entry.getString("origin") + "/" + entry.get("sequence");
    assertArrayEquals(largest, api.get(path).is(200).body());
    assertNull(fault(post(entries, "a/b", gzip(new byte[largest.length + 1])), 413, "too-large"));
    assertNull(fault(post("/batch", LINES, gzip(new byte[5 << 20])), 413, "too-large"));
  }

  @Test
  void aBodyThatIsNotWholeWritesNothing() {
    long before = entries();
    assertRefused("truncated", Arrays.copyOf(TWO_LINES, TWO_LINES.length - 1));
    assertRefused("followed by other bytes", joined(TWO_LINES, bytes("{}\n")));
    assertRefused("not gzip", bytes("{}\n"));
    assertRefused("got gzip, want", gzip(TWO_LINES));
    assertEquals(before, entries());
  }

  private void assertRefused(String cause, byte[] body) {
    Answer refused = post(entries, LINES, body);
    assertNull(fault(refused, 400, "serialisation"));
    assertTrue(refused.text().contains(cause), refused::text);
  }
}
