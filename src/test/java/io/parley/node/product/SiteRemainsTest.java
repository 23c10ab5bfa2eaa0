package io.parley.node.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.node.transfer.Host;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.LogStart;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A shop's erasure reaches what has outlived its copies at headquarters. */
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
    String day = LocalDate.ofInstant(Clock.instant(company.clock.now()), ZoneOffset.UTC).toString();
    sell(berlin, "berlin", 1, "ann", null);
    sell(berlin, "berlin", 2, "bob", null);
    sell(company.shops.get(1).first(), "paris", 3, "ann", null);
    sell(hq, "berlin", 4, "ann", null);
    company.rest();
    company.clock.pass(Duration.ofDays(1));
    var unused = company.close(hq, day, false);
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
  @CsvSource({"true,false,false", "true,false,true", "true,true,false", "false,true,true"})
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

    for (Entry entry : List.of(withoutId, second)) {
      berlin.commit(
          berlin
              .data
              .retention()
              .erasing(berlin.data.retention().target(EntryRef.of(entry)), "asked", null));
    }
    company.rest();
    assertEquals(List.of(2, 4), sales(company.table()));
    assertEquals(2, hq.data.retention().erasures().size());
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
        hq.commit(retention.erasing(retention.target(EntryRef.of(first)), "asked", null))
            .entries());
    company.rest();
    assertEquals(List.of(), new Answers(hq).search());
    assertEquals(List.of(), company.table());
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
      hq.change(new StreamPolicy("_statements.sales", NONE, NONE, true, SOON)::write);
      hq.change(new StreamPolicy("filler", SOON, NONE, true)::write);
      NewEntry filler = new NewEntry("filler", "text/plain", new byte[1], EntryAttributes.NONE);
      hq.change(batch -> Collections.nCopies(LogStart.BLOCK, filler).forEach(batch::append));
    }
    company.clock.pass(Duration.ofMinutes(3));
    company.rest();
    hq.change(new StreamPolicy("sales.*", NONE, NONE, true)::write);
    assertTrue(new Answers(hq).search().isEmpty(), "expired");
    assertEquals(cut, hq.state().cuts().size() > 0, "cut");
  }

  private static List<Integer> sales(List<Answers.Item> items) {
    return items.stream().map(Answers.Item::sale).sorted().toList();
  }
}
