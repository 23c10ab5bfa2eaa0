package io.parley.app.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Seeds;
import io.parley.Trials;
import io.parley.app.site.proto.Omission;
import io.parley.app.site.proto.Page;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.node.error.ReplicationException;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.LostWrites;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The manifests of shops show what headquarters leaves out, and never accuse an honest one (I30).
 */
class ManifestSimulationTest {
  private static void has(String output, String... parts) {
    Stream.of(parts).forEach(part -> assertTrue(output.contains(part), part + " in " + output));
  }

  @Test
  void anHonestHeadquartersPassesAfterRetriesSplitsAndRestores(TestInfo test) {
    Seeds.of(test, Trials.of(40))
        .runInParallel(
            seed -> {
              try (Day day = new Day(seed, 2, 1, seed % 3 == 0 ? 1 : 2)) {
                Map<Cluster, Cluster.Backup> backups = new HashMap<>();
                day.company.clusters().forEach(one -> backups.put(one, one.backup()));
                for (int step = 0; step < 30; step++) {
                  try {
                    disturb(day, backups);
                  } catch (ReplicationException e) {
                    // A node that has just started in a split takes no writes.
                  }
                }
                has(day.closeAndCheck(), "exit 0", "site berlin: its manifests");
                assertFalse(day.warnings().contains("manifests"), day.warnings());
                assertEquals(List.of(), day.link().status().omissions());
              }
            });
  }

  private static void disturb(Day day, Map<Cluster, Cluster.Backup> backups) {
    Company company = day.company;
    Random random = day.random;
    Cluster cluster = random.nextBoolean() ? company.hq : day.berlin;
    Server node = day.any(cluster);
    company.clock.pass(Duration.ofSeconds(1));
    switch (random.nextInt(16)) {
      case 0, 1 -> cluster.isolate(random.nextBoolean() ? node.id : null);
      case 2 -> company.losesResponses = !company.losesResponses;
      case 3 -> backups.put(cluster, cluster.backup());
      case 4 -> cluster.restore(backups.get(cluster));
      case 5 -> {
        node.crashAfter(random.nextInt(5), random.nextBoolean());
        company.run(2);
        cluster.restart(node);
      }
      case 6, 7 -> {
        var _ = company.close(day.any(company.hq), day.period(), true);
      }
      default -> day.sell(1 + random.nextInt(8));
    }
    company.run(random.nextInt(3));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aDroppedSaleIsNamed(int dropped) {
    try (Day day = new Day(dropped, 2, 1, 1)) {
      List<String> places = new ArrayList<>();
      for (int amount : List.of(100, 900, -400)) {
        day.tamper(places.size() == dropped ? Page.Builder::clearItems : page -> page);
        places.add(day.sell(amount));
        day.company.run(3);
      }

      has(day.closeAndCheck(), "FAILED", "1 entry missing at", places.get(dropped), "exit 1");
    }
  }

  @Test
  void aDroppedCorrectionIsNamedAlthoughAnEqualOneIsStored() {
    try (Day day = new Day(0, 1, 1, 1)) {
      day.sell(100);
      List.of(80, 90, 80, 90)
          .forEach(to -> day.correct(day.berlin, 100, day.payload(to, day.begun)));
      has(day.closeAndCheck(), "exit 0");

      day.tamper(Page.Builder::clearItems);
      day.correct(day.berlin, 100, day.payload(80, day.begun));

      has(day.closeAndCheck(), "1 entry missing at", ", a correction", "exit 1");
    }
  }

  @Test
  void aShopThatIsDroppedWithItsManifestsIsNotProved() {
    try (Day day = new Day(0, 1, 2, 1)) {
      day.tamper(page -> page.clearItems().clearManifests());
      day.sell(100);
      day.company.clock.pass(Duration.ofDays(1));
      var _ = day.company.close(day.company.hq.first(), day.period(), true);
      day.company.run(10);

      has(
          day.check(),
          "NOT PROVED",
          "site berlin: not proved",
          "site paris: its manifests",
          "exit 1");
    }
  }

  @Test
  void aShopThatIsRevokedJustBeforeTheClosingIsNotProved() {
    try (Day day = new Day(0, 1, 1, 1)) {
      Server hq = day.company.hq.first();
      day.sell(100);
      var unusedOther = day.company.close(hq, "2001-01-01", false);
      day.company.run(6);
      hq.commit(hq.transfers.sites().revoking("berlin"));
      day.sell(-400);
      var _ = day.company.close(hq, day.period(), true);
      day.company.run(6);

      has(day.check(), "NOT PROVED", "its manifests end at", "exit 1");
    }
  }

  @Test
  void aManifestThatIsDroppedWithItsSalesBreaksTheChain() {
    try (Day day = new Day(0, 1, 1, 1)) {
      day.tamper(
          page -> {
            if (page.getManifests().getItemsCount() == 2) {
              Page.Builder both = page.getManifestsBuilder();
              var first = both.getItems(0).getPath();
              var second = both.getItemsBuilder(1);
              second
                  .setPath(
                      second
                          .getPath()
                          .concat(first.substring(first.size() - Hash.SIZE * second.getShared())))
                  .clearShared();
              both.removeItems(0);
            }
            return page.clearItems();
          });
      IntStream.rangeClosed(1, 256).forEach(day::sell);

      has(day.closeAndCheck(), "NOT PROVED", "no manifest covers the time after", "exit 1");
    }
  }

  @ParameterizedTest
  @CsvSource({"voided, false", "voided, true", "changed, false", "erased, false", "erased, true"})
  void onlyTheShopMayTakeItsRefundBack(String how, boolean billed) {
    for (boolean byHq : List.of(true, false)) {
      try (Day day = new Day(0, 1, 1, 1)) {
        day.sell(100);
        String refund = day.sell(-400);
        day.company.rest();
        if (billed) {
          has(day.closeAndCheck(), "\nok ", "list 2 entries", "exit 0");
        }
        Cluster at = byHq ? day.company.hq : day.berlin;
        switch (how) {
          case "voided" -> day.correct(at, -400, null);
          case "changed" ->
              day.correct(at, -400, day.payload(-400, Instant.parse("2001-01-01T00:00:00Z")));
          default -> day.erase(at, -400);
        }
        if (billed && how.equals("voided")) {
          day.company.rest();
          String early = day.check();
          has(early, "exit 1");
          assertEquals(!byHq, early.contains("not yet billed or credited"), early);
        }

        has(
            day.closeAndCheck(),
            !byHq
                ? new String[] {"exit 0"}
                : billed && how.equals("erased")
                    ? new String[] {
                      "NOT PROVED", "1 entry billed and then erased", refund, "exit 5"
                    }
                    : new String[] {"FAILED", "1 entry " + how, refund, "exit 1"});
        boolean lacks = byHq && how.equals("erased");
        assertEquals(lacks ? List.of(refund) : List.of(), day.omitted(Omission.Cause.ERASED));
        assertEquals(
            lacks && !billed, day.warnings().contains("erasures by headquarters"), day.warnings());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, false", "0, true", "1, true"})
  void aPeriodThatWasNeverClosedIsNotProvedOnceALaterOneIs(int seed, boolean dropped) {
    try (Day day = new Day(seed, 1, 1, 1)) {
      day.tamper(dropped ? Page.Builder::clearItems : page -> page);
      day.sell(-400);
      day.company.rest();
      day.company.clock.pass(Duration.ofDays(2));
      LocalDate date = LocalDate.parse(day.period());
      String unclosed = date + " has entries of sites";
      has(day.closeAndCheckAll(date.minusDays(1)), "note: " + unclosed, dropped ? "" : "exit 0");
      has(day.closeAndCheckAll(date.plusDays(1)), "NOT PROVED " + unclosed, "exit 1");
      has(day.closeAndCheckAll(date), dropped ? "1 entry missing at" : "exit 0");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aClosingWarnsOfAShopThatHasLostWhatItSent(int seed) {
    try (Day day = new Day(seed, 1, 1, 1)) {
      String warning = "site berlin has lost entries";
      Cluster.Backup backup = day.berlin.backup();
      day.sell(100);
      day.company.rest();
      assertFalse(day.warnings().contains(warning));
      day.berlin.restore(backup);
      day.closeAndCheck();
      has(day.warnings(), warning, "count twice");
      String later = LocalDate.parse(day.period()).plusDays(3).toString();
      assertFalse(new Answers(day.company.hq.first()).period(later).toString().contains(warning));
      day.company.clock.pass(Duration.ofDays(36));
      assertFalse(day.warnings().contains(warning));
    }
  }

  @Test
  void bothEndsWarnOfNarrowedRulesUntilTheEntryHasArrived() {
    try (Day day = new Day(0, 1, 1, 1)) {
      day.sell(100);
      day.company.rest();
      day.sendUp("salse.berlin");
      String refund = day.sell(-400);

      has(day.closeAndCheck(), "1 entry missing at", refund, "exit 1");
      has(day.warnings(), refund, "has not taken");
      day.berlin.restart(day.berlin.first());
      day.company.run(3);
      has(day.link().warnings().toString(), refund);
      assertEquals(List.of(refund), day.omitted(Omission.Cause.NOT_TAKEN));

      day.sendUp("sales.berlin");
      has(day.check(), "NOT PROVED", "1 entry not yet billed", "exit 1");
      has(day.closeAndCheck(), "exit 0");
      assertFalse(day.warnings().contains(refund));
      assertEquals(List.of(), day.link().warnings());
    }
  }

  @Test
  void manifestsReachNoConsumer() {
    try (Day day = new Day(1, 2, 1, 1)) {
      day.sell(100);

      has(day.closeAndCheck(), "\nok ", "list 1 entry", "exit 0");
      for (Cluster cluster : day.company.clusters()) {
        Server node = cluster.first();
        Feed feed =
            Feed.read(
                node.disk.store(),
                node.data.wholeLog().index(),
                node.state(),
                VersionVector.EMPTY,
                EntryFilter.ALL,
                LostWrites.NONE,
                100,
                Long.MAX_VALUE);
        assertEquals(
            List.of("sales.berlin"),
            feed.entries().stream()
                .map(Entry::stream)
                .filter(one -> !one.equals("_statements.sales"))
                .toList());
      }
    }
  }
}
