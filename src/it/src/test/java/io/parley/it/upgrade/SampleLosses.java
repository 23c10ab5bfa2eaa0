package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.get;
import static io.parley.it.upgrade.Calls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The part of {@link SampleData} that has the kinds of trace that {@link SampleTraces} lacks: those
 * of corrections, of lost credits and of a hard limit. The amounts in the view {@code fares} are
 * powers of two:
 *
 * <ul>
 *   <li>January's statement bills 1, 2 and 4.
 *   <li>Fare 1 was replaced by one that the view rejects, and then erased before its credit.
 *   <li>Fare 2 was voided, and then erased together with that correction before its credit.
 *   <li>February is open. Its fare 8 has no id, and was voided and erased. Fare 16 stays.
 *   <li>A hard limit has taken fare 32 of February, and left 64.
 * </ul>
 */
@NullMarked
record SampleLosses(NodeClient node) {
  private static final String VIEW = "/views/fares";
  private static final String JANUARY = VIEW + "/periods/2020-01";
  private static final String FEBRUARY = VIEW + "/periods/2020-02";
  private static final String TAXI = "/streams/fares.taxi";
  private static final String LIMITED = "/streams/fares.limited";

  static final List<String> PATHS =
      List.of(
          VIEW + "/totals?window=month&by=key",
          VIEW + "/periods",
          VIEW + "/rejected",
          JANUARY + "/statements/1",
          JANUARY + "/unbilled",
          FEBRUARY + "/unbilled");

  void write() {
    String view =
        "{'streams':['fares.*'],'time':'/day','period':'month','values':{'n':{'sum':'/n'}}}";
    send(node, "PUT", VIEW, view).expect(201);
    fare(TAXI, "2020-01-05", 1, "Parley-Id", "1");
    fare(TAXI, "2020-01-05", 2, "Parley-Id", "2");
    fare(TAXI, "2020-01-05", 4);
    Periods.close(node, JANUARY, 1);
    correct("'id':'1','key':'heir','json':{'day':'2020-01-05','n':'unreadable'}");
    erase(1);
    correct("'op':'void','id':'2'");
    erase(2);
    JsonObject entry = fare(TAXI, "2020-02-05", 8);
    correct(
        "'op':'void','origin':%s,'sequence':%s"
            .formatted(entry.get("origin"), entry.get("sequence")));
    erase(8);
    fare(TAXI, "2020-02-05", 16);
    fare(LIMITED, "2020-02-05", 32);
    fare(LIMITED, "2020-02-05", 64);
    send(node, "PATCH", LIMITED + "?confirm=true", "{'hardLimit':{'entries':1}}").expect(200);
    eventually("fare 32 is lost", () -> get(node, LIMITED), now -> now.getInt("entries") == 1);
    awaitView();
  }

  /** Today's statements bill what is left, and account for what the release has lost. */
  void assertBillingContinues() {
    fare(TAXI, "2020-01-06", 128);
    assertCloses(JANUARY, 2, "128", "billed 4, rejected 1, conflicts 2");
    assertCloses(FEBRUARY, 1, "80", "billed 2, erased 1, lost 1");
  }

  private void assertCloses(String period, int number, String total, String fates) {
    JsonObject statement = Periods.close(node, period, number);
    assertEquals(total, statement.getJsonObject("values").getString("n"));
    JsonObject account = get(node, period).getJsonObject("account");
    assertEquals(
        fates,
        Stream.of("billed", "unbilled", "rejected", "conflicts", "voided", "erased", "lost")
            .filter(fate -> account.getInt(fate, -1) != 0)
            .map(fate -> fate + " " + account.get(fate))
            .collect(Collectors.joining(", ")));
  }

  /** Each fare has its own key, by which it can be erased. */
  private JsonObject fare(String stream, String day, int amount, String... headers) {
    String json = "{'day':'%s','n':%d}".formatted(day, amount);
    String[] all =
        Stream.concat(Stream.of("Parley-Key", "rider-" + amount), Stream.of(headers))
            .toArray(String[]::new);
    JsonObject entry = send(node, "POST", stream + "/entries", json, all).expect(201).json();
    awaitView();
    return entry;
  }

  private void correct(String members) {
    send(node, "POST", TAXI + "/corrections", "{'reason':'A typo'," + members + "}").expect(201);
    awaitView();
  }

  private void erase(int amount) {
    String request = "{'key':'rider-%d','reason':'asked'}".formatted(amount);
    send(node, "POST", "/log/erasures", request).expect(200);
    awaitView();
  }

  /** Only an entry that the view has read leaves a trace. */
  private void awaitView() {
    eventually("the view has caught up", () -> Calls.totals(node, VIEW + "/totals"));
  }
}
