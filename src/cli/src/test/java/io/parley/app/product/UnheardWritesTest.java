package io.parley.app.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.sink.service.Repair;
import io.parley.app.sink.service.SinkStatus;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.LogStart;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A statement or a table was written without knowing of some writes, and learns of them later. */
class UnheardWritesTest {
  private static final RetentionLimits NONE = RetentionLimits.NONE;
  private static final RetentionLimits SOON = new RetentionLimits(1, 0, 0);

  private Company company;
  private Server first;
  private String day;

  private void open(int nodes, int shops) throws Exception {
    ChangingZone.set(0, true);
    company = new Company(new Setup(1, nodes, shops, false, false, Set.of()), one -> {});
    first = company.hq.first();
    day = LocalDate.ofInstant(Clock.instant(company.clock.now()), ZoneOffset.UTC).toString();
  }

  @AfterEach
  void close() throws Exception {
    company.close();
  }

  @Test
  void aLossThatOnlyTheMissingNodeKnewOfMakesThePeriodPartial() throws Exception {
    open(2, 1);
    Server berlin = company.shops.get(0).first();
    company.offline.add("berlin");
    berlin.change(new StreamPolicy("sales.*", NONE, new RetentionLimits(0, 1, 0), true)::write);
    sell(berlin, "berlin", 1, "ann");
    sell(berlin, "berlin", 2, "bob");
    company.clock.pass(Duration.ofMinutes(3));
    company.run(8);

    company.hq.isolate(first.id);
    company.shops.get(0).line = first::serve;
    company.shops.get(0).restart(berlin);
    company.clock.pass(Duration.ofMinutes(3));
    company.run(8);
    assertTrue(first.transfers.sites().status("berlin").received().hasGap());
    var _ = company.close(company.hq.nodes().get(1), day, true);
    company.run(8);
    assertEquals(1, new Answers(company.hq.nodes().get(1)).allStatements().size());

    company.rest();
    assertTrue(new Answers(first).period(day).getBoolean("partial"));
  }

  @Test
  void anErasureByANodeWithoutEntriesJustBeforeTheStatementOutlastsExpiry() throws Exception {
    open(2, 0);
    sell(first, "hq", 1, "ann");
    sell(first, "hq", 2, "bob");
    company.rest();
    company.clock.pass(Duration.ofDays(1));
    var _ = company.close(first, day, false);
    // The other node reports, and its erasure is still on the way when the statement is written.
    first.work();
    company.hq.gossip();
    company.hq.gossip();
    company.hq.gossip();
    Server second = company.hq.nodes().get(1);
    second.commit(second.data.retention().erasingKey("ann", null, "asked", null));
    company.clock.pass(Duration.ofSeconds(1));
    first.work();
    assertEquals(2, new Answers(first).allStatements().get(0).getInt("entries"));

    company.rest();
    first.change(new StreamPolicy("sales.*", SOON, SOON, true)::write);
    company.clock.pass(Duration.ofMinutes(3));
    company.rest();
    assertEquals(List.of(), new Answers(first).search());
    assertEquals(
        List.of("bob"),
        Answers.items(new Answers(first).totals("by=sale,key,site")).stream()
            .map(Answers.Item::key)
            .toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTableReportsAnUnnoticedRestoreAlthoughTheLogIsCutSince(boolean sellsAgain)
      throws Exception {
    open(1, 0);
    Cluster.Backup backup = company.hq.backup();
    for (int number = 1; number <= 20; number++) {
      sell(first, "hq", number, "ann");
    }
    company.rest();
    assertFalse(company.table().isEmpty());

    company.tableIsDown = true;
    company.hq.restore(backup);
    Server restored = company.hq.first();
    if (sellsAgain) {
      sell(restored, "hq", 21, "bob");
      restored.change(new StreamPolicy("sales.*", SOON, SOON, true)::write);
    }
    cutWithoutArchive(restored);
    assertTrue(restored.state().cuts().size() > 0, "cut");

    company.rest();
    company.run(10);
    SinkStatus status = restored.sinks.status(Company.SINK);
    assertEquals(20, status.loss().rows());
    assertEquals(sellsAgain, status.overrun() > 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFinishedErasureLeavesNoLostRowAlthoughItsEntryIsCut(boolean looksExpired) throws Exception {
    open(1, 0);
    Cluster.Backup backup = company.hq.backup();
    NewEntry sale =
        new NewEntry(
            "sales.hq",
            "application/json",
            "{\"sale\":1,\"amount\":1}".getBytes(UTF_8),
            new EntryAttributes("ann", Identity.of("r1"), null));
    if (!looksExpired) {
      // The row's version is then beyond all that the restored node lets expire.
      NewEntry other = new NewEntry("other", "text/plain", new byte[1], EntryAttributes.NONE);
      first.change(batch -> Collections.nCopies(30, other).forEach(batch::append));
    }
    first.change(batch -> batch.append(sale));
    company.rest();

    company.tableIsDown = true;
    company.hq.restore(backup);
    Server restored = company.hq.first();
    company.run(5);
    List<Entry> again = new ArrayList<>();
    restored.change(batch -> again.add(batch.append(sale)));
    restored.commit(
        restored
            .data
            .retention()
            .erasing(again.get(0).origin(), again.get(0).sequence(), "asked", null, null));
    restored.change(new StreamPolicy("sales.*", SOON, SOON, true)::write);
    cutWithoutArchive(restored);
    assertTrue(EntryRef.of(again.get(0)).isCoveredBy(restored.state().cuts()), "cut");

    company.tableIsDown = false;
    company.clock.pass(Duration.ofMinutes(2));
    company.run(15);
    if (!looksExpired) {
      assertEquals(1, company.table().size());
      assertTrue(restored.erasures.report().heldBy().contains("sinks"));
      SinkStatus status = restored.sinks.status(Company.SINK);
      assertTrue(
          status.isUnverified() && status.problem().contains("erased entry"), status::toString);
      var repair = restored.sinks.repair(Company.SINK, new Repair.Options(true, false));
      company.run(15);
      assertTrue(repair.getNow(null).agrees());
    }
    assertEquals(List.of(), company.table());
    assertEquals(List.of(), restored.erasures.report().heldBy());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anErasedLastRowSaysNothingAboutTheRowsBeforeIt(boolean restores) throws Exception {
    open(1, 0);
    Cluster.Backup backup = company.hq.backup();
    sell(first, "hq", 1, "bob");
    sell(first, "hq", 2, "ann");
    company.rest();

    company.tableIsDown = true;
    if (restores) {
      company.hq.restore(backup);
    } else {
      bill();
      first.change(new StreamPolicy("sales.*", SOON, NONE, true)::write);
      company.hq.restart(first);
    }
    Server node = company.hq.first();
    node.commit(node.data.retention().erasingKey("ann", null, "asked", null));
    cutWithoutArchive(node);
    company.rest();

    assertEquals(List.of("bob"), company.table().stream().map(Answers.Item::key).toList());
    SinkStatus status = node.sinks.status(Company.SINK);
    assertEquals(restores ? 1 : 0, status.loss().rows());
    assertEquals(restores, status.isUnverified());
  }

  private void bill() {
    company.clock.pass(Duration.ofDays(1));
    var _ = company.close(first, day, false);
    company.run(8);
  }

  @Test
  void aRowThatMayBeLostOrExpiredMakesItsTableUnverified() throws Exception {
    open(1, 0);
    Cluster.Backup backup = company.hq.backup();
    sell(first, "hq", 1, "ann");
    company.rest();

    company.tableIsDown = true;
    company.hq.restore(backup);
    Server node = company.hq.first();
    node.commit(node.sinks.deleting(Company.SINK));
    for (int number = 2; number <= 30; number++) {
      sell(node, "hq", number, "bob");
    }
    node.change(new StreamPolicy("sales.*", SOON, SOON, true)::write);
    cutWithoutArchive(node);
    String sink = "{'view':'sales','start':'now','sql':{'dataSource':'jdbc/dwh','table':'SALES'}}";
    node.commit(node.sinks.putting(Company.SINK, sink.replace('\'', '"')));
    company.rest();

    assertEquals(1, company.table().size());
    assertTrue(node.sinks.status(Company.SINK).isUnverified());
  }

  @Test
  void aTableFollowsAChangeOfPriceThatNewRulesOfTheZoneMoveFar() throws Exception {
    open(1, 0);
    LocalDate next = LocalDate.parse(day).plusDays(1);
    Instant evening = next.atStartOfDay(ZoneOffset.UTC).toInstant().minus(Duration.ofHours(5));
    company.clock.pass(Duration.between(Clock.instant(company.clock.now()), evening));
    sell(first, "hq", 1, "ann");
    company.defineView(first, 2, next.toString());
    company.rest();
    assertEquals(1, company.table().get(0).amount().intValueExact());

    ChangingZone.set(10, true);
    company.hq.restart(first);
    company.rest();
    assertEquals(2, company.table().get(0).amount().intValueExact());
    assertFalse(company.hq.first().sinks.status(Company.SINK).isUnverified());
  }

  private void cutWithoutArchive(Server node) {
    node.change(new StreamPolicy(World.FILLER, SOON, NONE, true)::write);
    NewEntry filler = new NewEntry(World.FILLER, "text/plain", new byte[1], EntryAttributes.NONE);
    node.change(batch -> Collections.nCopies(LogStart.BLOCK, filler).forEach(batch::append));
    company.hq.signs = true;
    company.clock.pass(Duration.ofMinutes(3));
    company.run(10);
  }

  private static void sell(Server node, String site, int number, String key) {
    NewEntry entry =
        new NewEntry(
            "sales." + site,
            "application/json",
            "{\"sale\":%d,\"amount\":1}".formatted(number).getBytes(UTF_8),
            new EntryAttributes(key, null, null));
    node.change(batch -> batch.append(entry));
  }

  @Test
  void aSinkThatWaitsForADeadNodeNamesItAtEveryOtherNode() throws Exception {
    open(3, 0);
    company.rest();
    String sender = first.sinks.status(Company.SINK).node();
    Server dying =
        company.hq.nodes().stream().filter(one -> one.id.equals(sender)).findFirst().orElseThrow();
    List<Server> others = company.hq.nodes().stream().filter(one -> !one.equals(dying)).toList();
    company.hq.isolate(sender);
    sell(dying, "hq", 1, "ann");
    company.run(2);
    assertEquals(1, company.table().size());
    dying.crashAfter(0, true);
    NewEntry sale =
        new NewEntry(
            "sales.hq",
            "application/json",
            "{\"sale\":2,\"amount\":1}".getBytes(UTF_8),
            new EntryAttributes("bob", Identity.of("r2"), null));
    others.get(0).change(batch -> batch.append(sale));
    company.run(40);

    for (Server node : others) {
      assertEquals(SinkStatus.State.FAILING, node.sinks.status(Company.SINK).state());
      String warnings = node.sinks.warnings().toString();
      assertTrue(warnings.contains("waits for writes of " + sender), warnings);
    }
    company.hq.restart(dying);
    company.rest();
    assertEquals(2, company.table().size());
    assertEquals(List.of(), others.get(0).sinks.warnings());
  }
}
