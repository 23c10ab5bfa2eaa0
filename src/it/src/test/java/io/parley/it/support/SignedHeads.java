package io.parley.it.support;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.tlog.Policy;
import io.parley.tlog.ProvedEntry;
import io.parley.tlog.Receipt;
import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks a node's signed heads. */
public final class SignedHeads {
  private SignedHeads() {}

  /**
   * Waits until heads cover every entry, and verifies the receipts of each log's first and last
   * one.
   *
   * @return the items of {@code GET /tlog} by origin
   */
  public static Map<String, JsonObject> awaitAll(NodeClient node) {
    Map<String, Long> sizes =
        node.entriesAndCorrections().stream()
            .collect(Collectors.groupingBy(LogEntry::origin, Collectors.counting()));
    Map<String, JsonObject> logs = new HashMap<>();
    eventually(
        "every log is signed",
        () -> {
          logs.putAll(logs(node));
          assertEquals(sizes.keySet(), logs.keySet());
          // Read each time, because a further custodian may sign meanwhile.
          Policy policy = Policy.parse(text(node, "/tlog/policy?quorum=none"));
          sizes.forEach(
              (origin, size) -> {
                assertEquals(0, logs.get(origin).getInt("unsigned"), origin);
                verify(node, origin, 0, policy);
                assertEquals(size, verify(node, origin, size - 1, policy).signed().head().size());
              });
        });
    return logs;
  }

  /** Waits until a head covers the log that the node writes, and returns that log's item. */
  public static JsonObject awaitOwn(NodeClient node) {
    return eventually(
        "its own log is signed",
        () -> logs(node).get(node.origin()),
        log -> log.getInt("unsigned") == 0);
  }

  private static Map<String, JsonObject> logs(NodeClient node) {
    return node
        .call("GET", "/tlog?limit=100", null, null)
        .expect(200)
        .json()
        .getJsonArray("items")
        .getValuesAs(JsonObject.class)
        .stream()
        .collect(Collectors.toMap(log -> log.getString("origin"), log -> log));
  }

  /** Fetches an entry's receipt and verifies it. */
  public static ProvedEntry verify(NodeClient node, String origin, long sequence, Policy policy) {
    return Receipt.parse(text(node, "/log/entries/" + origin + "/" + sequence + "/receipt"))
        .verify(policy);
  }

  private static String text(NodeClient node, String path) {
    return node.call("GET", path, null, null).expect(200).body();
  }
}
