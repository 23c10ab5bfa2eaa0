package io.parley.local;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.example.ThreeReplicas;
import io.parley.replica.RegisterCell;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalNetworkTest {
  private static final long NOW = 1_700_000_000_000_000L;

  private final LocalNetwork network = new LocalNetwork(NOW, 7);

  @Test
  void theExampleEndsWithThreeEqualNodes() {
    PrintStream before = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    try {
      System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
      ThreeReplicas.main(new String[0]);
    } finally {
      System.setOut(before);
    }
    List<String> lines = printed.toString(StandardCharsets.UTF_8).lines().toList();
    assertEquals(8, lines.size(), lines::toString);
    String a = lines.get(5).replace("a:", "");
    assertTrue(a.contains("entries 1, visits 5"), a);
    assertEquals(a, lines.get(6).replace("b:", ""));
    assertEquals(a, lines.get(7).replace("c:", ""));
    assertNotEquals(a, lines.get(3).replace("c:", ""));
  }

  @Test
  void aNodeThatStartsAgainGoesOnWithWhatItsStoreHolds() {
    MemoryStore store = new MemoryStore();
    byte[] value = {1, 2};
    network.join("a", store).write(batch -> batch.put("motd", "text/plain", value));
    LocalNode again = network.join("a", store);
    assertArrayEquals(value, again.register("motd").orElseThrow().value());
    again.write(batch -> batch.delete("motd"));
    assertTrue(again.register("motd").isEmpty());
    assertEquals(1, again.state().origins().size());
  }

  @Test
  void whatFailsChangesNothing() {
    LocalNode a = network.join("a");
    assertThrows(
        IllegalArgumentException.class,
        () ->
            a.write(
                batch -> {
                  batch.increment("visits", 1);
                  return batch.increment("", 1);
                }));
    assertEquals(0, a.counter("visits").value().signum());
    a.write(batch -> batch.increment("visits", 1));
    assertEquals(1, a.counter("visits").value().intValue());
  }

  @Test
  void anExpiredRegisterIsHiddenAtOnceAndRoundsRemoveItsCell() {
    MemoryStore store = new MemoryStore();
    LocalNode node = network.join("a", store);
    network.join("b");
    long expires = network.time() + 1_000_000;
    node.write(batch -> batch.put("r", "text/plain", new byte[1], expires));
    assertTrue(node.register("r").isPresent());
    network.advanceTo(expires);
    assertTrue(node.register("r").isEmpty());
    // A tombstone stays for a minute.
    for (int i = 0; i < 130; i++) {
      network.round();
    }
    assertEquals(List.of(), store.named(RegisterCell.KIND, "r"));
  }
}
