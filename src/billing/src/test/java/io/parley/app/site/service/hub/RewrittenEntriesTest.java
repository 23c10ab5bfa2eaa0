package io.parley.app.site.service.hub;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.proto.Progress;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.crdt.Origin;
import io.parley.head.PublicKeys;
import io.parley.merkle.Frontier;
import io.parley.replica.Changes;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.LogHead;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What headquarters does with a sale that a shop has written again, as after a fork. */
class RewrittenEntriesTest {
  private static final String SALES = "sales.berlin";

  private final Company company = new Company(1);
  private final Member hq = company.entrance;
  private final Member shop = company.open("berlin");
  private long incarnation = 100;

  /** The shop's side of the fork that is kept. It lacks the sale. */
  private List<Changes> kept = List.of();

  private Entry sell(@Nullable String id) {
    company.run(8);
    kept = shop.dump();
    return shop.node.append(SALES, null, id, "1");
  }

  /** A copy in a log that the shop gives up before it has sent any of it. */
  private Entry givenUpCopy(Entry original) {
    var stamp = new Stamp(new Origin(shop.id, incarnation++), 1, original.timestamp() + 1);
    return NewEntry.copyOf(original, true).at(stamp, 0, original.salt());
  }

  /** Writes an entry again in a new log, and lets the link send it. */
  private void rewrite(Entry original) {
    shop.restore(kept);
    shop.write(batch -> batch.startIncarnation(incarnation++));
    shop.write(batch -> batch.append(NewEntry.copyOf(original, true)));
    company.settle();
  }

  private Entry sent(@Nullable String id) {
    Entry sale = sell(id);
    company.run(8);
    return sale;
  }

  private Entry imported(@Nullable String id) {
    Entry sale = sell(id);
    Frontier log = shop.node.state().of(sale.origin()).log();
    var file =
        new Delta(
            sale.origin(), 0, sale.version(), List.of(sale), new LogHead(log.size(), log.root()));
    hq.write(
        batch ->
            assertDoesNotThrow(
                () -> batch.apply(List.of(file), Set.of(), origin -> Long.MAX_VALUE)));
    return sale;
  }

  /** Sends a sale as berlin, and lets the shop go on as mitte without it. */
  private Entry sentUnderAnotherName() {
    Entry sale = sent(null);
    hq.node.write(hq.sites().deleting("berlin"));
    shop.restore(kept);
    company.shops.get(0).token = hq.define("mitte", "{'up':{'streams':'sales.*'}}");
    return sale;
  }

  private void assertReceived(String site, int sales, long unverified) {
    Progress received = company.status(site).received();
    assertEquals(sales, hq.node.local.entries().stream().filter(this::isSale).count());
    assertEquals(unverified, received.getUnverified());
    assertEquals(unverified > 0, received.hasGap());
  }

  private boolean isSale(Entry entry) {
    return entry.stream().equals(SALES);
  }

  @Test
  void aSaleThatIsRewrittenOnceArrivesOnceAndQuietly() {
    Entry sale = sent(null);
    rewrite(sale);
    assertReceived("berlin", 1, 0);
  }

  @Test
  void anUnsentSaleOfTheOnlyEarlierLogIsStoredQuietly() {
    Entry sale = sent(null);
    rewrite(sale.at(new Stamp(sale.origin(), sale.version(), sale.timestamp() + 1)));
    assertReceived("berlin", 2, 0);
  }

  @Test
  void aSaleWithoutAnIdThatIsRewrittenTwiceIsReported() {
    hq.node.define("v", "{'streams':'sales.*','period':'day'}");
    Entry copy = givenUpCopy(sent(null));
    rewrite(copy);
    assertReceived("berlin", 2, 1);
    assertEquals(
        List.of(true),
        hq.shortfalls("sales.*").stream()
            .map(one -> one.from() <= copy.timestamp() && copy.timestamp() <= one.to())
            .toList());

    // The sale is stored, so its manifest must not make it look left out.
    company.advance(Duration.ofDays(1));
    company.settle();
    var manifests = new ManifestReceiver(hq.sites().completeness.host());
    assertTrue(manifests.of("berlin").getLast() > 0);
    assertEquals(List.of(), manifests.omissions("berlin"));
  }

  @Test
  void aSaleWithAnIdIsRecognisedAfterTwoRewrites() {
    rewrite(givenUpCopy(sent("a")));
    assertReceived("berlin", 1, 0);
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "a")
  void aSaleWhoseOriginalWasImportedIsSkipped(@Nullable String id) {
    rewrite(imported(id));
    assertReceived("berlin", 1, 0);
  }

  @Test
  void anImportedSaleThatIsRewrittenTwiceIsReportedDespiteItsId() {
    rewrite(givenUpCopy(imported("a")));
    assertReceived("berlin", 2, 1);
  }

  @Test
  void aSaleWhoseOriginalCameUnderAnotherNameIsRefused() {
    rewrite(sentUnderAnotherName());
    assertReceived("mitte", 1, 0);
    String cause = company.status("mitte").report().getFailure().getMessage();
    assertTrue(cause.contains("as site berlin"), cause);
  }

  @Test
  void aSaleOfAnotherNameThatIsRewrittenTwiceIsReported() {
    rewrite(givenUpCopy(sentUnderAnotherName()));
    assertReceived("mitte", 2, 1);
  }

  @Test
  void anImportLearnsOfTheLinkThatHasSentOnlyTheRewrittenSale() {
    Entry sale = sell(null);
    rewrite(sale);
    assertReceived("berlin", 1, 0);
    assertEquals(Optional.empty(), hq.transfers.senderBeyond(sale.origin(), 0));
    assertEquals(Optional.of("berlin"), hq.transfers.rewritingSender(sale.origin(), keysOf(shop)));
  }

  @Test
  void anotherClusterWithTheSameNodeNameIsNotTakenForTheLinkedShop() {
    sent(null);
    assertEquals(
        Optional.empty(), hq.transfers.rewritingSender(new Origin(shop.id, 7), keysOf(hq)));
  }

  @Test
  void aFileIsRefusedIfItsNodeMayBeOneOfTheShopThatHasSentNothing() {
    sent(null);
    Origin log = new Origin(shop.id, 7);
    byte[] key = keysOf(company.open("paris")).get(0).log().publicKey();
    assertEquals(
        Optional.of("berlin"),
        hq.transfers.rewritingSender(log, List.of(PublicKeys.of("silent", key, key))));
    assertEquals(
        Optional.empty(),
        hq.transfers.rewritingSender(log, List.of(PublicKeys.of(shop.id, key, key))));
  }

  @Test
  void theOnlyLogThatAShopHasSentIsNotTakenForARewrite() {
    Entry sale = sent(null);
    assertEquals(Optional.empty(), hq.transfers.rewritingSender(sale.origin(), keysOf(shop)));
  }

  private static List<PublicKeys> keysOf(Member member) {
    return List.copyOf(member.node.local.heads().keys());
  }
}
