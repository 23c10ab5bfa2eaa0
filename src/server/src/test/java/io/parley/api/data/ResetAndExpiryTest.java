package io.parley.api.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.RightsFormat;
import io.parley.api.text.Times;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.Counters;
import io.parley.replica.MaxCell;
import io.parley.replica.Replicas;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Resets and expiry through batch lines, on a node with room for two names. */
class ResetAndExpiryTest {
  private static final String ADD = "{'op':'increment','name':'c','by':7}";
  private static final String RESET = "{'op':'resetCounter','name':'c'}";
  private static final String RAISE = "{'op':'raise','name':'m','value':9}";
  private static final String RESET_MAXIMUM = "{'op':'resetMaximum','name':'m'}";
  private static final String PUT = "{'op':'put','name':'r','text':'x','expires':'1s','key':'p'}";

  private ValuesNode node;

  @BeforeEach
  void open(@TempDir Path folder) {
    node = new ValuesNode(folder, Map.of("parley.max-names", "2"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void resetsWorkAtTheLimitAndFreeTheirNames() {
    node.batch(true, ADD, RAISE);
    node.line(507, PUT);
    node.line(200, "{'op':'resetCounter','name':'new'}");
    assertEquals(Set.of("name"), node.line(200, RESET).keySet());
    assertFalse(DataTypes.COUNTER.exists(node.data, "c"));
    node.line(200, PUT);
    node.line(507, ADD);
    assertEquals(Set.of("name"), node.line(200, RESET_MAXIMUM).keySet());
    assertEquals(Set.of("name"), node.line(200, RESET_MAXIMUM).keySet());
    assertEquals("3", node.line(200, "{'op':'raise','name':'m','value':3}").getString("value"));
  }

  @Test
  void aResetRemovesWhatCameBeforeItAndOnlyOnce() {
    String keyed = "{'op':'resetCounter','name':'c','key':'k'}";
    JsonObject first = node.batch(true, ADD, ADD, keyed, ADD).get(2).getJsonObject("body");
    assertEquals(first, node.line(200, keyed));
    assertThrows(
        CompletionException.class,
        () -> node.batch(true, RESET, "{'op':'delete','name':'r','ifMatch':'*'}"));
    assertEquals("14", node.line(200, ADD).getString("value"));
  }

  @Test
  void rightsAndTheLogsCountersRefuse() {
    node.line(409, "{'op':'resetCounter','name':'events'}");
    node.line(409, "{'op':'resetCounter','name':'activity'}");
    node.batch(true, ADD, RAISE);
    node.rights = RightsFormat.of(Map.of("readNames", List.of("m"), "writeNames", List.of("c")));
    node.line(403, RESET_MAXIMUM);
    assertEquals(Set.of("name"), node.line(200, RESET).keySet());
  }

  @Test
  void aWriteReportsOnlyAnExpiryThatItDrops() {
    String plain = "{'op':'put','name':'r','text':'y'}";
    String expiring = "{'op':'put','name':'r','text':'y','expires':'1s'}";
    node.line(200, expiring);
    JsonObject renewed = node.line(200, expiring);
    assertFalse(renewed.containsKey("droppedExpiry"));
    assertEquals(renewed.get("expires"), node.line(200, plain).get("droppedExpiry"));
    assertFalse(node.line(200, plain).containsKey("droppedExpiry"));
    node.line(200, expiring);
    node.now += 2_000_000;
    assertFalse(node.line(200, plain).containsKey("droppedExpiry"));

    node.line(200, expiring);
    node.rights = RightsFormat.of(Map.of("readNames", List.of("m"), "writeNames", List.of("r")));
    assertFalse(node.line(200, plain).containsKey("droppedExpiry"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'op':'add','name':'s','member':'ann'",
        "{'op':'putEntry','name':'s','entry':'ann','text':'y'"
      })
  void aWriteOfASetOrMapReportsOnlyAnExpiryThatItDrops(String start) {
    String plain = start + "}";
    String expiring = start + ",'expires':'1s'}";
    String earlier = node.line(200, expiring).getString("stamp");
    JsonObject renewed = node.line(200, expiring);
    assertFalse(renewed.containsKey("droppedExpiry"));
    JsonObject rival = node.line(200, start + ",'replaces':'" + earlier + "'}");
    assertFalse(rival.containsKey("droppedExpiry"));
    assertEquals(renewed.get("expires"), node.line(200, plain).get("droppedExpiry"));
    assertFalse(node.line(200, plain).containsKey("droppedExpiry"));
    node.line(200, expiring);
    node.now += 2_000_000;
    assertFalse(node.line(200, plain).containsKey("droppedExpiry"));

    node.line(200, expiring);
    node.rights = RightsFormat.of(Map.of("readNames", List.of("m"), "writeNames", List.of("s")));
    assertFalse(node.line(200, plain).containsKey("droppedExpiry"));
  }

  @Test
  void aRegisterIsAbsentFromTheMicrosecondOfItsExpiry() {
    JsonObject written = node.line(200, PUT);
    assertEquals(Times.rfc3339(node.now + 1_000_000), written.getString("expires"));
    String create = "{'op':'put','name':'r','text':'y','ifNoneMatch':'*'}";
    node.now += 999_999;
    assertEquals(written, node.line(200, PUT), "a retry does not renew it");
    node.line(409, PUT.replace("1s", "2s"));
    node.line(412, create);
    assertTrue(DataTypes.REGISTER.exists(node.data, "r"));
    assertEquals(List.of("r"), node.names(DataTypes.REGISTER, "", "", 9).items());
    node.now++;
    assertFalse(DataTypes.REGISTER.exists(node.data, "r"));
    assertEquals(List.of(), node.names(DataTypes.REGISTER, "", "", 9).items());
    node.line(412, "{'op':'delete','name':'r','ifMatch':'" + written.getString("stamp") + "'}");
    assertFalse(node.line(200, create).containsKey("expires"));
  }

  @Test
  void pagesSkipWhatWasReset() {
    Replicas.write(
        node.replica,
        batch -> {
          for (String name : List.of("a", "b", "c", "d", "f")) {
            batch.increment(name, 1);
            MaxCell.raise(batch, name, 1);
            Counters.reset(batch, name);
            MaxCell.reset(batch, name);
          }
          List.of("b", "d").forEach(name -> batch.increment(name, 1));
          List.of("b", "events").forEach(name -> MaxCell.raise(batch, name, 0));
        });
    for (int max = 1; max < 5; max++) {
      assertEquals(List.of("activity", "events", "b", "d"), all(DataTypes.COUNTER, max));
      assertEquals(List.of("b", "events"), all(DataTypes.MAXIMUM, max));
    }
  }

  private List<String> all(DataType<?> type, int max) {
    List<String> names = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent(); ) {
      NamedPage<String> page = node.names(type, "", after.get(), max);
      names.addAll(page.items());
      after = page.next();
    }
    return names;
  }
}
