package io.parley.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.testing.InMemoryCluster;
import jakarta.json.bind.JsonbException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Codecs for JSON. */
public class CodecTest {
  public record Item(String name, int count) {}

  public record Box<T>(T content) {}

  private static final Item TEA = new Item("tea", 2);

  private static <T> void assertRoundTrip(String json, T value, JsonType<T> type) {
    Codec<T> codec = Codec.json(type);
    assertEquals("application/json", codec.mediaType());
    assertEquals(json, new String(codec.encode(value), UTF_8).replace('"', '\''));
    assertEquals(value, codec.decode(codec.encode(value)));
  }

  @Test
  void elementsKeepTheirTypes() {
    assertRoundTrip("[{'count':2,'name':'tea'}]", List.of(TEA), new JsonType<List<Item>>() {});
    assertRoundTrip("[]", List.of(), new JsonType<List<Item>>() {});
    assertRoundTrip("{'tea':2}", Map.of("tea", 2), new JsonType<Map<String, Integer>>() {});
    assertRoundTrip("[7]", Set.of(7L), new JsonType<Set<Long>>() {});
    assertRoundTrip(
        "{'ada':[{'count':2,'name':'tea'}]}",
        Map.of("ada", List.of(TEA)),
        new JsonType<Map<String, List<Item>>>() {});
  }

  @Test
  void aWildcardIsReadAsItsBound() {
    assertRoundTrip(
        "[{'count':2,'name':'tea'}]", List.of(TEA), new JsonType<List<? extends Item>>() {});
  }

  @Test
  void anApplicationsOwnTypeMayBeGeneric() {
    assertRoundTrip(
        "{'content':{'count':2,'name':'tea'}}", new Box<>(TEA), new JsonType<Box<Item>>() {});
  }

  @Test
  void aRegisterHoldsAList() {
    Codec<List<Item>> items = Codec.json(new JsonType<>() {});
    try (InMemoryCluster cluster = InMemoryCluster.start(1)) {
      Register<List<Item>> cart = cluster.client().register("cart", items);
      cart.put(List.of(TEA));
      assertEquals(List.of(TEA), cart.get().orElseThrow().value());
    }
  }

  @Test
  <T> void aTypeVariableIsRefusedAtAnyDepth() {
    assertRefused("type variable", () -> Codec.json(new JsonType<T>() {}));
    assertRefused("type variable", () -> Codec.json(new JsonType<Map<String, List<T>>>() {}));
    assertRefused("type variable", () -> Codec.json(new JsonType<List<? extends T>>() {}));
    assertRefused("type variable", () -> Codec.json(new JsonType<T[]>() {}));
  }

  record Hidden(String name) {}

  @Test
  void theFailureForARecordThatIsNotPublicSaysToMakeItPublic() {
    Codec<Hidden> one = Codec.json(Hidden.class);
    Codec<List<Hidden>> list = Codec.json(new JsonType<List<Hidden>>() {});
    for (Executable call :
        List.<Executable>of(
            () -> one.encode(new Hidden("tea")),
            () -> one.decode("{\"name\":\"tea\"}".getBytes(UTF_8)),
            () -> list.encode(List.of(new Hidden("tea"))))) {
      String message = assertThrows(JsonbException.class, call).getMessage();
      assertTrue(message.contains("Hidden") && message.contains("make it public"), message);
    }
    Executable broken = () -> Codec.json(Item.class).decode("{".getBytes(UTF_8));
    assertFalse(assertThrows(JsonbException.class, broken).getMessage().contains("public"));
  }

  private static class ListOf<E> extends JsonType<List<E>> {}

  @Test
  @SuppressWarnings({"rawtypes", "unchecked"}) // The raw type is the mistake under test.
  void aRawOrIndirectSubclassIsRefused() {
    assertRefused("direct subclass", () -> Codec.json(new JsonType() {}));
    assertRefused("direct subclass", () -> Codec.json(new ListOf<Item>() {}));
  }

  private static void assertRefused(String reason, Executable creation) {
    String message = assertThrows(IllegalArgumentException.class, creation).getMessage();
    assertTrue(message.contains(reason), message);
  }
}
