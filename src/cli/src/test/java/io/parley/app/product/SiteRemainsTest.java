package io.parley.app.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.LinkException;
import io.parley.app.site.service.link.Transport;
import io.parley.app.site.service.transfer.Host;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Identity;
import io.parley.replica.LogStart;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.StreamPolicy;
import io.parley.retention.internal.Originals;
import io.parley.text.internal.Warning;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An erasure reaches what has outlived the bodies, at either end of a link. */
class SiteRemainsTest {
  private static final RetentionLimits NONE = RetentionLimits.NONE;
  private static final RetentionLimits SOON = new RetentionLimits(1, 0, 0);

  private Company company;
  private Server hq;
  private Server berlin;

  private void open(boolean hasTime) throws Exception {
    ChangingZone.set(0, true);
    company = new Company(new Setup(1, 1, 2, hasTime, false, Set.of()), one -> {});
    hq = company.hq.first();
    berlin = company.shops.get(0).first();
  }

  @AfterEach
  void close() throws Exception {
    company.close();
  }

  @Test
  void aKeyGoesFromTheTableAndTheClosedTotalsOnlyForThatShop() throws Exception {
    open(true);
    String day = company.clock.today();
    sell(berlin, "berlin", 1, "ann", null);
    sell(berlin, "berlin", 2, "bob", null);
    sell(company.shops.get(1).first(), "paris", 3, "ann", null);
    sell(hq, "berlin", 4, "ann", null);
    company.rest();
    company.clock.pass(Duration.ofDays(1));
    var _ = company.close(hq, day, false);
    company.rest();
    expire(true);

    berlin.commit(berlin.data.retention().erasingKey("ann", null, "asked", null));
    sell(berlin, "berlin", 5, "ann", null);
    company.rest();
    assertEquals(List.of(2, 3, 4, 5), sales(company.table()));
    assertEquals(
        List.of(2, 3, 4),
        sales(
            Answers.items(
                new Answers(hq)
                    .totals(
                        "by=sale,key,site&to="
                            + LocalDate.parse(day).plusDays(1)
                            + "T00:00:00Z"))));
    assertEquals(1, hq.data.retention().erasures().size());
  }

  @ParameterizedTest
  @CsvSource({
    "true,false,false",
    "true,false,true",
    "true,true,false",
    "false,true,true",
    "true,true,true"
  })
  void anEntryGoesFromTheTableButNoOtherWithItsId(boolean hasTime, boolean cut, boolean offline)
      throws Exception {
    open(hasTime);
    if (offline) {
      company.offline.add("berlin");
    }
    Entry withoutId = sell(berlin, "berlin", 1, "ann", null);
    sell(berlin, "berlin", 2, "ann", "1001");
    passIdRetention();
    Entry second = sell(berlin, "berlin", 3, "ann", "1001");
    passIdRetention();
    sell(berlin, "berlin", 4, "ann", "1001");
    company.rest();
    expire(cut);
    assertEquals(List.of(1, 2, 3, 4), sales(company.table()));

    erase(berlin, withoutId);
    erase(berlin, second);
    company.rest();
    assertEquals(List.of(2, 4), sales(company.table()));
    // Beside a header's erasure, a further record carries the entry's hash to other sites.
    assertEquals(!cut || (hasTime && offline) ? 3 : 2, hq.data.retention().erasures().size());
  }

  @ParameterizedTest
  @CsvSource({"table", "totals"})
  void aCutCopyThatArrivedAfterItsIdWasReusedDoesNotStayUnseen(String where) throws Exception {
    open(true);
    String day = company.clock.today();
    company.offline.add("berlin");
    Entry first = sell(berlin, "berlin", 1, "ann", "1001");
    passIdRetention();
    sell(berlin, "berlin", 2, "bob", "1001");
    company.rest();
    // The statement must lie beyond the block that is cut.
    fillBlock();
    company.clock.pass(Duration.ofDays(1));
    var _ = company.close(hq, day, false);
    company.rest();
    // Without these values, the table cannot name the copy, and only the span can lead to it.
    company.sql("UPDATE SALES SET \"_content\" = NULL, \"_original\" = NULL, \"_written\" = NULL");
    expire(true);
    assertFalse(new Answers(hq).totals("by=key").containsKey("includesErased"));

    erase(berlin, first);
    company.rest();
    if (where.equals("table")) {
      assertEquals(List.of(1, 2), sales(company.table()));
      assertEquals(
          List.of("table-ambiguity"),
          hq.sinks.status(Company.SINK).doubts().stream().map(Warning::code).toList());
    } else {
      assertTrue(new Answers(hq).totals("by=key").containsKey("includesErased"));
    }
  }

  @ParameterizedTest
  @CsvSource({"table", "totals"})
  void aCopyThatArrivedBeforeItsErasuresSpanDoesNotStayUnseen(String where) throws Exception {
    open(true);
    String day = company.clock.today();
    Entry sale = sell(berlin, "berlin", 1, "ann", "1001");
    company.rest();
    company.clock.pass(Duration.ofDays(1));
    var _ = company.close(hq, day, false);
    company.rest();
    company.sql("UPDATE SALES SET \"_content\" = NULL, \"_original\" = NULL, \"_written\" = NULL");
    expire(false);
    assertFalse(new Answers(hq).totals("by=key").containsKey("includesErased"));

    // Headquarters writes this record if the shop's clock was ahead by more than a day at the sale.
    long written = company.clock.now();
    var scope = new Provenance.Scope("berlin", true, written, written, written);
    Hash id = Originals.identity("berlin", Originals.subject(sale)).hash(sale.stream());
    hq.change(
        batch ->
            batch.write(
                at ->
                    new ErasureCell(
                        at, "asked", null, id, sale.stream(), List.of(), null, 0, false, scope)));
    company.rest();
    if (where.equals("table")) {
      assertEquals(List.of(1), sales(company.table()));
      assertEquals(
          List.of("table-ambiguity"),
          hq.sinks.status(Company.SINK).doubts().stream().map(Warning::code).toList());
    } else {
      assertTrue(new Answers(hq).totals("by=key").containsKey("includesErased"));
    }
  }

  @Test
  void anErasureAtHeadquartersReachesEqualCopiesBeyondTheIdRetention() throws Exception {
    open(false);
    NewEntry sale =
        new NewEntry(
            "sales.hq",
            "application/json",
            "{\"sale\":1,\"amount\":1}".getBytes(UTF_8),
            new EntryAttributes("ann", Identity.of("1001"), null));
    Entry first = hq.commit(Host.atomic(batch -> batch.append(sale), 0));
    passIdRetention();
    hq.change(batch -> batch.append(sale));
    company.rest();

    var retention = hq.data.retention();
    assertEquals(
        2,
        hq.commit(retention.erasing(retention.targets().target(EntryRef.of(first)), "asked", null))
            .entries());
    company.rest();
    assertEquals(List.of(), new Answers(hq).search());
    assertEquals(List.of(), company.table());
  }

  @Test
  void aShopsErasureReachesTheEqualCopyOfAnEntryThatItHasLost() throws Exception {
    open(true);
    Entry first = sell(berlin, "berlin", 1, "ann", "1001");
    passIdRetention();
    sell(berlin, "berlin", 2, "ann", "1001");
    company.rest();
    expireAtShop();
    company.offline.add("berlin");
    erase(berlin, repeat(berlin, first));
    company.run(4);
    assertEquals(1, NodeLog.keptHashes(berlin));

    company.rest();
    assertEquals(1, new Answers(hq).search().size());
    assertEquals(List.of(2), sales(company.table()));
    company.run(4);
    assertEquals(0, NodeLog.keptHashes(berlin) + NodeLog.keptHashes(hq));
  }

  @ParameterizedTest
  @CsvSource({"hq,true,false", "hq,false,true", "berlin,true,true", "berlin,false,false"})
  void theErasureOfARepeatTakesTheRowOfItsExpiredFirstEntry(
      String site, boolean hasTime, boolean cut) throws Exception {
    open(hasTime);
    Server node = site.equals("hq") ? hq : berlin;
    Entry first = sell(node, site, 1, "ann", "1001");
    passIdRetention();
    sell(node, site, 2, "ann", "1001");
    sell(company.shops.get(1).first(), "paris", 3, "ann", "1001");
    company.rest();
    expire(cut);
    expireAtShop();
    company.sql("CREATE TABLE OLD AS SELECT * FROM SALES");
    company.sql("CREATE TABLE OLD_SINKS AS SELECT * FROM \"parley_sinks\"");

    company.tableIsDown = true;
    erase(node, repeat(node, first));
    company.run(6);
    assertEquals(List.of(1, 2, 3), sales(company.table()));
    assertEquals(1, NodeLog.keptHashes(node));
    company.rest();
    company.run(4);
    assertEquals(List.of(2, 3), sales(company.table()));
    assertEquals(0, NodeLog.keptHashes(berlin) + NodeLog.keptHashes(hq));

    company.sql("DELETE FROM SALES; INSERT INTO SALES SELECT * FROM OLD");
    company.sql(
        "DELETE FROM \"parley_sinks\"; INSERT INTO \"parley_sinks\" SELECT * FROM OLD_SINKS");
    company.rest();
    assertEquals(List.of(2, 3), sales(company.table()), "after the table's restore");
  }

  @Test
  void aKeyGoesFromTheRowOfACopyThatArrivedAndExpiredDuringASplit() throws Exception {
    ChangingZone.set(0, true);
    company = new Company(new Setup(1, 2, 1, true, false, Set.of()), one -> {});
    berlin = company.shops.get(0).first();
    company.rest();
    String sender = company.hq.first().sinks.status(Company.SINK).node();
    hq = company.hq.nodes().stream().filter(one -> one.id.equals(sender)).findFirst().orElseThrow();
    Server other = company.hq.nodes().stream().filter(one -> one != hq).findFirst().orElseThrow();
    company.hq.isolate(other.id);
    sell(berlin, "berlin", 1, "ann", null);
    other.commit(other.data.retention().erasingKey("ann", null, "asked", null));
    sell(berlin, "berlin", 2, "ann", null);
    connectBerlin(hq::serve);
    company.run(8);
    assertEquals(2, new Answers(hq).search().size());
    assertTrue(sales(company.table()).contains(2), "the sink has passed both");
    hq.change(new StreamPolicy("sales.*", NONE, SOON, true)::write);
    company.run(8);
    assertEquals(List.of(), new Answers(hq).search());

    company.rest();
    assertEquals(List.of(2), sales(company.table()));
  }

  @Test
  void aKeysErasureSparesAFirstStatementThatItsNodeHasNotSeen() throws Exception {
    ChangingZone.set(0, true);
    company = new Company(new Setup(1, 2, 0, false, false, Set.of()), one -> {});
    hq = company.hq.first();
    sell(hq, "hq", 1, "ann", null);
    company.hq.isolate(hq.id);
    String day = company.clock.today();
    var _ = company.close(hq, day, true);
    company.run(4);
    Server other = company.hq.nodes().get(1);
    var erasure = other.commit(other.data.retention().erasingKey("ann", null, "asked", null));
    company.rest();

    assertEquals(List.of(), erasure.skippedStreams());
    assertEquals(List.of(), new Answers(hq).search());
    assertEquals(List.of(1), sales(Answers.items(new Answers(hq).allStatements().get(0))));
  }

  private void connectBerlin(Transport line) {
    Cluster shop = company.shops.get(0);
    shop.line = line;
    shop.restart(berlin);
    berlin = shop.first();
  }

  @Test
  void anEntryIsNoLongerLostOnceARestoredShopHasSentIt() throws Exception {
    open(false);
    String day = company.clock.today();
    company.offline.add("berlin");
    sell(berlin, "berlin", 1, "ann", "1001");
    Cluster.Backup backup = company.shops.get(0).backup();
    expireAtShop();
    sell(berlin, "berlin", 2, "ann", "1002");
    company.rest();
    assertEquals(1, new Answers(hq).period(day).getJsonObject("account").getInt("lost"));

    company.shops.get(0).restore(backup);
    company.rest();
    assertEquals(2, new Answers(hq).search().size());
    assertEquals(0, new Answers(hq).period(day).getJsonObject("account").getInt("lost"));
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aShopsClosedTotalsSayThatAnotherShopHasErasedAnExpiredEntry(boolean byKey) throws Exception {
    open(true);
    String day = company.clock.today();
    Cluster shop = company.shops.get(1);
    Server paris = shop.first();
    hq.commit(
        hq.transfers.sites().putting(shop.token, "{\"down\":{\"streams\":[\"sales.berlin\"]}}"));
    company.hq.signs = true;
    company.defineView(paris, 1, null);
    Entry sale = sell(berlin, "berlin", 1, "ann", null);
    company.rest();
    var _ = company.close(paris, day, true);
    company.rest();
    paris.change(new StreamPolicy("sales.*", SOON, NONE, true)::write);
    expire(false);
    assertEquals(List.of(), new Answers(paris).search(), "expired at the shop");
    assertFalse(new Answers(paris).totals("by=key").containsKey("includesErased"));

    if (byKey) {
      berlin.commit(berlin.data.retention().erasingKey("ann", null, "asked", null));
    } else {
      erase(berlin, sale);
    }
    company.rest();
    assertTrue(new Answers(paris).totals("by=key").containsKey("includesErased"));
  }

  private Entry repeat(Server node, Entry first) {
    passIdRetention();
    NewEntry again =
        new NewEntry(first.stream(), first.mediaType(), first.payload(), first.attributes());
    return node.commit(Host.atomic(batch -> batch.append(again), 0));
  }

  private static void erase(Server node, Entry entry) {
    var retention = node.data.retention();
    node.commit(retention.erasing(retention.targets().target(EntryRef.of(entry)), "asked", null));
  }

  private void expireAtShop() {
    berlin.change(new StreamPolicy("sales.*", NONE, SOON, true)::write);
    company.run(3);
    berlin.change(new StreamPolicy("sales.*", NONE, NONE, true)::write);
    assertTrue(
        NodeLog.all(berlin).stream()
            .flatMap(log -> log.entries().stream())
            .filter(entry -> !entry.stream().equals(StatementStreams.MANIFESTS))
            .noneMatch(Entry::hasBody),
        "expired at the shop");
  }

  private Entry sell(Server node, String site, int number, String key, String id) {
    String sale =
        "{\"sale\":%d,\"amount\":1,\"time\":\"%s\"}"
            .formatted(number, Clock.instant(company.clock.now() - 1000));
    NewEntry entry =
        new NewEntry(
            "sales." + site,
            "application/json",
            sale.getBytes(UTF_8),
            new EntryAttributes(key, id == null ? null : Identity.of(id), null));
    return node.commit(Host.atomic(batch -> batch.append(entry), 0));
  }

  private void passIdRetention() {
    company.run(4);
    company.clock.pass(Model.ID_RETENTION.multipliedBy(2));
  }

  private void expire(boolean cut) {
    hq.change(new StreamPolicy("sales.*", SOON, SOON, true)::write);
    if (cut) {
      company.hq.signs = true;
      hq.change(new StreamPolicy(StatementStreams.MANIFESTS, NONE, NONE, true, SOON)::write);
      hq.change(new StreamPolicy("_statements.sales", NONE, NONE, true, SOON)::write);
      hq.change(new StreamPolicy("filler", SOON, NONE, true)::write);
      fillBlock();
    }
    company.clock.pass(Duration.ofMinutes(3));
    company.rest();
    // Statements must reach the archive before the cut, and a rest does not wait for that.
    for (int ticks = 0; cut && ticks < 60 && hq.state().cuts().size() == 0; ticks++) {
      company.run(1);
    }
    hq.change(new StreamPolicy("sales.*", NONE, NONE, true)::write);
    assertTrue(new Answers(hq).search().isEmpty(), "expired");
    assertEquals(cut, hq.state().cuts().size() > 0, "cut");
  }

  private void fillBlock() {
    NewEntry filler = new NewEntry("filler", "text/plain", new byte[1], EntryAttributes.NONE);
    hq.change(batch -> Collections.nCopies(LogStart.BLOCK, filler).forEach(batch::append));
  }

  private static List<Integer> sales(List<Answers.Item> items) {
    return items.stream().map(Answers.Item::sale).sorted().toList();
  }

  @ParameterizedTest
  @CsvSource({"2,0,0", "2,3,3", "40,0,0", "40,3,null"})
  void anEntryThatOneSideOfASplitHasStoredIsNotLost(int stored, int unsent, String lost)
      throws Exception {
    ChangingZone.set(0, true);
    company = new Company(new Setup(1, 2, 1, false, false, Set.of()), one -> {});
    hq = company.hq.first();
    berlin = company.shops.get(0).first();
    company.rest();
    company.hq.isolate(hq.id);
    connectBerlin(hq::serve);
    IntStream.range(0, stored).forEach(i -> sell(berlin, "berlin", i, "ann", null));
    company.run(6);
    connectBerlin(
        (route, secret, body) -> {
          throw new LinkException(LinkException.UNREACHABLE, "The line is down");
        });
    IntStream.range(0, unsent).forEach(i -> sell(berlin, "berlin", i, "bob", null));
    expireAtShop();
    Server other = company.hq.nodes().get(1);
    connectBerlin(other::serve);
    sell(berlin, "berlin", 99, "cy", null);
    company.run(8);
    assertEquals(stored + unsent, other.transfers.sites().status("berlin").missed().count(false));
    company.rest();
    for (Server node : company.hq.nodes()) {
      assertEquals(
          lost,
          new Answers(node)
              .period(company.clock.today())
              .getJsonObject("account")
              .get("lost")
              .toString());
    }
  }
}
