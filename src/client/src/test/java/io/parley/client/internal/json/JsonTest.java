package io.parley.client.internal.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** JSON as nodes write it. */
class JsonTest {
  @Property(tries = 500)
  void everyTextComesBack(@ForAll String text, @ForAll String other) {
    assertEquals(text, Json.text(Json.quoted(text)));
    String object =
        "{ %s : [%s] , %s:{}}"
            .formatted(Json.quoted("a" + text), Json.quoted(other), Json.quoted("b"));
    assertEquals(Json.quoted(other), Json.items(Json.members(object).json("a" + text)).get(0));
  }

  @Test
  void whatIsWithinAValueStaysAsItWasWritten() {
    String deep = "[".repeat(100_000) + "]".repeat(100_000);
    JsonObject members =
        Json.members(
            "{\"a\": {\"x\" : 1.50, \"]\":\"}\"} ,\"b\":[ ],\"c\":-1e9, \"d\":" + deep + "}");
    assertEquals("{\"x\" : 1.50, \"]\":\"}\"}", members.json("a"));
    assertEquals(List.of(), Json.items(members.json("b")));
    assertEquals("-1e9", members.json("c"));
    assertEquals(deep, members.json("d"));
    assertEquals(List.of("1", "\"2,\"", "null"), Json.items("[1,\"2,\" , null]"));
    assertEquals("\u20ac/\n", Json.text("\"\\u20AC\\/\\n\""));
  }

  @Test
  void onlyAnUnescapedQuoteEndsAString() {
    List<String> strings = List.of("\"\"", "\"\\\\\"", "\"\\\"\"", "\"\\\\\\\",\"");
    assertEquals(strings, Json.items("[" + String.join(",", strings) + "]"));
  }
}
