package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.download;
import static io.parley.it.upgrade.Calls.get;
import static io.parley.it.upgrade.Calls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.server.ServerSetup;
import io.parley.it.support.NodeClient;
import io.parley.it.support.SinkTargets;
import io.parley.postgres.PostgresServer;
import io.parley.released.Folders;
import io.parley.released.Released;
import io.parley.released.SavedFiles;
import io.parley.released.SavedSites;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.tlog.Tile;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * As {@link DataRecorder}, for the file that {@link ReleasedSitesDataIT} opens. It leaves the
 * {@link SampleSales} in these states:
 *
 * <ul>
 *   <li>Sales 1 to 4 are delivered everywhere, billed in two statements, and archived. So are the
 *       manifests that list them.
 *   <li>The webhook has parked sale 5.
 *   <li>Sale 6 has yet to reach the webhook and the view's tables.
 *   <li>Sales 7 and 8 and catalog item 2 have yet to cross the paused link.
 * </ul>
 */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
class SitesRecorder {
  @ArquillianResource private ContainerController containers;

  @TempDir Path folder;
  @TempDir Path scratch;

  @Test
  void sites() throws Exception {
    Released release = Released.newest();
    if (Files.exists(release.file(SavedSites.ZIP))) {
      return;
    }
    SavedSites saved = new SavedSites(folder);
    try (PostgresServer postgres = SinkTargets.startPostgres()) {
      String database = postgres.createDatabase();
      ServerSetup setup = LinkedServers.onPostgres(postgres, database);
      try (LinkedServers servers = new LinkedServers(containers, setup, saved, scratch)) {
        Dumps.restoreSinkTables("");
        servers.hq.withWar(ReleasedWar.of(release));
        servers.shop.withWar(ReleasedWar.of(release));
        record(servers, new SampleSinks(servers.hq.client(), postgres), saved);
      }
      Dumps.save(postgres, database, saved.headquarters().dump());
      Dumps.save(postgres, "postgres", saved.tablesInPostgres());
      Dumps.saveSinkTables(saved.tablesInH2());
    }
    Folders.pack(folder, release.file(SavedSites.ZIP));
  }

  private static void record(LinkedServers servers, SampleSinks sinks, SavedSites saved)
      throws Exception {
    SampleSales sales = servers.start();
    sales.enrol(servers.tokenFile);
    sinks.define();
    billAndArchive(sales);
    leaveUndelivered(sales, sinks);
    sales.pause();
    sales.sell(7, 8);
    recordShop(sales.shop(), saved.shop());
    servers.shop.kill();
    sales.publish(2);
    recordHeadquarters(sales.hq(), saved.headquarters());
    Folders.copy(servers.shop.data(), saved.shop().data());
    Files.deleteIfExists(saved.shop().data().resolve("parley.trace.db"));
    Files.copy(servers.tokenFile, saved.token());
    Files.write(saved.webhookIds(), sinks.webhookIds());
  }

  private static void billAndArchive(SampleSales sales) {
    NodeClient hq = sales.hq();
    sales.publish(1);
    sales.sell(1, 3);
    sales.assertEachArrivesOnce(3, 1);
    sales.assertStatementBills(1, 1, 3);
    sales.sell(4, 4);
    sales.assertEachArrivesOnce(4, 1);
    sales.assertStatementBills(2, 4, 4);
    sales.assertOneChainOfManifests(2);
    List<String> streams =
        List.of(
            "/streams/sales.berlin",
            "/streams/_statements.sales",
            "/streams/" + StatementStreams.MANIFESTS);
    // Only full blocks are archived.
    hq.appendLines(Collections.nCopies(Tile.WIDTH, "{}"));
    for (String stream : streams) {
      send(hq, "PATCH", stream + "?confirm=true", "{'archive':{'age':'PT1S'}}").expect(200);
      eventually(
          stream + " is archived",
          () -> get(hq, stream),
          totals -> totals.getJsonObject("archived").get("entries").equals(totals.get("entries")));
    }
  }

  private static void leaveUndelivered(SampleSales sales, SampleSinks sinks) throws SQLException {
    sinks.refuse();
    sales.sell(5, 5);
    sales.assertEachArrivesOnce(5, 1);
    sinks.holdUp();
    sales.sell(6, 6);
    sales.assertEachArrivesOnce(6, 1);
    assertEquals(List.of(1, 2, 3, 4, 5, 6), sinks.postedUpTo(6));
    sinks.awaitRows(1, 6, "raw");
    sinks.awaitRows(1, 5, "counted");
  }

  private static void recordShop(NodeClient shop, SavedFiles saved) throws IOException {
    Responses responses = new Responses(shop);
    responses.record("/link", "site", "state", "rules", "received");
    responses.record("/replica", "origin");
    List.of(SampleSales.SALES, SampleSales.CATALOG, "/registers/price%2Ftea", "/tlog/keys")
        .forEach(responses::record);
    responses.recording(JsonValue.EMPTY_JSON_OBJECT).write(saved.recording());
  }

  private static void recordHeadquarters(NodeClient hq, SavedFiles saved) throws IOException {
    Responses responses = new Responses(hq);
    responses.record(SampleSales.MANIFESTS);
    download(hq, "/tlog/policy?quorum=none&sites=true", saved.policyWithSites());
    responses.record(
        SampleSales.SITE, "definition", "rules", "enrolled", "complete", "received", "listedUntil");
    responses.record("/log/feed?stream=sales.berlin", "items");
    SampleSinks.ALL.forEach(sink -> responses.record(sink, "definition", "defined", "parked"));
    List.of(
            SampleSales.SITE + "/keys",
            SampleSales.PERIOD + "/statements/1?by=site",
            SampleSales.PERIOD + "/statements/2",
            SampleSales.PERIOD + "/unbilled",
            SampleSinks.WEBHOOK + "/parked",
            "/views/sales/totals?by=site",
            "/views/sales/entries?site=berlin")
        .forEach(responses::record);
    responses.recording(JsonValue.EMPTY_JSON_OBJECT).write(saved.recording());
    download(hq, "/tlog/policy?quorum=none", saved.policyWithoutWitnesses());
  }
}
