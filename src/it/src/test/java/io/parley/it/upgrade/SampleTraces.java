package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.get;
import static io.parley.it.upgrade.Calls.items;
import static io.parley.it.upgrade.Calls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The part of {@link SampleData} that has the traces of erased entries. Only a trace tells an
 * erased entry's period and its group in a statement, and 1.0.0 keeps traces only in the view's
 * index. A node that discarded that index before it had published them would give other totals and
 * accounts for the view {@code trips}.
 *
 * <p>The distances are powers of two, so a total tells which trips it has:
 *
 * <ul>
 *   <li>January's statement bills 1, 2, 4 and 8. They are gone, so the totals come from the
 *       statement.
 *   <li>Trip 2 was erased after the closing. It was alone in its group, so the totals leave it out.
 *   <li>So was trip 8, but it shares a group with 4. The totals include it, and say so.
 *   <li>Trip 16 was erased before the closing, and the late trip 32 before any supplement.
 *   <li>February is open. Its trip 64 is erased, and 128 is not.
 * </ul>
 */
@NullMarked
public record SampleTraces(NodeClient node) {
  private static final String VIEW = "/views/trips";
  private static final String JANUARY = VIEW + "/periods/2020-01";
  private static final String FEBRUARY = VIEW + "/periods/2020-02";

  static final List<String> PATHS =
      List.of(
          VIEW + "/totals?window=month&by=key,car",
          VIEW + "/periods",
          JANUARY + "/statements/1?by=key,car",
          JANUARY + "/unbilled",
          FEBRUARY + "/unbilled");

  /**
   * Whether a node that has only an export of 1.0.0, which lacks the traces, may show this
   * {@linkplain Replay#differences difference}.
   */
  public static boolean needsTraces(String difference) {
    return difference.startsWith(VIEW + "/") && !difference.contains("/statements/");
  }

  void write() {
    String view =
        """
        {'streams':['trips'],'time':'/day','period':'month','fields':{'car':'/car'},
         'values':{'km':{'sum':'/km'}}}
        """;
    send(node, "PUT", VIEW, view).expect(201);
    trip("2020-01-05", "acme", "van", 1);
    String alone = trip("2020-01-05", "acme", "cab", 2);
    trip("2020-01-05", "zeta", "van", 4);
    String shared = trip("2020-01-05", "zeta", "van", 8);
    erase(trip("2020-01-05", "acme", "van", 16));
    Periods.close(node, JANUARY, 1);
    erase(alone);
    erase(shared);
    erase(trip("2020-01-06", "acme", "van", 32));
    erase(trip("2020-02-05", "acme", "van", 64));
    trip("2020-02-05", "acme", "van", 128);
    send(node, "PATCH", "/streams/trips?confirm=true", "{'retention':{'age':'PT1S'}}").expect(200);
    eventually("January has expired", () -> get(node, VIEW), now -> now.getInt("entries") == 1);
    assertJanuary("acme", "1", false);
    assertJanuary("zeta", "12", true);
  }

  /** The closed totals stay, and today's statements account for what the release has erased. */
  void assertBillingContinues() {
    assertJanuary("acme", "1", false);
    assertJanuary("zeta", "12", true);
    trip("2020-01-07", "acme", "van", 256);
    assertCloses(JANUARY, 2, "256", 2);
    assertCloses(FEBRUARY, 1, "128", 1);
    assertJanuary("acme", "257", false);
  }

  private void assertCloses(String period, int number, String km, int erased) {
    JsonObject statement = Periods.close(node, period, number);
    assertEquals(km, statement.getJsonObject("values").getString("km"));
    JsonObject account = get(node, period).getJsonObject("account");
    assertEquals(erased, account.getInt("erased", -1), account::toString);
  }

  private void assertJanuary(String key, String km, boolean includesErased) {
    JsonObject totals =
        eventually(
            "the totals",
            () -> Calls.totals(node, VIEW + "/totals?to=2020-02-01&key=" + key),
            any -> true);
    assertEquals(
        km, items(totals).get(0).getJsonObject("values").getString("km"), totals::toString);
    assertEquals(includesErased, totals.getBoolean("includesErased", false), totals::toString);
  }

  /** Returns the entry's path once the view has read it, because only a row leaves a trace. */
  private String trip(String day, String key, String car, int km) {
    String json = "{'day':'%s','car':'%s','km':%d}".formatted(day, car, km);
    JsonObject entry =
        send(node, "POST", "/streams/trips/entries", json, "Parley-Key", key).expect(201).json();
    eventually("the view has the trip", () -> Calls.totals(node, VIEW + "/totals"));
    return SampleSales.path(entry);
  }

  private void erase(String entry) {
    node.call("DELETE", entry + "/payload?reason=asked", null, null).expect(200);
    eventually("the view has the erasure", () -> Calls.totals(node, VIEW + "/totals"));
  }
}
