package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.SinkTargets;
import io.parley.postgres.PostgresServer;
import io.parley.released.OneRelease;
import io.parley.released.Released;
import io.parley.released.SavedSites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts today's WAR at both ends of the link that {@link SitesRecorder} saved with its sinks. */
@ExtendWith({ArquillianExtension.class, OneRelease.class})
@RunAsClient
@Tag(Tier.FULL)
class ReleasedSitesDataIT {
  @ArquillianResource private ContainerController containers;

  @TempDir Path folder;
  @TempDir Path scratch;

  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withSites")
  void theLinkAndTheSinksContinueWithoutLossOrDoubling(Released release) throws Exception {
    SavedSites saved = SavedSites.unpack(release, folder);
    try (PostgresServer postgres = SinkTargets.startPostgres()) {
      String database = postgres.createDatabase();
      ServerSetup setup = LinkedServers.onPostgres(postgres, database);
      try (LinkedServers servers = new LinkedServers(containers, setup, saved, scratch)) {
        Dumps.restoreInPlace(postgres, database, saved.headquarters().dump());
        Dumps.restore(postgres, "postgres", saved.tablesInPostgres());
        Dumps.restoreSinkTables(Files.readString(saved.tablesInH2()));
        SampleSales sales = openWhole(servers, saved);
        SampleSinks sinks = new SampleSinks(sales.hq(), postgres);
        assertWhatWaitedArrives(sales, sinks);
        assertARewindKeepsTheIds(sales, sinks, saved);
        sales.assertStatementBills(3, 5, 9);
        ContinuedPrograms programs = new ContinuedPrograms(servers.hq, saved.headquarters());
        programs
            .recompute("sales", SampleSales.DAY)
            .expect(0, "recomputed 5 of its 5 entries; every line and the summary match");
        if (Released.withTraces().contains(release)) {
          eventually(
              "the proof",
              () -> programs.requireComplete("sales", SampleSales.DAY).expect(0, "list 9 entries"));
          sales.assertOneChainOfManifests(3);
        }
        sales.assertTheShopsKeyProvesEachSale(scratch);
        sales.assertErasuresCross();
        sinks.awaitRows(3, 9, "raw", "counted");
      }
    }
  }

  private static SampleSales openWhole(LinkedServers servers, SavedSites saved)
      throws IOException, SQLException {
    Recording headquarters = Recording.read(saved.headquarters().recording());
    servers.shop.restoreDatabase(saved.shop().dataAfterKill());
    Files.writeString(servers.tokenFile, Files.readString(saved.token()));
    Replay.setClock(headquarters, servers.hq);
    Replay.setClock(headquarters, servers.shop);
    SampleSales sales = servers.start();
    eventually("the view is filled", () -> get(sales.hq(), "/views/sales/totals"));
    assertEquals(List.of(), Replay.differences(headquarters, sales.hq()));
    assertEquals(
        List.of(), Replay.differences(Recording.read(saved.shop().recording()), sales.shop()));
    return sales;
  }

  private static void assertWhatWaitedArrives(SampleSales sales, SampleSinks sinks)
      throws SQLException {
    sinks.awaitRows(1, 5, "counted");
    sales.resume();
    sinks.resume();
    sales.assertEachArrivesOnce(8, 2);
    sinks.awaitRows(1, 8, "raw", "counted");
    assertEquals(List.of(6, 7, 8), sinks.postedUpTo(8));
    sinks.replay();
    assertEquals(List.of(6, 7, 8, 5), sinks.postedUpTo(5));
  }

  /** If an entry got another id than from the release, tables and receivers would have it twice. */
  private static void assertARewindKeepsTheIds(
      SampleSales sales, SampleSinks sinks, SavedSites saved) throws IOException, SQLException {
    sinks.rewind();
    assertEquals(List.of(6, 7, 8, 5, 1, 2, 3, 4), sinks.postedUpTo(4));
    List<String> changed = new ArrayList<>(Files.readAllLines(saved.webhookIds()));
    changed.removeAll(sinks.webhookIds());
    assertEquals(List.of(), changed, "ids that the webhook no longer sends");
    // A sink that has delivered this sale has passed all others again.
    sales.sell(9, 9);
    sales.assertEachArrivesOnce(9, 2);
    sinks.awaitRows(1, 9, "raw", "counted");
  }
}
