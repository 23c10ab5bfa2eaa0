package io.parley.app.site.service.hub;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.LinkException;
import io.parley.app.site.RefusedEntry;
import io.parley.app.site.proto.EntryName;
import io.parley.app.site.proto.Gap;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.site.service.transfer.Received;
import io.parley.app.statement.service.ClosingRefusedException;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.service.SiteReports.Shortfall;
import io.parley.merkle.Frontier;
import io.parley.node.error.MergeConflictException;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.LogHead;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each sale of a shop counts once at headquarters, or headquarters knows that it lacks it. */
class SiteAccountTest {
  private static final String DAY = "2027-01-15";

  private final Company company = new Company(1);
  private final Member hq = company.entrance;

  private static Entry sell(Member shop, String payload) {
    return shop.node.append("sales.berlin", null, null, payload);
  }

  private static void limit(Member at, String stream, RetentionLimits hard) {
    at.write(new StreamPolicy(stream, RetentionLimits.NONE, hard, true)::write);
  }

  private static void pause(Member shop, boolean paused) {
    shop.node.write(shop.transfers.link().orElseThrow().pausing(paused));
  }

  private Member offlineShop() {
    Member shop = company.open("berlin");
    company.run(5);
    company.offline.add("berlin");
    return shop;
  }

  private void reconnect() {
    company.offline.clear();
    company.settle();
  }

  private List<String> shortfalls(String streams) {
    return hq.shortfalls(streams).stream().map(one -> one.cause() + " " + one.count()).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, -2, 3})
  void aClosingAsksASiteAgainThatHasReportedThePeriod(int skewHours) {
    Member shop =
        company.open("berlin", hq.define("berlin", Company.RULES), Duration.ofHours(skewHours));
    hq.node.define("v", "{'streams':'sales.*','time':'/t','period':'day'}");
    company.advance(Duration.ofDays(1));
    company.run(10);
    assertTrue(company.status("berlin").complete() > 0);

    // The line has just failed, so the site still shows as connected.
    company.offline.add("berlin");
    sell(shop, "{'t':'2027-01-15T12:00:00Z'}");
    assertEquals(
        List.of("site:berlin"),
        assertThrows(ClosingRefusedException.class, () -> company.close(DAY, false)).missing());
    pause(shop, true);
    reconnect();
    assertEquals(List.of("site:berlin"), company.close(DAY, true).statement().summary().missing());
    assertFalse(company.close(DAY, false).created(), "a repeat finds nothing new");

    pause(shop, false);
    company.run(3);
    sell(shop, "{'t':'2027-01-15T13:00:00Z'}");
    Statements.Closed supplement = company.close(DAY, false);
    assertEquals(List.of(), supplement.statement().summary().missing());
    assertEquals(2, supplement.statement().summary().figures().entries());
  }

  @Test
  void aShopThatKeepsSellingAnswersAClosingOnceItsEarlierSalesAreSent() {
    Member shop = company.open("berlin");
    hq.node.define("v", "{'streams':'sales.*','time':'/t','period':'day'}");
    company.advance(Duration.ofDays(1));
    company.run(10);
    LinkedCluster cluster = company.shops.get(0);
    cluster.signing = () -> {};
    sell(shop, "{'t':'2027-01-15T12:00:00Z'}");
    assertEquals(
        List.of("site:berlin"),
        assertThrows(ClosingRefusedException.class, () -> company.close(DAY, false)).missing());

    // The newest sale is never signed when the link looks.
    cluster.signing =
        () -> {
          cluster.network.sign();
          sell(shop, "{'t':'2027-01-16T12:00:00Z'}");
        };
    assertEquals(1, company.close(DAY, false).statement().summary().figures().entries());
  }

  @Test
  void whatIsErasedBeforeItArrivesIsCountedAndOutlastsTheSite() {
    Member shop = offlineShop();
    Entry first = sell(shop, "1");
    sell(shop, "2");
    Entry last = shop.node.append("sales.berlin", "ann", null, "3");
    shop.erase(first);
    company.run(2);
    hq.node.erase("ann");
    reconnect();
    List<Shortfall> known = hq.shortfalls("sales.*");
    assertEquals(List.of("ERASED 2"), shortfalls("sales.*"));
    assertEquals(
        List.of(first.timestamp(), last.timestamp()),
        List.of(known.get(0).from(), known.get(0).to()));
    assertEquals(List.of(), shortfalls("shared"));

    sell(shop, "4");
    company.run(3);
    hq.node.write(hq.sites().deleting("berlin"));
    hq.restore(hq.dump());
    assertEquals(known, hq.shortfalls("sales.*"));
  }

  @Test
  void aHardLimitsVictimsAreCountedForTheirStreamWhileTheirHeadersLast() {
    Member shop = offlineShop();
    limit(shop, "sales.berlin", new RetentionLimits(0, 1, 0));
    List.of("1", "2", "3").forEach(payload -> sell(shop, payload));
    company.run(5);
    reconnect();
    assertEquals(List.of("LOST 2"), shortfalls("sales.*"));

    company.offline.add("berlin");
    long began = company.shops.get(0).network.time();
    IntStream.range(0, 300).forEach(i -> sell(shop, "0"));
    company.run(10);
    reconnect();
    // The first block of the log is cut.
    assertEquals(List.of("LOST 2", "LOST -1", "LOST 46"), shortfalls("sales.*"));
    assertTrue(hq.shortfalls("sales.*").get(1).to() > began);
    assertEquals(List.of(), shortfalls("shared"));
  }

  @Test
  void aStoredGapThatIsNotCountedStaysAsItIs() {
    Member shop = company.open("berlin");
    sell(shop, "1");
    company.run(8);
    hq.write(
        batch ->
            Received.store(
                batch,
                "berlin",
                Received.from(batch, "berlin").progress().toBuilder()
                    .setGap(Gap.newBuilder().setTime(7).setLatest(5))
                    .build()));
    List<Shortfall> before = hq.shortfalls("sales.*");
    assertEquals(List.of("LOST -1"), shortfalls("sales.*"));
    sell(shop, "2");
    company.run(3);
    assertTrue(company.status("berlin").received().getGap().getCounted());
    assertEquals(before, hq.shortfalls("sales.*"));
  }

  private Optional<EntryName> refused() {
    return Contacts.refused(company.status("berlin").report());
  }

  @Test
  void aRefusedEntryIsNamedAndCountsAsLostOnceItIsSetAside() {
    Member shop = company.open("berlin");
    limit(hq, "sales.berlin", new RetentionLimits(0, 0, 20));
    Entry small = sell(shop, "1");
    EntryName large = RefusedEntry.name(sell(shop, "9".repeat(21)));
    sell(shop, "3");
    company.settle();
    assertEquals(Optional.of(large), refused());
    assertTrue(shop.link().failure().getMessage().contains("hardLimit"));
    assertThrows(
        MergeConflictException.class,
        () -> hq.node.write(hq.sites().settingAside("berlin", RefusedEntry.name(small))));

    hq.node.write(hq.sites().settingAside("berlin", large));
    company.settle();
    assertEquals(List.of("1", "3"), hq.payloads("**"));
    assertEquals(List.of("LOST 1"), shortfalls("sales.*"));
    assertEquals(SiteStatus.State.CONNECTED, company.status("berlin").state());
    assertEquals(List.of(), company.status("berlin").received().getAsideList());
  }

  @Test
  void aSiteNamesAnEntryThatIsTooLargeForARequest() {
    Member shop = company.open("berlin");
    company.tamper =
        request -> {
          if (request.getSerializedSize() > 30_000) {
            throw new LinkException(LinkException.TOO_LARGE, "body: got too many bytes");
          }
          return request;
        };
    sell(shop, "1");
    EntryName large = RefusedEntry.name(sell(shop, "9".repeat(40_000)));
    sell(shop, "3");
    company.run(60);
    assertEquals(Optional.of(large), refused());
    hq.node.write(hq.sites().settingAside("berlin", large));
    company.settle();
    assertEquals(List.of("1", "3"), hq.payloads("**"));
    assertEquals(List.of("LOST 1"), shortfalls("sales.*"));
  }

  @Test
  void anEntryThatASiteRefusesCanBeSetAsideToo() {
    Member shop = company.open("berlin");
    limit(shop, "catalog", new RetentionLimits(0, 0, 20));
    EntryName large = RefusedEntry.name(hq.node.append("catalog", null, null, "9".repeat(21)));
    hq.node.append("catalog", null, null, "2");
    company.settle();
    assertEquals(Optional.of(large), refused());
    hq.node.write(hq.sites().settingAside("berlin", large));
    company.settle();
    assertEquals(List.of("2"), shop.payloads("catalog"));
    assertTrue(company.status("berlin").report().hasGap());
  }

  @Test
  void aShopCannotSendItsHistoryAgainUnderAnotherName() {
    Member shop = company.open("berlin");
    Entry sale = sell(shop, "1");
    company.run(8);
    hq.node.write(hq.sites().deleting("berlin"));
    LinkedCluster cluster = company.shops.get(0);
    cluster.token = hq.define("mitte", "{'up':{'streams':'sales.*'}}");
    sell(shop, "2");
    company.settle();
    assertEquals(List.of("1"), hq.payloads("**"));
    String cause = company.status("mitte").report().getFailure().getMessage();
    assertTrue(cause.contains("as site berlin"), cause);
    assertEquals(Optional.of("berlin"), hq.transfers.senderBeyond(sale.origin(), 0));
    assertEquals(Optional.empty(), hq.transfers.senderBeyond(sale.origin(), 1));

    hq.define("mitte", "{'up':{'streams':'stock.mitte'}}");
    shop.node.append("stock.mitte", null, null, "3");
    company.settle();
    assertNull(shop.link().failure());

    hq.node.write(hq.sites().deleting("mitte"));
    cluster.token = hq.define("berlin", Company.RULES);
    company.settle();
    assertEquals(List.of("1", "3", "2"), hq.payloads("**"));
  }

  @Test
  void entriesThatWereImportedBeforeTheLinkBeganAreNotCopied() {
    company.offline.add("berlin");
    Member shop = company.open("berlin");
    sell(shop, "1");
    Entry last = sell(shop, "2");
    Frontier log = shop.node.state().of(last.origin()).log();
    Delta file =
        new Delta(
            last.origin(),
            0,
            last.version(),
            List.copyOf(shop.node.local.entries()),
            new LogHead(log.size(), log.root()));
    hq.write(
        batch ->
            assertDoesNotThrow(
                () -> batch.apply(List.of(file), Set.of(), origin -> Long.MAX_VALUE)));
    sell(shop, "3");
    reconnect();
    assertEquals(List.of("1", "2", "3"), hq.payloads("**"));
  }
}
