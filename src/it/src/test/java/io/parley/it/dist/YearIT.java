package io.parley.it.dist;

import static io.parley.it.dist.Accountant.CUSTOMER;
import static io.parley.it.dist.Books.WEB;
import static io.parley.it.dist.Books.period;
import static io.parley.it.dist.DistributionIT.assertHas;
import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.dist.Books.Sale;
import io.parley.it.upgrade.ReleasedWar;
import io.parley.postgres.PostgresServer;
import io.parley.postgres.SharedPostgres;
import io.parley.released.Released;
import jakarta.json.JsonObject;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs one company through twelve months, from the newest released distribution on, by the manual's
 * commands. Berlin's till posts each sale, Paris loads exports that overlap by a month, and the
 * starter takes orders at headquarters. Once headquarters is upgraded, the {@link Depot} keeps
 * carts and stock there. After each month, the {@link Accountant} and the {@link Storekeeper} check
 * the whole year so far.
 *
 * <p>{@code -Dit.distribution=FILE} skips the build of today's distribution.
 */
@Tag(Tier.FULL)
@ExtendWith(SharedPostgres.class)
@Timeout(value = 44, unit = TimeUnit.MINUTES)
class YearIT {
  private static final String BILLS =
      """
      {"streams": ["sales.*"], "time": "/day", "period": "month",
       "computed": {"amount": "quantity * %s"}, "values": {"cents": {"sum": "amount"}}}""";

  /** It stays after a failure, because it has the nodes' logs and data. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final Books books = new Books();
  private final List<Office> headquarters = new ArrayList<>();
  private Host host;
  private Office hq;
  private Office berlin;
  private Office paris;
  private Accountant accountant;

  /** It is null until headquarters is upgraded. */
  private Storekeeper storekeeper;

  private String database;
  private int month;

  @Test
  void everyFigureEqualsTheTills() throws Exception {
    try (Host opened = new Host(folder)) {
      host = opened;
      month(this::open);
      assertHas("ok statement 1", prove("--require-sites"));
      month(this::correctAndEraseAtTheShops);
      month(() -> berlin.upgrade(""));
      month(this::upgradeHeadquarters);
      month(() -> paris.upgrade(""));
      month(() -> setPrice(275, "--from " + period(month)));
      month(() -> post(books.sell("berlin", 2, CUSTOMER)), () -> revertMistake(hq));
      month(this::correctBilledSales);
      // An erased sale has lost its receipt, so --require-sites can no longer pass.
      prove("--partial --require-complete");
      month(this::eraseAtHeadquarters);
      month(this::expire, this::damageBerlinsBackup);
      month(this::addNode, this::disagreeOnPrice, () -> revertMistake(headquarters.get(1)));
      month(this::loseDiskInParis, this::loseDiskAtHeadquarters);
      prove("--partial");
    }
  }

  @AfterEach
  void closeDepot() {
    if (storekeeper != null) {
      storekeeper.close();
    }
  }

  /** Something happens, the tills sell, and the month is closed. */
  private void month(Executable... events) {
    month++;
    for (Executable event : events) {
      assertDoesNotThrow(event, "an event of " + period(month));
    }
    assertDoesNotThrow(this::trade, "the sales of " + period(month));
    assertDoesNotThrow(this::closeAndCheck, "the figures of " + period(month));
  }

  private void trade() throws Exception {
    for (String customer : List.of(CUSTOMER, "bolt", "carl", "dora")) {
      if (books.knows(customer)) {
        post(books.sell("berlin", month, customer));
        books.sell("paris", month, customer);
      }
    }
    load(month, "");
    eventually("the starter", () -> hq.call("OPTIONS", "/shop/orders", null).expect(200));
    for (String customer : List.of(CUSTOMER, books.knows("carl") ? "carl" : "bolt")) {
      order(customer, 1 << month);
    }
    eventually("the starter's sums", this::checkStarter);
    if (storekeeper != null) {
      storekeeper.trade();
    }
  }

  private void order(String customer, int cents) {
    String order = "{\"customer\":\"%s\",\"cents\":%s}".formatted(customer, cents);
    String id = hq.call("POST", "/shop/orders", order).expect(200).body();
    books.enter(new Sale(id, WEB, WEB, customer, cents));
  }

  private void checkStarter() throws Exception {
    JsonObject total = hq.items(hq.admin(), "/views/web/totals").get(0);
    assertEquals(books.webCents(books::knows), Accountant.cents(total));
    JsonObject sums = hq.call("GET", "/shop/orders/sums", null).expect(200).json();
    assertEquals(books.webCents(customer -> true), sums.getInt("table"));
    assertEquals(books.webCents(customer -> true), sums.getInt("counter"));
    assertEquals(
        books.webCents(CUSTOMER::equals), sums.getJsonObject("processor").getInt(CUSTOMER));
  }

  private void closeAndCheck() throws Exception {
    accountant.close(headquarters.get(month % headquarters.size()), month);
    for (Office node : headquarters) {
      accountant.check(node);
      if (storekeeper != null) {
        storekeeper.check(node);
      }
    }
  }

  private void open() throws Exception {
    host.unpack(ReleasedWar.distribution(Released.newest()), Office.RELEASED);
    host.unpack(DistributionIT.archive(host), Office.TODAY);
    PostgresServer postgres = SharedPostgres.server();
    String login = postgres.user() + "&password=" + URLEncoder.encode(postgres.password(), UTF_8);
    database = postgres.url(postgres.createDatabase()) + "?user=" + login;
    // No backup has the starter's database, so it is on a disk of its own.
    hq = office("hq", Office.RELEASED, "-Dapplication.data.dir=" + folder.resolve("web"));
    berlin = office("berlin", Office.RELEASED, "");
    paris = office("paris", Office.RELEASED, "");
    hq.run("echo \"parley.run.dwh=$1\" >> hq/parley.properties", database);
    Host.Job starting = hq.start(hq.backupOption());
    host.run(
        """
        sed -i "s|nodes=.*|nodes=$1|; s|token-file=.*|token-file=$PWD/shop.token|" \\
          parley/starter/src/main/resources/META-INF/microprofile-config.properties""",
        hq.url());
    StarterIT.maven(host, "mvn -B -Dmaven.test.skip package");
    starting.ready();
    headquarters.add(hq);
    setPrice(250, "");
    hq.run(
        """
        echo '{"streams": ["orders"], "period": "month", "values": {"cents": {"sum": "/cents"}}}' |
          parley views define web
        for view in bills web; do parley sinks define $view --view $view --data-source jdbc/dwh --table $view; done
        parley sites templates define shop --up 'sales.{site}' --corrections
        for shop in berlin paris; do parley sites define $shop --template shop -o $shop.token; done
        parley tokens create shop --role admin -o shop.token
        """);
    deployStarter();
    String link = "--link " + hq.url() + "/parley --token-file ";
    starting = berlin.start(link + "berlin.token " + berlin.backupOption());
    paris.start(link + "paris.token " + paris.backupOption()).ready();
    starting.ready();
    // A closing does not wait for a site that has never enrolled.
    eventually(
        "both shops",
        () -> hq.run("parley sites"),
        text -> text.matches("(?s)(.* connected){2}.*"));
    berlin.run("parley tokens create till --role writer -o till.token");
    String request = "{\"views\":[\"bills\",\"web\"],\"keys\":[\"%s\"],\"expiresIn\":\"90d\"}";
    JsonObject issued = hq.api(hq.admin(), "POST", "/tokens", request.formatted(CUSTOMER));
    accountant = new Accountant(books, database, issued.getString("token"));
  }

  /** The later versions and nodes must make sense of what the release has credited and erased. */
  private void correctAndEraseAtTheShops() throws Exception {
    correctInBerlin("bolt");
    books.erase("dora");
    for (Office shop : List.of(berlin, paris)) {
      shop.run("parley erase --key dora --reason 'Request 1'");
    }
    awaitNoEntries(hq, "/views/bills/entries?key=dora");
  }

  private void upgradeHeadquarters() throws Exception {
    hq.upgrade(hq.addressOption());
    eventually("the table", () -> hq.run("parley sinks check bills"));
    storekeeper = new Storekeeper(books, hq);
  }

  private void setPrice(int cents, String options) throws Exception {
    books.price(month, cents);
    defineBills(hq, cents, options);
  }

  private static void defineBills(Office node, int cents, String options) {
    node.run("echo \"$1\" | parley views define bills $2", BILLS.formatted(cents), options);
  }

  /** The later price wins, and a sale is counted at it. The operator then chooses the other. */
  private void disagreeOnPrice() throws Exception {
    Office second = headquarters.get(1);
    String from = "--from " + period(month);
    hq.run("parley gossip split n2");
    second.run("parley gossip split n1");
    defineBills(hq, 300, from);
    defineBills(second, 290, from);
    headquarters.forEach(node -> node.run("parley gossip heal"));
    String conflict = "view \"bills\" has a conflict";
    for (Office node : headquarters) {
      String status = eventually("the conflict", node::status, text -> text.contains(conflict));
      assertHas("\"quantity * 300\" to \"quantity * 290\"", status);
      assertHas(from, status);
    }
    books.price(month, 290);
    post(books.sell("berlin", month, "bolt"));
    eventually("the price that has won", () -> accountant.checkTotals(hq));
    eventually(
        "the closing's warning",
        () -> hq.run("parley close bills $1 --dry-run", period(month)),
        text -> text.contains("has a conflict"));
    setPrice(300, from + " --yes");
    for (Office node : headquarters) {
      eventually("the conflict's end", node::status, text -> !text.contains(conflict));
    }
  }

  /** The starter's counter changes after the checkpoint too, but is no part of the mistake. */
  private void revertMistake(Office node) {
    storekeeper.revertMistake(node, headquarters, () -> order("bolt", month));
  }

  /** The release has billed all three sales, at the old price. */
  private void correctBilledSales() throws Exception {
    correctInBerlin(CUSTOMER);
    books.correct("paris", period(3), "carl", 700);
    load(3, "--replace");
    Sale order = books.correct(WEB, WEB, CUSTOMER, 90_001);
    hq.call("PUT", "/shop/orders/" + order.id() + "?cents=" + order.quantity(), null).expect(204);
  }

  private void correctInBerlin(String customer) throws Exception {
    Sale sale = books.correct("berlin", period(1), customer, 500 + month);
    berlin.run(
        "parley correct sales.berlin --id $1 --set quantity=$2 --reason Typo",
        sale.id(),
        sale.quantity());
  }

  private void eraseAtHeadquarters() throws Exception {
    books.erase("carl");
    storekeeper.forget("carl");
    hq.run("parley erase --key carl --reason 'Request 2' --yes --keep-mentions --wait");
    for (Office shop : List.of(berlin, paris)) {
      awaitNoEntries(shop, "/log/entries?key=carl");
    }
  }

  /** More entries expire with each later sale, so some periods are always half gone. */
  private void expire() throws Exception {
    hq.run("parley streams set 'sales.*' --retention 9entries --yes");
    // Up to April, only the late sale and Berlin's correction remain, because they are recent.
    String path = "/views/bills/entries?to=" + period(5) + "-01";
    eventually("the expiry", () -> assertEquals(2, hq.items(hq.admin(), path).size()));
  }

  /** The new node has never seen the expired entries, and bills a late sale of their period. */
  private void addNode() throws Exception {
    Office second = office("hq2", Office.TODAY, "");
    hq.run(
        "parley-server invite n2 $1 $2", second.addressOption(), DistributionIT.ports(second.port));
    hq.stop();
    hq.start("").ready();
    second.start("--join n2.join").ready();
    awaitPeer();
    headquarters.add(second);
    post(books.sell("berlin", 4, CUSTOMER));
  }

  private void damageBerlinsBackup() throws Exception {
    BackupDisk disk = new BackupDisk(berlin);
    disk.damageLatest();
    disk.endWarning();
  }

  /** Paris has no peer, so only the backup that it has mended has its earlier sales. */
  private void loseDiskInParis() throws Exception {
    new BackupDisk(paris).damageLatest();
    String path = "/log/entries?stream=sales.paris&limit=1000";
    List<JsonObject> earlier = paris.items(paris.admin(), path);
    assertFalse(earlier.isEmpty());
    books.sell("paris", month, CUSTOMER);
    load(month, "");
    paris.loseData();
    paris.restore("");
    List<JsonObject> restored = paris.items(paris.admin(), path);
    assertTrue(restored.containsAll(earlier), () -> earlier + " became " + restored);
    // The backup may or may not have the last load, so Paris repeats it.
    load(month, "");
    paris.run("parley backup --confirm-restore");
  }

  /** The restore lacks the depot's last orders and checkpoints, which only the peer still has. */
  private void loseDiskAtHeadquarters() throws Exception {
    new BackupDisk(hq).loseDataAndIncrementOf(storekeeper::trade);
    awaitPeer();
    eventually("the writes that the backup lacks", () -> storekeeper.check(hq));
    hq.run("parley backup --confirm-restore");
    deployStarter();
  }

  /** An auditor recomputes every month, and the customer verifies all files that it has saved. */
  private String prove(String options) {
    String script =
        """
        rm -f $1.*
        parley policy --sites -o $1.policy
        parley statement bills $1 1 --key $2 --entries --receipt $1.json
        for file in ????-??.json; do parley verify $file --policy ${file%.json}.policy; done
        parley recompute $3 bills $4 --policy $1.policy $5
        """;
    String periods = IntStream.rangeClosed(1, month).mapToObj(Books::period).collect(joining(","));
    // Signatures follow a closing by a moment.
    return eventually(
        "the proofs of " + period(month),
        () -> hq.run(script, period(month), CUSTOMER, hq.url() + "/parley", periods, options),
        verdict -> verdict.contains("added up   yes"));
  }

  private void post(Sale sale) throws Exception {
    String login = "Bearer " + Files.readString(folder.resolve("till.token")).strip();
    String[] headers = {"Parley-Id", sale.id(), "Parley-Key", sale.customer()};
    berlin.api(login, "POST", "/streams/sales.berlin/entries", sale.json(), headers);
  }

  private void load(int last, String options) throws Exception {
    Path file = Files.writeString(folder.resolve(last + ".csv"), books.export("paris", last));
    paris.run(
        "parley append sales.paris \"$1\" --id-field receipt --key-field customer $2",
        file,
        options);
  }

  private void deployStarter() throws Exception {
    host.run("cp parley/starter/target/shop.war hq/n1/server/deployments");
  }

  private void awaitPeer() {
    eventually("n2", () -> hq.run("parley status"), text -> text.matches("(?s).*n2 +ready.*"));
  }

  private static void awaitNoEntries(Office node, String path) {
    eventually(path, () -> node.items(node.admin(), path), List::isEmpty);
  }

  private Office office(String name, String distribution, String jvmOptions) throws Exception {
    return new Office(host, folder.resolve(name), distribution, jvmOptions);
  }
}
