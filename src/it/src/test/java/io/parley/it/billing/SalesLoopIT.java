package io.parley.it.billing;

import static io.parley.it.billing.Bookkeeper.PERIODS;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.Run;
import io.parley.it.Tier;
import io.parley.it.billing.Bookkeeper.Invoice;
import io.parley.it.billing.Sums.Sum;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.JsonText;
import io.parley.it.support.NodeClient;
import io.parley.it.support.SinkTargets;
import io.parley.it.upgrade.LinkedServers;
import io.parley.postgres.PostgresServer;
import io.parley.released.SavedSites;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a shop and its headquarters, and restores headquarters once, while a till sells, days are
 * closed and a sink fills a table. It knows the nodes only through their API and the command line.
 *
 * <p>{@code -Dit.kills=} sets the number of kills, and {@code -Dit.seed=} their order and moments.
 * {@code -Dit.database=h2} puts headquarters on H2. The table is always on PostgreSQL.
 */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(Tier.FULL)
@NullMarked
class SalesLoopIT {
  private static final int KILLS = Integer.getInteger("it.kills", 5);
  private static final long SEED = Long.getLong("it.seed", 1);
  private static final String DATABASE = System.getProperty("it.database", "postgresql");

  private static final LocalDate FIRST_DAY = LocalDate.of(2025, 1, 1);
  private static final int MOST_SALES_BEFORE_A_STEP = 300;
  private static final Duration BETWEEN_CLOSINGS = Duration.ofMillis(500);

  private enum Step {
    KILL_THE_SHOP,
    KILL_HEADQUARTERS,
    BACK_UP,
    RESTORE
  }

  @ArquillianResource private ContainerController containers;
  @TempDir Path folder;

  private final Random random = new Random(SEED);
  private PostgresServer postgres;
  private HeadquartersDatabase database;
  private Server hq;
  private Server shop;
  private Bookkeeper bookkeeper;
  private Path backup;
  private Set<Invoice> invoicesInTheBackup;
  private Invoice lostInvoice;

  @Test
  void theTotalsTheStatementsAndTheTableEqualTheTillsOwnSums() throws Exception {
    try (PostgresServer started = SinkTargets.startPostgres()) {
      postgres = started;
      database = HeadquartersDatabase.named(DATABASE, postgres, folder);
      try (LinkedServers servers =
          new LinkedServers(containers, database.install(), new SavedSites(folder), folder)) {
        open(servers);
        Sums sold = sellThrough(steps());
        checkTheTotals(sold);
        checkTheStatements(sold);
        checkTheTable(sold);
      }
    }
  }

  private void open(LinkedServers servers) throws IOException {
    servers.startBoth();
    hq = servers.hq;
    shop = servers.shop;
    bookkeeper = new Bookkeeper(hq.client());
    define("/site-templates/shop", "{'up':{'streams':['sales.{site}']}}");
    Files.writeString(
        servers.tokenFile, define("/sites/berlin", "{'template':'shop'}").getString("token"));
    define(
        "/views/sales",
        """
        {'streams':['sales.*'],'time':'/time','period':'day',
         'values':{'sales':{'count':true},'cents':{'sum':'/cents'}}}
        """);
    define(
        "/sinks/dwh",
        "{'view':'sales','sql':{'dataSource':'%s','table':'sales'}}"
            .formatted(SinkTargets.POSTGRES_DATA_SOURCE));
    eventually("the link", () -> get("/sites/berlin").getString("state"), "connected"::equals);
  }

  /** The backup is in the first half and the restore in the second, with a kill after it. */
  private List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    for (int kill = 0; kill < KILLS; kill++) {
      steps.add(kill % 2 == 0 ? Step.KILL_HEADQUARTERS : Step.KILL_THE_SHOP);
    }
    Collections.shuffle(steps, random);
    int half = KILLS / 2;
    steps.add(half + random.nextInt(Math.max(1, KILLS - half)), Step.RESTORE);
    steps.add(random.nextInt(Math.max(1, half)), Step.BACK_UP);
    return steps;
  }

  /** Each step has a day of its own. In the end, all days are closed. */
  private Sums sellThrough(List<Step> steps) throws IOException {
    Random days = new Random(random.nextLong());
    try (RetryingTill till = new RetryingTill(shop.client(), FIRST_DAY, random.nextLong());
        Routine closings =
            new Routine(
                "closings", BETWEEN_CLOSINGS, () -> bookkeeper.tryToClose(till.anyDay(days)))) {
      for (Step step : steps) {
        awaitAnUpload();
        till.awaitSales(20 + random.nextInt(MOST_SALES_BEFORE_A_STEP));
        System.out.println("Seed " + SEED + ", " + till.today() + ": " + step);
        switch (step) {
          case KILL_THE_SHOP -> killAndRestart(shop);
          case KILL_HEADQUARTERS -> killAndRestart(hq);
          case BACK_UP -> backUp(till.today());
          case RESTORE -> restore(till.today());
        }
        till.beginNextDay();
      }
      till.awaitSales(MOST_SALES_BEFORE_A_STEP);
      Sums sold = till.finish();
      closings.finish();
      // While the link is down, closing a day again only returns its last statement.
      long count = sold.total().sales();
      eventually("the shop has sent everything", this::received, now -> now >= count);
      FIRST_DAY.datesUntil(till.today().plusDays(1)).forEach(bookkeeper::close);
      System.out.println(sold.total() + ", " + bookkeeper.invoices().size() + " invoices");
      return sold;
    }
  }

  /** A kill would interrupt little while the link waits for its next attempt. */
  private void awaitAnUpload() {
    int before = received();
    eventually("an upload", this::received, now -> now > before);
  }

  private int received() {
    return get("/sites/berlin").getJsonObject("received").getInt("entries");
  }

  private static void killAndRestart(Server victim) {
    victim.kill();
    victim.restart();
  }

  private void backUp(LocalDate today) throws IOException {
    bookkeeper.close(today);
    invoicesInTheBackup = bookkeeper.invoices();
    backup = database.backUp(hq);
  }

  /** Today began after the backup, so the restore takes a statement, and sales that have rows. */
  private void restore(LocalDate today) throws IOException {
    lostInvoice = bookkeeper.close(today);
    eventually("a row of today", () -> table().has(today.toString()), has -> has);
    hq.stop();
    database.restore(hq, backup);
    bookkeeper.withdrawAllBut(invoicesInTheBackup);
    hq.restart();
  }

  private void checkTheTotals(Sums sold) {
    JsonObject page = get("/views/sales/totals?window=day&by=key&limit=10000");
    Sums totals = new Sums();
    totals.addItems(page);
    sold.assertSameIn("the totals", totals);
    assertFalse(page.containsKey("omitted"), () -> "omitted: " + page.get("omitted"));
    JsonObject all = items(get("/views/sales/totals")).get(0);
    assertEquals(sold.total(), Sum.of(all.getJsonObject("values")), "the total of all days");
  }

  private void checkTheStatements(Sums sold) throws IOException {
    Path policy = folder.resolve("policy");
    parley("policy", "--quorum", "none", "-o", policy).expect(0);
    Sums billed = new Sums();
    Set<Invoice> found = new HashSet<>();
    long accounted = 0;
    for (JsonObject period : items(get(PERIODS + "?limit=1000"))) {
      String day = period.getString("period");
      List<JsonObject> statements = items(get(PERIODS + "/" + day + "/statements"));
      for (JsonObject statement : statements) {
        assertEquals("final", statement.getString("status"), statement::toString);
        found.add(Invoice.of(statement));
        billed.addItems(get(PERIODS + "/" + day + "/statements/" + statement.getInt("number")));
      }
      JsonObject account = period.getJsonObject("account");
      for (String fate : List.of("unbilled", "rejected", "conflicts", "erased", "lost")) {
        assertEquals("0", account.get(fate).toString(), day + ": " + account);
      }
      accounted += account.getInt("billed");
      checkByRecomputing(day, policy, statements.size());
    }
    sold.assertSameIn("the statements", billed);
    assertEquals(sold.total().sales(), accounted, "billed according to the accounts");
    assertFalse(found.contains(lostInvoice), "the restore has not taken " + lostInvoice);
    Set<Invoice> gone = new HashSet<>(bookkeeper.invoices());
    gone.removeAll(found);
    assertEquals(Set.of(), gone, "final statements that have changed or are gone");
  }

  /** Exit code 0 alone would allow statements that are only partly checked. */
  private void checkByRecomputing(String day, Path policy, int statements) {
    Run run =
        eventually(
            "the log is signed up to the statements of " + day,
            () -> parley("recompute", hq.url(), "sales", day, "--policy", policy, "--partial"),
            ended -> ended.code() != 4);
    long proved = run.expect(0).out().lines().filter(line -> line.startsWith("ok ")).count();
    assertEquals(statements, proved, run.out());
  }

  private void checkTheTable(Sums sold) throws SQLException {
    JsonObject sink =
        eventually(
            "the sink has no lag",
            () -> get("/sinks/dwh"),
            now -> now.getJsonObject("lag").getInt("entries") == 0);
    sold.assertSameIn("the table", table());
    JsonObject check = JsonText.object(parley("sinks", "check", "dwh", "--json").expect(0).out());
    assertTrue(check.getBoolean("ok"), check::toString);
    assertEquals(sold.total().sales(), check.getInt("matching"), check::toString);
    assertEquals(0, sink.getInt("parked"), sink::toString);
    eventually(
        "the sink reports no loss", () -> get("/sinks/dwh"), now -> !now.containsKey("lost"));
  }

  private Sums table() throws SQLException {
    String query =
        """
        select ("time" at time zone 'UTC')::date::text, "key", count(*), sum(cents)
        from sales group by 1, 2
        """;
    try (Connection connection =
            DriverManager.getConnection(
                postgres.url("postgres"), postgres.user(), postgres.password());
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      Sums sums = new Sums();
      while (row.next()) {
        sums.add(row.getString(1), row.getString(2), new Sum(row.getLong(3), row.getLong(4)));
      }
      return sums;
    }
  }

  private Run parley(Object... arguments) {
    Map<String, String> login =
        Map.of(
            "PARLEY_URL", hq.url(),
            "PARLEY_USER", Admin.NAME,
            "PARLEY_PASSWORD_FILE", Admin.file().toString());
    return Run.in(login, false, arguments);
  }

  /** Sends JSON, written with single quotes, to headquarters. */
  private JsonObject define(String path, String json) {
    return hq.client()
        .call("PUT", path, NodeClient.JSON, json.replace('\'', '"'))
        .expect(201)
        .json();
  }

  /** Repeats the request while the view is behind the log. */
  private JsonObject get(String path) {
    return eventually(path, () -> hq.client().call("GET", path, null, null), r -> r.status() != 503)
        .expect(200)
        .json();
  }

  private static List<JsonObject> items(JsonObject page) {
    return page.getJsonArray("items").getValuesAs(JsonObject.class);
  }
}
