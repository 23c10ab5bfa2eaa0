package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.get;
import static io.parley.it.upgrade.Calls.post;

import io.parley.cli.Run;
import io.parley.it.Tier;
import io.parley.it.server.Deployments;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.JsonText;
import io.parley.it.support.NodeClient;
import io.parley.released.OneRelease;
import io.parley.released.Released;
import io.parley.released.SavedSites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Links a released WAR with today's, because shops and headquarters upgrade at different times. As
 * {@link ReleasedApiIT} does, it also checks the responses of today's end, which need a real link.
 */
@ExtendWith({ArquillianExtension.class, OneRelease.class})
@RunAsClient
@Tag(Tier.FULL)
class ReleasedLinkIT {
  private static final Released RELEASE = Released.newest();

  @ArquillianResource private ContainerController containers;

  @TempDir Path folder;

  @Test
  void aReleasedShopWorksWithTodaysHeadquarters() throws Exception {
    try (LinkedServers servers = servers()) {
      servers.shop.withWar(ReleasedWar.of(RELEASE));
      ResponseShapes shapes = new ResponseShapes(servers.hq, "berlin");
      SampleSales sales = trade(servers);
      awaitProofOfCompleteness(servers);
      shapes.get("/sites/@").is(200);
      shapes.get(SampleSales.SALES).is(200);
      shapes.get("/views/sales/entries?site=@").is(200);
      shapes.get("/views/sales/totals?by=site").is(200);
      shapes.get(SampleSales.PERIOD + "/statements/1?by=site").is(200);
      assertOnlyHeadquartersTakesItsTokens(servers);
      restoreTheShop(servers, sales);
      shapes.get("/sites/@#forked").is(200);
      shapes.call("POST", "/sites/@/resync", null, null).is(200);
      finish(sales);
      shapes.assertCover("responses-of-headquarters.txt");
    }
  }

  @Test
  void todaysShopWorksWithReleasedHeadquarters() throws Exception {
    try (LinkedServers servers = servers()) {
      servers.hq.withWar(ReleasedWar.of(RELEASE));
      ResponseShapes shapes = new ResponseShapes(servers.shop, "berlin");
      SampleSales sales = trade(servers);
      awaitProofOfCompleteness(servers);
      shapes.get("/link").is(200);
      shapes.get(SampleSales.CATALOG).is(200);
      shapes.call("PUT", "/registers/price%2Ftea", "text/plain", "0").is(403);
      shapes.metrics("parley_link_");
      pauseAndResume(shapes, servers.shop);
      sales.awaitState("connected");
      restoreTheShop(servers, sales);
      shapes.get("/link#forked").is(200);
      post(sales.hq(), SampleSales.SITE + "/resync");
      finish(sales);
      shapes.assertCover("responses-of-a-shop.txt");
    }
  }

  private void awaitProofOfCompleteness(LinkedServers servers) {
    eventually("the proof", () -> requireComplete(servers.hq).expect(0, "list 4 entries"));
  }

  private static void assertOnlyHeadquartersTakesItsTokens(LinkedServers servers) {
    for (String request :
        List.of(
            "{'views':['sales'],'sites':['berlin']}", "{'name':'bi','roles':['parley-reader']}")) {
      String token =
          servers
              .hq
              .client()
              .call("POST", "/tokens", NodeClient.JSON, request.replace('\'', '"'))
              .expect(201)
              .json()
              .getString("token");
      listViews(servers.hq, token).expect(200);
      listViews(servers.shop, token).expect(401);
    }
  }

  private static NodeClient.Answer listViews(Server server, String token) {
    return server
        .client()
        .call(
            "GET",
            server.url() + "/parley/api/v1/views",
            null,
            null,
            Admin.HEADER,
            "Bearer " + token);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theLinkContinuesWhenItsReleasedEndIsUpgraded(boolean shopIsOld) throws Exception {
    try (LinkedServers servers = servers()) {
      Server old = (shopIsOld ? servers.shop : servers.hq).withWar(ReleasedWar.of(RELEASE));
      SampleSales sales = trade(servers);
      awaitProofOfCompleteness(servers);
      old.stop();
      old.withWar(Deployments.WAR).start();
      sales.sell(5, 5);
      sales.assertEachArrivesOnce(5, 1);
      sales.assertStatementBills(2, 5, 5);
      eventually("the proof", () -> requireComplete(servers.hq).expect(0, "list 5 entries"));
    }
  }

  private Run requireComplete(Server hq) throws IOException {
    ContinuedPrograms at = new ContinuedPrograms(hq, new SavedSites(folder).headquarters());
    Files.writeString(at.saved().policyWithSites(), at.parley("policy", "--sites").expect(0).out());
    return at.requireComplete("sales", SampleSales.DAY);
  }

  private LinkedServers servers() throws IOException {
    return new LinkedServers(containers, ServerSetup.of("wildfly"), new SavedSites(folder), folder);
  }

  private static SampleSales trade(LinkedServers servers) throws IOException {
    SampleSales sales = servers.start();
    sales.enrol(servers.tokenFile);
    sales.publish(1);
    sales.sell(1, 4);
    sales.assertEachArrivesOnce(4, 1);
    sales.assertStatementBills(1, 1, 4);
    return sales;
  }

  private void pauseAndResume(ResponseShapes shapes, Server shop) {
    shapes.call("POST", "/link/pause", null, null).is(200);
    shapes.call("POST", "/link/resume", null, null).is(200);
    ContinuedPrograms programs = new ContinuedPrograms(shop, new SavedSites(folder).shop());
    for (String command : List.of("status", "pause", "resume")) {
      String printed = programs.parley("link", command, "--json").expect(0).out();
      shapes.fields("parley link " + command + " --json: $", JsonText.object(printed));
    }
  }

  /** The shop loses sales 5 and 6, which headquarters has, and makes two more. */
  private void restoreTheShop(LinkedServers servers, SampleSales sales) throws IOException {
    Path backup = folder.resolve("backup");
    post(sales.shop(), "/link/pause");
    servers.shop.copyDatabase(backup);
    sales.sell(5, 6);
    sales.resume();
    sales.assertEachArrivesOnce(6, 1);
    servers.shop.kill();
    sales.publish(2);
    servers.shop.restoreSnapshot(backup);
    servers.shop.start();
    sales.sell(7, 8);
    sales.resume();
    sales.awaitState("forked");
  }

  private void finish(SampleSales sales) throws IOException {
    sales.assertEachArrivesOnce(8, 2);
    sales.assertStatementBills(2, 5, 8);
    sales.assertTheShopsKeyProvesEachSale(folder);
    sales.assertErasuresCross();
    post(sales.hq(), SampleSales.SITE + "/revoke");
    sales.sell(9, 9);
    eventually(
        "the shop is refused",
        () -> get(sales.shop(), "/link").getJsonObject("error").getString("type"),
        "unauthenticated"::equals);
  }
}
