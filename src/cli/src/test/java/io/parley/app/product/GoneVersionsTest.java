package io.parley.app.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.http.JsonFields;
import io.parley.api.log.RetentionJson;
import io.parley.app.correction.service.Change;
import io.parley.app.correction.service.EventName;
import io.parley.app.erasure.http.ErasureWrites;
import io.parley.app.site.service.transfer.Host;
import io.parley.node.config.LimitSettings;
import io.parley.node.erasure.IncompleteSearches;
import io.parley.node.state.Value;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.LogStart;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Erasures and views say what they cannot know once a version of an event has lost its body. */
class GoneVersionsTest {
  private static final RetentionLimits NONE = RetentionLimits.NONE;
  private static final RetentionLimits SOON = new RetentionLimits(1, 0, 0);
  private static final String STREAM = "sales.berlin";

  private Company company;
  private byte[] payload;

  private void open(int nodes, int shops) throws Exception {
    ChangingZone.set(0, true);
    company = new Company(new Setup(1, nodes, shops, true, false, Set.of()), one -> {});
    payload =
        "{\"sale\":1,\"amount\":1,\"time\":\"%s\"}"
            .formatted(Clock.instant(company.clock.now() - 1000))
            .getBytes(UTF_8);
  }

  @AfterEach
  void close() throws Exception {
    company.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anErasureIsCompleteIfAReplacementLeadsToTheShopsCorrection(boolean byKey) throws Exception {
    open(2, 1);
    Entry sale = sell(shop());
    company.rest();
    move(shop(), sale, "bob");
    company.rest();
    move(hq(), withKey(hq(), "ann"), "cy");
    eraseKey(hq(), "ann");
    company.rest();
    assertEquals(List.of(), listed(hq()), "the first erasure has found all");

    // This replacement follows the shop's, and so leads to it.
    JsonObject result = byKey ? eraseKey(hq(), "cy") : erase(hq(), withKey(hq(), "cy"));
    company.rest();
    assertFalse(result.containsKey("incomplete"), result::toString);
    assertEquals(List.of(), keys(shop()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anErasureIsIncompleteIfNothingLeadsToTheShopsCorrection(boolean byKey) throws Exception {
    open(2, 1);
    Entry sale = sell(shop());
    company.rest();
    company.offline.add("berlin");
    move(shop(), sale, "bob");
    move(hq(), withKey(hq(), "ann"), "cy");
    company.rest();
    eraseKey(hq(), "ann");
    company.rest();

    JsonObject result = byKey ? eraseKey(hq(), "cy") : erase(hq(), withKey(hq(), "cy"));
    company.rest();
    assertEquals(List.of("bob"), keys(shop()));
    assertTrue(result.getBoolean("incomplete", false), result::toString);
    assertTrue(codes(result).contains("erasure-site-versions-unknown"), result::toString);
    company.hq.restart(hq());
    company.rest();
    for (Server node : company.hq.nodes()) {
      JsonObject progress = RetentionJson.progress(node.erasures.status()).build();
      assertEquals(List.of(), node.erasures.report().heldBy(), "nobody waits for ever");
      JsonObject search = progress.getJsonArray("incomplete").getJsonObject(0);
      assertEquals(result.getString("time"), search.getString("time"));
      assertEquals("erasure-site-versions-unknown", search.getString("warningCode"));
      assertTrue(node.erasures.warnings().toString().contains("is incomplete"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "true,  false, '[]',         '[]'",
    "true,  true,  '[bob]',      '[erasure-site-versions-unknown]'",
    "false, false, '[ann, bob]', '[]'",
    "false, true,  '[bob]',      '[erasure-site-versions-unknown]'"
  })
  void aShopsErasureOfAReplacementSaysAtBothEndsIfItCannotFindTheShopsCorrection(
      boolean replacementIsLast, boolean originalIsGone, String left, String incomplete)
      throws Exception {
    open(2, 1);
    Cluster berlin = company.shops.get(0);
    berlin.line = (route, secret, body) -> hq().serve(route, secret, body);
    berlin.restart(shop());
    Entry sale = sell(shop());
    company.rest();
    Server apart = company.hq.nodes().get(1);
    move(shop(), sale, "bob");
    if (replacementIsLast) {
      company.hq.isolate(apart.id);
      company.run(10);
      assertEquals(List.of("ann", "bob"), keys(hq()));
    }
    assertEquals(List.of("ann"), keys(apart));
    move(apart, withKey(apart, "ann"), "cy");
    company.rest();
    if (originalIsGone) {
      eraseKey(hq(), "ann");
      company.rest();
    }

    JsonObject result = eraseKey(shop(), "cy");
    company.rest();
    assertEquals(left, keys(shop()).toString());
    assertEquals(left, keys(hq()).toString());
    assertEquals(incomplete, listed(hq()).toString());
    assertEquals(incomplete, listed(shop()).toString());
    JsonObject progress = RetentionJson.progress(shop().erasures.status()).build();
    if (originalIsGone) {
      JsonObject search = progress.getJsonArray("incomplete").getJsonObject(0);
      assertEquals(result.getString("time"), search.getString("time"));
    }
  }

  @Test
  void aShopsCorrectionThatArrivesAfterItsErasureOfAReplacementIsTheLastVersion() throws Exception {
    open(2, 1);
    Entry sale = sell(shop());
    company.rest();
    company.offline.add("berlin");
    move(shop(), sale, "bob");
    move(hq(), withKey(hq(), "ann"), "cy");
    eraseKey(shop(), "cy");
    company.rest();
    assertEquals(List.of("ann", "bob"), keys(hq()));
    assertEquals(List.of("ann", "bob"), keys(shop()));
    assertEquals(List.of(), listed(shop()));
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void repeatingACompleteErasureRaisesNoAlarm(boolean ofShop, boolean replaced) throws Exception {
    open(1, 1);
    sell(ofShop ? shop() : hq());
    company.rest();
    Entry sale = withKey(hq(), "ann");
    if (replaced) {
      move(hq(), sale, "ann");
    }
    assertFalse(eraseKey(hq(), "ann").containsKey("incomplete"));
    company.rest();

    JsonObject result = erase(hq(), sale);
    company.rest();
    assertEquals(List.of("erasure-repeated"), codes(result));
    assertFalse(result.containsKey("incomplete") || result.containsKey("copiesUnknown"));
    assertEquals(List.of(), listed(hq()));
    assertEquals(List.of(), hq().erasures.warnings());
  }

  @Test
  void anExpiredEntrysErasureStaysListedAfterItsWarningHasEnded() throws Exception {
    open(1, 0);
    Entry sale = sell(hq());
    expire(false);
    assertTrue(erase(hq(), sale).getBoolean("incomplete", false));
    assertEquals(List.of("erasure-copies-unknown"), codes(erase(hq(), sale)));
    company.rest();
    assertEquals(1, hq().erasures.warnings().size());
    company.clock.pass(Duration.ofDays(31));
    assertEquals(List.of(), hq().erasures.warnings());
    assertEquals(List.of("erasure-copies-unknown"), listed(hq()));
  }

  @Test
  void aKeyIsErasedWhileTheIdOfItsCutEarlierVersionIsRemembered() throws Exception {
    open(2, 0);
    Server other = company.hq.nodes().get(1);
    Entry sale = sell(hq());
    company.rest();
    move(other, sale, "bob");
    RetentionLimits last = new RetentionLimits(0, 1, 0);
    hq().change(new StreamPolicy("sales.*", last, last, true)::write);
    fillBlock(hq());
    company.clock.pass(Duration.ofMinutes(3));
    company.rest();
    assertTrue(EntryRef.of(sale).isCoveredBy(hq().state().cuts()), "cut");
    assertEquals(List.of("bob"), keys(hq()));

    eraseKey(hq(), "bob");
    company.rest();
    for (Server node : company.hq.nodes()) {
      assertEquals(List.of(), keys(node));
      assertEquals(List.of(), node.erasures.report().heldBy());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anErasureFindsTheArchivedCopyOfAnExpiredEarlierVersion(boolean byKey) throws Exception {
    open(2, 0);
    Server other = company.hq.nodes().get(1);
    company.hq.isolate(other.id);
    Entry sale = sell(hq());
    company.run(2);
    sell(other);
    company.rest();
    move(other, sale, "bob");
    RetentionLimits two = new RetentionLimits(0, 2, 0);
    hq().change(new StreamPolicy("sales.*", two, two, true)::write);
    company.rest();
    hq().change(new StreamPolicy("sales.*", NONE, NONE, true, SOON)::write);
    company.hq.nodes().forEach(this::fillBlock);
    for (int round = 0; round < 2; round++) {
      company.clock.pass(Model.ID_RETENTION.multipliedBy(2));
      company.rest();
    }
    assertEquals(2, hq().state().cuts().size(), "cut");
    assertEquals(List.of("ann", "bob"), keys(hq()));

    JsonObject result = byKey ? eraseKey(hq(), "bob") : erase(hq(), withKey(hq(), "bob"));
    company.rest();
    assertFalse(result.containsKey("incomplete"), result::toString);
    assertEquals(List.of(), keys(hq()));
  }

  @Test
  void aRestoredShopsLateRepeatNamesTheCorrectionThatMayBeItsOwn() throws Exception {
    open(1, 1);
    company.rest();
    Cluster berlin = company.shops.get(0);
    Cluster.Backup backup = berlin.backup();
    sell(shop());
    company.rest();
    move(hq(), withKey(hq(), "ann"), "bob");
    eraseKey(hq(), "ann");
    company.rest();
    berlin.restore(backup);
    company.rest();
    company.clock.pass(hq().data.settings().get(LimitSettings.IDENTITY_RETENTION).plusHours(1));
    company.offline.add("berlin");
    erase(shop(), sell(shop()));
    company.rest();

    Entry correction = withKey(hq(), "bob");
    assertEquals(List.of("erasure-repeat-unknown"), listed(hq()));
    String warning = hq().erasures.warnings().get(0);
    assertTrue(warning.contains(correction.origin() + "/" + correction.sequence()), warning);
    erase(hq(), correction);
    company.rest();
    assertFalse(listed(hq()).contains("erasure-repeat-unknown"));
  }

  @Test
  void aListThatHasOverflowedNeverGetsEmpty() throws Exception {
    open(1, 0);
    var cause = IncompleteSearches.Cause.MENTIONS;
    hq().change(
            batch -> {
              for (int i = 1; i <= 101; i++) {
                IncompleteSearches.add(batch, i, cause, "key" + i);
              }
              for (int i = 1; i <= 101; i++) {
                IncompleteSearches.remove(batch, cause, "key" + i);
              }
            });
    company.run(1);
    assertEquals(List.of("erasure-incomplete"), listed(hq()));
  }

  @ParameterizedTest
  @CsvSource({"true, 0, false", "false, 1, true"})
  void aViewWithoutPeriodsKeepsAVoidOrSaysThatItMayBeTooHigh(
      boolean definedBefore, int counted, boolean tooHigh) throws Exception {
    open(1, 0);
    if (definedBefore) {
      company.definePeriodless(hq());
    }
    Entry sale = sell(hq());
    correct(hq(), sale, new Change(place(sale), "cancelled", false, null, null));
    company.rest();
    expire(true);
    if (!definedBefore) {
      company.definePeriodless(hq());
    }
    sell(hq());
    company.rest();
    JsonObject totals = new Answers(hq()).totalsWithoutPeriods().orElseThrow();
    assertEquals(counted, Answers.items(totals).size(), totals::toString);
    assertEquals(tooHigh, Answers.saysTooHigh(totals), totals::toString);

    company.hq.restart(hq().id, hq().disk.withoutIndexes());
    company.rest();
    assertEquals(totals, new Answers(hq()).totalsWithoutPeriods().orElseThrow());
  }

  private Server hq() {
    return company.hq.first();
  }

  private Server shop() {
    return company.shops.get(0).first();
  }

  private Entry sell(Server node) {
    EntryAttributes attributes = new EntryAttributes("ann", Identity.of("1001"), null);
    NewEntry sale = new NewEntry(STREAM, "application/json", payload, attributes);
    return node.commit(Host.atomic(batch -> batch.append(sale), 0));
  }

  private static EventName place(Entry entry) {
    return new EventName.ByPlace(entry.origin(), entry.sequence());
  }

  private void move(Server node, Entry sale, String key) {
    correct(
        node, sale, new Change(place(sale), "moved", false, key, type -> new Value(type, payload)));
  }

  private static void correct(Server node, Entry sale, Change change) {
    node.commit(node.apps.corrections().correcting(sale.stream(), List.of(change), "clerk", 0));
  }

  private void expire(boolean cut) {
    hq().change(new StreamPolicy("sales.*", SOON, SOON, true)::write);
    if (cut) {
      fillBlock(hq());
    }
    company.run(4);
    company.clock.pass(Model.ID_RETENTION.multipliedBy(2));
    company.rest();
    hq().change(new StreamPolicy("sales.*", NONE, NONE, true)::write);
    assertEquals(cut, hq().state().cuts().size() > 0, "cut");
  }

  private void fillBlock(Server node) {
    company.hq.signs = true;
    node.change(new StreamPolicy("filler", SOON, NONE, true)::write);
    NewEntry filler = new NewEntry("filler", "text/plain", new byte[1], EntryAttributes.NONE);
    node.change(batch -> Collections.nCopies(LogStart.BLOCK, filler).forEach(batch::append));
  }

  private static List<Entry> withBodies(Server node) {
    return NodeLog.all(node).stream()
        .flatMap(log -> log.entries().stream())
        .filter(one -> one.stream().equals(STREAM) && one.attributes().key() != null)
        .sorted(Comparator.comparingLong(Entry::timestamp))
        .toList();
  }

  private static List<String> keys(Server node) {
    return withBodies(node).stream().map(one -> one.attributes().key()).toList();
  }

  private static Entry withKey(Server node, String key) {
    return withBodies(node).get(keys(node).indexOf(key));
  }

  private static ErasureWrites erasures(Server node) {
    return new ErasureWrites(node.data, node.views, node.statements);
  }

  private JsonObject erase(Server node, Entry entry) {
    String origin = entry.origin().toString();
    return commit(node, erasures(node).eraseEntry(origin, "" + entry.sequence(), "asked", null));
  }

  private JsonObject eraseKey(Server node, String key) {
    byte[] json = "{\"key\":\"%s\",\"reason\":\"asked\"}".formatted(key).getBytes(UTF_8);
    return commit(
        node, erasures(node).eraseKey(JsonFields.parse(json, ErasureWrites.KEY_FIELDS), null));
  }

  private JsonObject commit(Server node, ErasureWrites.Prepared erasure) {
    company.clock.pass(Duration.ofSeconds(10));
    return erasure.write().commit(null, node.data).toCompletableFuture().join().get().build();
  }

  private static List<String> codes(JsonObject result) {
    return result.getJsonArray("warningCodes").getValuesAs(JsonString::getString);
  }

  private static List<String> listed(Server node) {
    return node.erasures.status().incomplete().stream().map(IncompleteSearches.Item::code).toList();
  }
}
