package io.parley.app.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.erasure.http.ErasureWrites;
import io.parley.app.site.Position;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogStart;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.StreamPolicy;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SiteArchiveTest {
  @Test
  void aShopsErasureReachesCopiesThatAreArchivedAndCut() throws Exception {
    try (Company company = open()) {
      Server hq = company.hq.first();
      Server shop = company.shops.get(0).first();
      sell(company, shop, "ann", "bob");
      archiveAndCut(company, company.hq);
      assertEquals(
          List.of("ann", "bob"), served(hq).stream().map(one -> one.attributes().key()).toList());
      assertTrue(
          served(hq).stream().allMatch(one -> one.version() <= hq.state().cuts().get(one.origin())),
          "cut");
      shop.commit(shop.data.retention().erasingKey("ann", null, "asked", null));
      company.rest();
      assertEquals(List.of("bob"), served(hq).stream().map(one -> one.attributes().key()).toList());
    }
  }

  @Test
  void aShopThatArchivesGoesOnWhereItWasAfterARestart() throws Exception {
    try (Company company = open()) {
      Cluster shop = company.shops.get(0);
      sell(company, shop.first(), "ann", "bob");
      archiveAndCut(company, shop);
      assertTrue(shop.first().state().cuts().size() > 0, "cut");
      var sites = company.hq.first().transfers.sites();
      long epoch = sites.status("berlin").received().getEpoch();
      shop.restart(shop.first());
      sell(company, shop.first(), "cy");
      var after = sites.status("berlin").received();
      assertEquals(
          List.of(epoch, 3L, 0L),
          List.of(after.getEpoch(), after.getEntries(), after.getUnverified()));
      assertEquals(3, served(company.hq.first()).size());
    }
  }

  @Test
  void aTableFollowsARestoreWhoseReusedVersionsAreArchivedAndCut() throws Exception {
    try (Company company = open()) {
      Cluster hq = company.hq;
      Cluster.Backup backup = hq.backup();
      sell(company, hq.first(), "lost");
      company.tableIsDown = true;
      hq.restore(backup);
      append(hq.first(), "ann", "bob", "cy");
      archiveAndCut(company, hq);
      company.rest();
      assertEquals(
          List.of("ann", "bob", "cy", "lost"),
          company.table().stream().map(Answers.Item::key).sorted().toList());
      assertEquals(1, hq.first().sinks.status(Company.SINK).loss().rows());
    }
  }

  @Test
  void aSearchByTimeEndsAtALimitWithinTheLastCutBlock() throws Exception {
    try (Company company = open()) {
      Server hq = company.hq.first();
      append(hq, "ann");
      archiveAndCut(company, company.hq);
      Entry ann = served(hq).get(0);
      EntryFilter later = new EntryFilter(List.of(), null, ann.timestamp() + 1, Long.MAX_VALUE);

      // The next version is a policy's, so the range ends between two entries.
      assertTrue(ann.version() + 1 < hq.state().cuts().get(ann.origin()), "cut");
      assertEquals(
          List.of(),
          hq.data.wholeLog().index().headers(later, ann.origin(), 0, ann.version() + 1, 1));
    }
  }

  @Test
  void anErasureSaysThatItCouldNotSearchTheArchiveForCorrections() throws Exception {
    ChangingZone.set(0, true);
    try (Company company = new Company(new Setup(1, 2, 1, false, false, Set.of()), one -> {})) {
      // The sale is older than the cut of the other node's log, which could have its correction.
      sell(company, company.hq.nodes().get(1), "ann");
      sell(company, company.hq.first(), "bob");
      Entry ann = served(company.hq.first()).get(0);
      archiveAndCut(company, company.hq);
      // A restart empties the cache of the archive's headers.
      company.hq.restart(company.hq.first());
      Server node = company.hq.first();
      ErasureWrites erasures = new ErasureWrites(node.data, node.views, node.statements);
      Supplier<JsonObject> erase =
          () ->
              erasures
                  .eraseEntry(ann.origin().toString(), "" + ann.sequence(), "asked", null)
                  .write()
                  .commit(null, node.data)
                  .toCompletableFuture()
                  .join()
                  .get()
                  .build();

      company.hq.archive.down = true;
      JsonObject result = erase.get();
      assertTrue(result.getBoolean("correctionsUnknown", false));
      assertTrue(result.get("warningCodes").toString().contains("erasure-archive-pending"));
      company.run(6);
      assertTrue(node.erasures.report().heldBy().contains("repeats"));
      company.hq.archive.down = false;
      company.rest();
      assertEquals(List.of(), node.erasures.report().heldBy());
      assertEquals(List.of(), node.erasures.status().incomplete());
      assertFalse(erase.get().containsKey("correctionsUnknown"));
    }
  }

  private static Company open() throws Exception {
    ChangingZone.set(0, true);
    return new Company(new Setup(1, 1, 1, false, false, Set.of()), one -> {});
  }

  private static void sell(Company company, Server shop, String... keys) {
    append(shop, keys);
    company.rest();
  }

  private static void append(Server node, String... keys) {
    for (String key : keys) {
      byte[] sale = "{\"sale\":1,\"amount\":1}".getBytes(UTF_8);
      node.change(
          batch ->
              batch.append(
                  new NewEntry(
                      "sales.berlin",
                      "application/json",
                      sale,
                      new EntryAttributes(key, null, null))));
    }
  }

  private static void archiveAndCut(Company company, Cluster cluster) {
    cluster.signs = true;
    RetentionLimits none = RetentionLimits.NONE;
    RetentionLimits soon = new RetentionLimits(1, 0, 0);
    cluster.first().change(new StreamPolicy("sales.*", none, none, true, soon)::write);
    if (cluster.equals(company.hq)) {
      cluster
          .first()
          .change(new StreamPolicy(StatementStreams.MANIFESTS, none, none, true, soon)::write);
    }
    cluster.first().change(new StreamPolicy("filler", soon, none, true)::write);
    NewEntry filler = new NewEntry("filler", "text/plain", new byte[1], EntryAttributes.NONE);
    cluster
        .first()
        .change(batch -> Collections.nCopies(LogStart.BLOCK, filler).forEach(batch::append));
    company.clock.pass(Duration.ofMinutes(3));
    // The cut comes before the rest ends an outage.
    company.run(8);
    // A shop keeps its manifests for at least an hour.
    company.clock.pass(Duration.ofHours(2));
    company.run(8);
    company.rest();
  }

  private static List<Entry> served(Server node) {
    return node
        .data
        .feed()
        .read(VersionVector.EMPTY, Position.filter(List.of("sales.*")), 100)
        .entries()
        .stream()
        .filter(Entry::hasBody)
        .toList();
  }
}
