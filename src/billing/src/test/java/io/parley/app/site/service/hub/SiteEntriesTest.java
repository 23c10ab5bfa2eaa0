package io.parley.app.site.service.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.LinkException;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.site.service.link.LinkStatus;
import io.parley.app.statement.service.ClosingRefusedException;
import io.parley.app.view.service.SiteReports;
import io.parley.crdt.Origin;
import io.parley.node.error.MergeConflictException;
import io.parley.replica.Changes;
import io.parley.replica.CopyNote;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How entries go up, and what waits for them. */
class SiteEntriesTest {
  private static final Origin GIVEN_UP = new Origin("n9", 1);

  private final Company company = new Company(2);
  private final Member hq = company.entrance;

  private static void sell(Member shop, String... payloads) {
    for (String payload : payloads) {
      shop.node.append("sales.berlin", null, null, payload);
    }
  }

  private static void limit(
      Member at, String stream, RetentionLimits retention, RetentionLimits hard) {
    at.write(new StreamPolicy(stream, retention, hard, true)::write);
  }

  private long stored() {
    return hq.node.local.entries().size();
  }

  @Test
  void aBatchThatIsLargerThanAPageArrivesInOneCommit() {
    Member shop = company.open("berlin");
    sell(shop, "0");
    shop.write(
        batch -> {
          for (int i = 0; i < 2500; i++) {
            batch.append(
                new NewEntry("sales.berlin", "text/plain", new byte[] {1}, EntryAttributes.NONE));
          }
        });
    List<Integer> commits = new ArrayList<>();
    hq.observer = changes -> commits.add(changes.entries().size());
    company.run(5);
    assertEquals(List.of(1, 2500), commits.stream().filter(size -> size > 0).toList());
  }

  @Test
  void theSameIdWithOtherContentIsStoredAndOtherSitesHaveTheirOwnIds() {
    Member berlin = company.open("berlin");
    Member paris = company.open("paris");
    berlin.node.append("shared", null, "a", "1");
    berlin.node.append("shared", null, "a", "2");
    paris.node.append("shared", null, "a", "1");
    company.run(8);
    assertEquals(List.of("1", "2", "1"), hq.payloads("shared"));
    assertEquals(1, company.status("berlin").received().getConflicts());
    assertEquals(
        List.of("1", "2", "1"), berlin.payloads("shared"), "only the other site's comes down");
  }

  @Test
  void aRestoredShopStopsAndItsResyncDoublesNothingAfterMonths() {
    Member shop = company.open("berlin");
    sell(shop, "1");
    company.run(10);
    sell(shop, "2");
    List<Changes> dump = shop.dump();
    sell(shop, "3", "4");
    company.run(5);
    company.advance(Duration.ofDays(90));
    shop.restore(dump);
    sell(shop, "5", "6", "7");
    company.run(8);
    assertEquals(LinkException.FORKED, shop.link().failure().getType());
    assertEquals(SiteStatus.State.FORKED, company.status("berlin").state());
    assertEquals(4, stored());

    hq.node.write(hq.sites().resyncing("berlin"));
    company.run(8);
    assertEquals(List.of("1", "2", "3", "4", "5", "6", "7"), hq.payloads("**"));
    assertEquals(7, stored());
    assertEquals(LinkStatus.State.CONNECTED, shop.link().state());
    assertThrows(MergeConflictException.class, () -> hq.node.write(hq.sites().resyncing("berlin")));
  }

  @Test
  void entriesThatHeadquartersCanNoLongerLookUpAreNotDoubledAndShowAsAGap() {
    Member shop = company.open("berlin");
    company.run(8);
    IntStream.range(0, 300).forEach(i -> sell(shop, "0"));
    List<Changes> dump = shop.dump();
    sell(shop, "1");
    company.run(8);
    limit(hq, "sales.berlin", new RetentionLimits(0, 10, 0), RetentionLimits.NONE);
    company.run(5);
    company.advance(Duration.ofDays(30));
    company.run(10);
    assertFalse(company.status("berlin").received().hasGap());

    shop.restore(dump);
    sell(shop, "2");
    company.run(8);
    hq.node.write(hq.sites().resyncing("berlin"));
    company.run(8);
    Progress received = company.status("berlin").received();
    assertEquals(List.of(302L, 256L), List.of(received.getEntries(), received.getUnverified()));
    assertTrue(received.hasGap());
  }

  /** Appends a sale as a node does when it gives up its side of a fork. */
  private static void rewrite(Member shop, CopyNote original, String payload) {
    var attributes = new EntryAttributes(null, null, null, null, original.toString(), null);
    shop.write(
        batch ->
            batch.append(
                new NewEntry("sales.berlin", "text/plain", payload.getBytes(UTF_8), attributes)));
  }

  /** Delivers the sales so far, and lets headquarters cut the first 256 and forget their ids. */
  private void deliverAndForget() {
    company.run(8);
    limit(hq, "sales.berlin", new RetentionLimits(0, 10, 0), RetentionLimits.NONE);
    company.run(5);
    company.advance(Duration.ofDays(30));
    company.run(10);
  }

  /** Sells twice, and restores the shop in between, so that it sends its log again. */
  private void resendAfterACut(Member shop) {
    List<Changes> dump = shop.dump();
    sell(shop, "1");
    deliverAndForget();
    shop.restore(dump);
    sell(shop, "2");
    company.run(8);
    hq.node.write(hq.sites().resyncing("berlin"));
    company.run(8);
  }

  private List<Long> storedAndUnverified() {
    Progress received = company.status("berlin").received();
    return List.of(received.getEntries(), received.getUnverified());
  }

  @Test
  void rewrittenEntriesThatAreSentAgainAfterACutAreNotDoubled() {
    Member shop = company.open("berlin");
    company.run(8);
    long time = company.hq.network.time() - 1000;
    IntStream.range(0, 300).forEach(i -> rewrite(shop, new CopyNote(GIVEN_UP, i, time + i), "0"));
    resendAfterACut(shop);
    assertEquals(List.of(302L, 256L), storedAndUnverified());
  }

  @Test
  void anOldEntryThatIsRewrittenIsStoredOnlyIfItsOriginalCannotHaveArrived() {
    Member shop = company.open("berlin");
    company.run(8);
    IntStream.range(0, 300).forEach(i -> sell(shop, "0"));
    Entry first = shop.feed("sales.berlin").get(0);
    deliverAndForget();

    rewrite(shop, new CopyNote(GIVEN_UP, 0, first.timestamp()), "never sent");
    company.run(8);
    assertEquals(List.of(301L, 0L), storedAndUnverified());
    assertFalse(company.status("berlin").received().hasGap());

    shop.write(batch -> batch.append(NewEntry.copyOf(first, true)));
    company.run(8);
    assertEquals(List.of(301L, 1L), storedAndUnverified());
    assertTrue(company.status("berlin").received().hasGap());
    // The doubt concerns the period of the original.
    assertEquals(
        List.of(first.timestamp()),
        hq.shortfalls("sales.*").stream().map(SiteReports.Shortfall::from).toList());
  }

  @Test
  void anEntryWhoseTimestampWasCorrectedIsAsOldAsItsNewOne() {
    Member shop = company.open("berlin");
    company.run(8);
    long ahead = company.hq.network.time() + Duration.ofDays(365).toNanos() / 1000;
    IntStream.range(0, 300).forEach(i -> rewrite(shop, new CopyNote(GIVEN_UP, i, ahead + i), "0"));
    resendAfterACut(shop);
    assertEquals(List.of(302L, 256L), storedAndUnverified());
  }

  @Test
  void aRestoreThatLostNoEntryIsNoForkAlthoughItUsesVersionsAgain() {
    Member shop = company.open("berlin");
    company.run(5);
    company.offline.add("berlin");
    sell(shop, "1");
    List<Changes> dump = shop.dump();
    IntStream.range(0, 100).forEach(i -> shop.put("own", "" + i));
    company.offline.clear();
    company.run(8);
    shop.restore(dump);
    sell(shop, "2");
    company.run(8);
    assertEquals(List.of("1", "2"), hq.payloads("**"));
  }

  @Test
  void aShopKeepsEntriesUntilAllNodesHaveHadThemForTheMargin() {
    Member shop = company.open("berlin");
    company.run(5);
    limit(shop, "sales.berlin", new RetentionLimits(0, 1, 0), RetentionLimits.NONE);
    company.hq.network.split(List.of(Set.of("n1")));
    company.advance(Duration.ofHours(1));
    sell(shop, "1", "2", "3");
    company.settle();
    company.advance(Duration.ofHours(2));
    company.settle();
    assertEquals(3, shop.payloads("**").size(), "one node of headquarters lacks them");

    company.hq.network.split(List.of());
    company.settle();
    assertEquals(List.of("3"), shop.payloads("**"));
    sell(shop, "4", "5");
    company.settle();
    assertEquals(List.of("4", "5"), shop.payloads("**"), "the margin has not passed");
    assertFalse(company.status("berlin").received().hasGap());
  }

  @Test
  void aHardLimitWinsAndIsReportedAsAGap() {
    Member shop = company.open("berlin");
    company.run(5);
    company.offline.add("berlin");
    limit(shop, "sales.berlin", RetentionLimits.NONE, new RetentionLimits(0, 1, 0));
    sell(shop, "1", "2");
    company.run(5);
    company.offline.clear();
    company.settle();
    assertEquals(List.of("2"), hq.payloads("**"));
    assertTrue(company.status("berlin").received().hasGap());
    assertTrue(shop.link().sent().hasGap());
  }

  @Test
  void anEnrolledSiteHoldsRetentionUntilItHasTheEntriesOrIsRevoked() {
    Member shop = company.open("berlin");
    hq.define("invited", Company.RULES);
    company.run(5);
    company.offline.add("berlin");
    limit(hq, "catalog", new RetentionLimits(0, 1, 0), RetentionLimits.NONE);
    hq.node.append("catalog", null, null, "1");
    hq.node.append("catalog", null, null, "2");
    company.advance(Duration.ofDays(30));
    company.run(8);
    assertEquals(List.of("1", "2"), hq.payloads("catalog"));
    assertEquals(
        List.of("SITE berlin"),
        hq.node.local.cleanerStatus().holds().stream()
            .filter(hold -> hold.stream().equals("catalog"))
            .map(hold -> hold.kind() + " " + hold.name())
            .toList());

    company.offline.clear();
    company.settle();
    company.advance(Duration.ofMinutes(1));
    company.settle();
    assertEquals(List.of("1", "2"), shop.payloads("catalog"));
    assertEquals(List.of("2"), hq.payloads("catalog"));
    assertFalse(company.status("berlin").report().hasGap());

    company.offline.add("berlin");
    hq.node.append("catalog", null, null, "3");
    hq.node.append("catalog", null, null, "4");
    company.run(8);
    assertEquals(List.of("3", "4"), hq.payloads("catalog"));
    hq.node.write(hq.transfers.sites().revoking("berlin"));
    company.run(8);
    assertEquals(List.of("4"), hq.payloads("catalog"));
  }

  @Test
  void aSiteWhoseTemplateIsMissingStillHoldsRetention() {
    hq.node.write(hq.sites().puttingTemplate("shop", Company.RULES.replace('\'', '"')));
    Member shop = company.open("berlin", hq.define("berlin", "{'template':'shop'}"), Duration.ZERO);
    limit(hq, "catalog", new RetentionLimits(0, 1, 0), RetentionLimits.NONE);
    hq.node.append("catalog", null, null, "1");
    company.settle();

    // Only a node that does not know of the site would allow this.
    hq.node.write(hq.node.views.definitions().deleting(Sites.TEMPLATE, "shop"));
    hq.node.append("catalog", null, null, "2");
    hq.node.append("catalog", null, null, "3");
    company.settle();
    assertEquals(List.of("2", "3"), hq.payloads("catalog"));

    hq.node.write(hq.sites().puttingTemplate("shop", Company.RULES.replace('\'', '"')));
    company.settle();
    assertEquals(List.of("1", "2", "3"), shop.payloads("catalog"));
  }

  @Test
  void beginningToSendDownAStreamWithAHardLimitIsALoss() {
    limit(hq, "catalog.berlin", RetentionLimits.NONE, new RetentionLimits(0, 1, 0));
    List<String> loss =
        List.of(
            "The hard limit of \"catalog.berlin\" can delete entries before the sites get them.");
    String own = "{\"down\":{\"streams\":[\"catalog.{site}\"]}}";
    String other = "{\"down\":{\"streams\":[\"news\"]}}";
    Sites sites = hq.sites();
    assertEquals(loss, sites.definitionLosses("berlin", own));
    assertEquals(loss, sites.definitionLosses("paris", own.replace("{site}", "*")));
    assertEquals(List.of(), sites.definitionLosses("paris", own));
    assertEquals(List.of(), sites.definitionLosses("berlin", own.replace("down", "up")));

    assertEquals(List.of(), sites.templateLosses("shop", own), "no site uses it");
    hq.node.write(sites.puttingTemplate("shop", own));
    assertEquals(loss, sites.definitionLosses("berlin", "{\"template\":\"shop\"}"));
    hq.define("berlin", "{'template':'shop'}");
    assertEquals(List.of(), sites.definitionLosses("berlin", own), "it was accepted");
    assertEquals(List.of(), sites.templateLosses("shop", own));

    hq.node.write(sites.puttingTemplate("shop", other));
    assertEquals(loss, sites.templateLosses("shop", own));
  }

  @Test
  void anAbsentSiteIsToldWhatAHardLimitHasTaken() {
    Member shop = company.open("berlin");
    company.run(5);
    company.offline.add("berlin");
    limit(hq, "catalog", RetentionLimits.NONE, new RetentionLimits(0, 1, 0));
    hq.node.append("catalog", null, null, "1");
    hq.node.append("catalog", null, null, "2");
    company.run(8);
    assertEquals(List.of("2"), hq.payloads("catalog"));
    Member later = company.open("paris");
    company.offline.clear();
    company.settle();
    assertEquals(List.of("2"), shop.payloads("catalog"));
    assertTrue(company.status("berlin").report().hasGap());
    assertFalse(later.link().received().hasGap());
  }

  @Test
  void aPeriodWaitsForEverySiteThatFeedsIt() {
    Member berlin = company.open("berlin");
    Member paris = company.open("paris");
    company.open("rome", hq.define("rome", "{'up':{'streams':'other'}}"), Duration.ZERO);
    hq.define("invited", Company.RULES);
    hq.node.define("v", "{'streams':'sales.*','period':'day'}");
    company.run(5);
    company.offline.addAll(List.of("paris", "rome"));
    sell(berlin, "1");
    paris.node.append("sales.paris", null, null, "2");
    company.advance(Duration.ofDays(1));
    company.run(3);

    ClosingRefusedException refused =
        assertThrows(ClosingRefusedException.class, () -> company.close("2027-01-15", false));
    assertEquals(List.of("site:paris"), refused.missing());
    assertTrue(refused.getMessage().contains("the sites [paris]"), refused.getMessage());

    company.offline.remove("paris");
    company.settle();
    assertEquals(List.of(), company.close("2027-01-15", false).statement().summary().missing());
  }

  @Test
  void aWrongClockIsReportedAndCopiesGetTheReceiversTime() {
    Member shop = company.open("berlin", hq.define("berlin", Company.RULES), Duration.ofHours(3));
    sell(shop, "1");
    company.settle();
    assertEquals(3, Math.round(company.status("berlin").report().getSkew() / 3.6e9));
    Entry copy = hq.feed("**").get(0);
    assertTrue(copy.timestamp() <= company.hq.network.time());
    assertTrue(copy.attributes().from().timestamp() > company.hq.network.time());
  }

  @Test
  void idleSitesCauseAlmostNoWrites() {
    company.open("berlin");
    company.settle();
    List<String> names = new ArrayList<>();
    hq.observer = changes -> changes.put().forEach(cell -> names.add(cell.name()));
    company.run(90);
    assertTrue(
        names.size() <= 3 && names.stream().allMatch(name -> name.startsWith("contacts/")),
        names::toString);
  }

  @Test
  void aPausedLinkMovesNothingAndHeadquartersKnows() {
    Member shop = company.open("berlin");
    company.run(5);
    shop.node.write(shop.transfers.link().orElseThrow().pausing(true));
    company.run(1);
    sell(shop, "1");
    hq.put("price/tea", "2");
    company.run(5);
    assertEquals(SiteStatus.State.PAUSED, company.status("berlin").state());
    assertEquals(
        List.of(0L, 1L, Map.of()),
        List.of(stored(), shop.link().lag().entries(), shop.registers("")));

    shop.node.write(shop.transfers.link().orElseThrow().pausing(false));
    company.run(3);
    assertEquals(SiteStatus.State.CONNECTED, company.status("berlin").state());
    assertEquals(List.of(1L, Map.of("price/tea", "2")), List.of(stored(), shop.registers("")));
  }
}
