package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.get;
import static io.parley.it.upgrade.Calls.items;
import static io.parley.it.upgrade.Calls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import jakarta.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The part of {@link SampleData} that has replaced loads and stored formulas. In both streams of
 * the view {@code costs}, the file {@code second.csv} has superseded {@code first.csv}. One stream
 * has ids, and the other has none. The costs are powers of two, so a total tells which rows count.
 */
@NullMarked
record SampleCosts(NodeClient node) {
  static final String VIEW = "/views/costs";
  private static final String WITH_IDS = "/streams/costs.ids";
  private static final String WITHOUT_IDS = "/streams/costs.plain";
  private static final List<String> STREAMS = List.of(WITH_IDS, WITHOUT_IDS);

  static final List<String> PATHS =
      List.of(
          WITH_IDS + "/loads",
          WITH_IDS + "/corrections",
          WITHOUT_IDS + "/loads",
          WITHOUT_IDS + "/corrections",
          VIEW + "/totals?window=month&by=stream&values=cost,price,growth");

  void write() {
    String view = "{'streams':['costs.*'],'time':'/day','values':{'cost':{'sum':'/cost'}}}";
    send(node, "PUT", VIEW, view).expect(201);
    store("price", "{'formula':'cost * 3','label':'List price','unit':'EUR'}");
    store("growth", "{'formula':'cost - previous(cost)'}");
    store("deleted", "{'formula':'cost * 2'}");
    node.call("DELETE", VIEW + "/formulas/deleted", null, null).expect(204);
    for (String stream : STREAMS) {
      load(stream, "first.csv", "", row(1, 1), row(2, 2), row(3, 4)).expect(200);
      // It keeps row 1, changes row 2, lacks row 3 and adds row 4.
      load(stream, "second.csv", "first.csv", row(1, 1), row(2, 8), row(4, 16)).expect(200);
    }
    assertEachStreamHas("25", "75");
  }

  /** Today's node knows which file counts and which entries it has, and applies the formula. */
  void assertLoadsAreReplacedAgain() {
    String[] third = {row(2, 32), row(5, 64)};
    for (String stream : STREAMS) {
      String refusal = load(stream, "third.csv", "first.csv", third).body();
      assertTrue(refusal.contains("has been superseded by second.csv"), refusal);
    }
    assertEachStreamHas("25", "75");
    for (String stream : STREAMS) {
      load(stream, "third.csv", "second.csv", third).expect(200);
    }
    assertEachStreamHas("96", "288");
  }

  private void store(String name, String formula) {
    send(node, "PUT", VIEW + "/formulas/" + name, formula).expect(204);
  }

  /** The id also gives the row its month. */
  private static String row(int id, int cost) {
    return "%d,acme,2020-0%d-05,%d\n".formatted(id, id, cost);
  }

  private Answer load(String stream, String file, String superseded, String... rows) {
    String options =
        "{'keyField':'customer'"
            + (stream.equals(WITH_IDS) ? ",'idField':'id'" : "")
            // The third file begins later than the second, whose first row it is meant to void.
            + (superseded.equals("second.csv") ? ",'force':true" : "")
            + (superseded.isEmpty() ? "}" : ",'supersede':'" + superseded + "'}");
    return Calls.load(
        node, stream, file, options, "id,customer,day,cost\n" + String.join("", rows));
  }

  private void assertEachStreamHas(String cost, String price) {
    JsonObject totals =
        eventually(
            "the totals",
            () -> get(node, VIEW + "/totals?by=stream&values=cost,price"),
            any -> true);
    assertEquals(
        List.of(cost + " " + price, cost + " " + price),
        items(totals).stream()
            .map(item -> item.getJsonObject("values"))
            .map(values -> values.getString("cost") + " " + values.getString("price"))
            .toList());
  }
}
