package io.parley.app.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.app.correction.service.Change;
import io.parley.app.correction.service.EventName;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.UpRequest;
import io.parley.node.state.Value;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.NewEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which versions of Berlin's sale an erasure takes, there, at headquarters and in Paris, which gets
 * copies.
 */
class ErasedEventsTest {
  private Company company;

  @BeforeEach
  void open() throws Exception {
    ChangingZone.set(0, true);
    company = new Company(new Setup(1, 2, 2, false, false, Set.of()), one -> {});
    at("hq")
        .commit(
            at("hq")
                .transfers
                .sites()
                .putting(cluster("paris").token, "{\"down\":{\"streams\":[\"sales.berlin\"]}}"));
    company.hq.signs = true;
    NewEntry sale =
        new NewEntry(
            "sales.berlin",
            "application/json",
            payload("ann"),
            new EntryAttributes("ann", null, null));
    at("berlin").change(batch -> batch.append(sale));
    company.rest();
  }

  @AfterEach
  void close() throws Exception {
    company.close();
  }

  @ParameterizedTest
  @CsvSource({
    "hq,     berlin, key,     ann, '[[bob], [], [bob]]'",
    "berlin, berlin, key,     ann, '[[bob], [bob], [bob]]'",
    "berlin, berlin, mention, ann, '[[bob], [bob], [bob]]'",
    "berlin, hq,     mention, ann, '[[bob], [bob], [bob]]'",
    "hq,     hq,     key,     bob, '[[], [], []]'",
    "berlin, berlin, key,     bob, '[[], [], []]'",
    "hq,     berlin, key,     bob, '[[], [], []]'",
    "berlin, hq,     mention, bob, '[[], [], []]'",
    "hq,     hq,     entry,   bob, '[[], [], []]'",
    "berlin, berlin, entry,   bob, '[[], [], []]'"
  })
  void aMovedSaleGoesWithItsNewKeyButNotWithItsOldOne(
      String mover, String eraser, String how, String key, String left) {
    move(at(mover), "bob");
    company.rest();
    erase(at(eraser), how, key);
    company.losesResponses = true;
    at("hq").crashAfter(1, true);
    company.run(3);
    company.hq.restart(at("hq"));
    assertEquals(left, keysAtRest());
  }

  @Test
  void aKeyThatTheSaleHasPassedTakesOnlyItsOwnVersion() {
    move(at("berlin"), "bob");
    move(at("berlin"), "cy");
    company.rest();
    erase(at("berlin"), "key", "bob");
    assertEquals("[[ann, cy], [ann, cy], [ann, cy]]", keysAtRest());
  }

  /**
   * Headquarters has moved the sale to bob, and Berlin corrects it too and then erases bob. The
   * correction that reaches headquarters last says whose sale it is.
   */
  @ParameterizedTest
  @CsvSource({
    "bob, false, '[[], [], []]'",
    "cy,  false, '[[ann, cy], [ann, cy], [ann, cy]]'",
    "cy,  true,  '[[ann, cy], [ann, cy], [ann, cy]]'"
  })
  void aShopsLateCorrectionStaysOnlyUnderAKeyThatIsNotErased(
      String key, boolean arrivesFirst, String left) {
    move(at("hq"), "bob");
    company.rest();
    company.offline.add("berlin");
    move(at("berlin"), key);
    if (arrivesFirst) {
      company.rest();
    }
    erase(at("berlin"), "key", "bob");
    assertEquals(left, keysAtRest());
  }

  @ParameterizedTest
  @ValueSource(strings = {"hq", "berlin"})
  void aMoveThatTheErasingNodeHasNotSeenTakesTheOriginalToo(String mover) {
    company.offline.add("berlin");
    company.hq.isolate(at("hq").id);
    move(at(mover), "bob");
    erase(company.hq.nodes().get(1), "key", "bob");
    assertEquals("[[], [], []]", keysAtRest());
  }

  @Test
  void aReplacementTakesItsEventAcrossTheLinkAfterTheOriginalHasGone() {
    move(at("berlin"), "bob");
    company.rest();
    move(at("hq"), "cy");
    erase(at("berlin"), "key", "ann");
    company.rest();
    erase(at("berlin"), "entry", "bob");
    assertEquals("[[], [], []]", keysAtRest());
  }

  @Test
  void aReplacementTakesTheShopsEarlierOneAfterTheOriginalHasGone() {
    move(at("berlin"), "bob");
    company.rest();
    move(at("hq"), "cy");
    erase(at("hq"), "key", "ann");
    company.rest();
    erase(at("hq"), "entry", "cy");
    assertEquals("[[], [], []]", keysAtRest());
  }

  @Test
  void anEntryTakesItsEventAlthoughTheOtherEndHasJustErasedItsOldKey() {
    move(at("hq"), "bob");
    erase(at("hq"), "key", "ann");
    erase(at("berlin"), "entry", "ann");
    assertEquals("[[], [], []]", keysAtRest());
  }

  private Cluster cluster(String name) {
    return company.clusters().stream()
        .filter(one -> one.name.equals(name))
        .findFirst()
        .orElseThrow();
  }

  private Server at(String name) {
    return cluster(name).first();
  }

  private static byte[] payload(String key) {
    return "{\"sale\":1,\"amount\":1,\"for\":\"%s\"}".formatted(key).getBytes(UTF_8);
  }

  private static SortedMap<String, Entry> versions(Server node) {
    SortedMap<String, Entry> byKey = new TreeMap<>();
    NodeLog.all(node).stream()
        .flatMap(log -> log.entries().stream())
        .filter(one -> one.stream().equals("sales.berlin") && one.attributes().key() != null)
        .forEach(one -> byKey.put(one.attributes().key(), one));
    return byKey;
  }

  private static void move(Server node, String key) {
    Entry sale = versions(node).get("ann");
    Change change =
        new Change(
            new EventName.ByPlace(sale.origin(), sale.sequence()),
            "wrong customer",
            false,
            key,
            type -> new Value(type, payload(key)));
    node.commit(node.apps.corrections().correcting(sale.stream(), List.of(change), "clerk", 0));
  }

  private void erase(Server node, String how, String key) {
    company.clock.pass(Duration.ofSeconds(10));
    var retention = node.data.retention();
    if (how.equals("key")) {
      node.commit(retention.erasingKey(key, null, "asked", null));
    } else {
      EntryRef entry = EntryRef.of(versions(node).get(key));
      var targets = retention.targets();
      node.commit(
          retention.erasing(
              how.equals("entry") ? targets.target(entry) : targets.mention(entry, true),
              "asked",
              null));
    }
  }

  private String keysAtRest() {
    company.rest();
    return company.clusters().stream()
        .map(one -> versions(one.first()).keySet())
        .toList()
        .toString();
  }

  @ParameterizedTest
  @CsvSource({"key, '[[bob], [], [bob]]'", "entry, '[[], [], []]'"})
  void aShopsRequestsArriveTwiceAndLate(String how, String left) {
    Cluster shop = cluster("berlin");

    List<Runnable> late = new ArrayList<>();
    shop.line =
        (route, secret, body) -> {
          if (route.equals("up")
              && Wire.decode(UpRequest.parser(), body, Wire.MAX_BYTES).hasErasures()) {
            late.add(() -> company.hq.nodes().get(1).serve(route, secret, body));
          }
          return at("hq").serve(route, secret, body);
        };
    shop.restart(shop.first());
    move(at("hq"), "bob");
    company.rest();
    erase(at("berlin"), how, "ann");
    assertEquals(left, keysAtRest());
    List.copyOf(late).forEach(Runnable::run);
    assertEquals(left, keysAtRest());
  }
}
