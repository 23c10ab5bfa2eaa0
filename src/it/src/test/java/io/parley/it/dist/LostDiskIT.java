package io.parley.it.dist;

import static io.parley.it.dist.DistributionIT.assertHas;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Ports;
import io.parley.postgres.PostgresServer;
import io.parley.postgres.SharedPostgres;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Headquarters on PostgreSQL and a shop on H2 are killed while a till sells, and lose their disks.
 */
@Tag(Tier.FULL)
@ExtendWith(SharedPostgres.class)
@Timeout(value = 45, unit = TimeUnit.MINUTES)
class LostDiskIT {
  private static final String SHELL =
"""
PATH=$PWD/parley/bin:$PATH
hq() { PARLEY_DATA=hq parley "$@"; }
shop() { PARLEY_DATA=shop parley "$@"; }
""";

  @TempDir Path folder;
  private final Map<String, Host.Job> running = new HashMap<>();
  private final int hqPort = Ports.reserved(3);
  private final int shopPort = Ports.reserved(3);
  private final HttpClient http = HttpClient.newHttpClient();
  private Host host;

  @Test
  void theStatementsHaveTheSumOfTheTill() throws Exception {
    try (Host opened = new Host(folder)) {
      host = opened;
      host.unpack(DistributionIT.archive(host), "parley");
      host.run("mkdir hq shop; echo sesame > phrase");
      configure(
          "hq",
          DistributionIT.ports(hqPort)
              + emptyDatabase()
              + " -Dparley.db.user="
              + SharedPostgres.server().user()
              + " -Dparley.db.password="
              + SharedPostgres.server().password());
      configure(
          "shop",
          DistributionIT.ports(shopPort) + " -Dparley.sinks.urls=http://127.0.0.1:" + hqPort);
      start("hq", "--backup hq-backup --passphrase-file phrase").ready();
      run(
"""
hq sites templates define shop --up sales --corrections
hq sites define berlin --template shop -o berlin.token
echo '{"streams":["sales"],"time":"/day","period":"day","values":{"sum":{"sum":"/n"}}}' | hq views define sales
""");
      start(
              "shop",
              "--backup shop-backup --passphrase-file phrase --token-file berlin.token --link http://127.0.0.1:"
                  + hqPort
                  + "/parley")
          .ready();
      run("shop tokens create till --role writer -o till.token; hq policy -o policy");
      List<List<String>> losses = List.of(List.of("shop"), List.of("hq"), List.of("hq", "shop"));
      Map<String, String> issued = new TreeMap<>();
      for (int round = 0; round < Integer.getInteger("it.rounds", losses.size()); round++) {
        String day = LocalDate.of(2020, 1, 1).plusDays(round).toString();
        trade(day, losses.get(round % losses.size()));
        issued.put(day, run("hq statement sales " + day));
        for (var one : issued.entrySet()) {
          assertEquals(one.getValue(), run("hq statement sales " + one.getKey()));
        }
        run(
            "hq recompute http://127.0.0.1:"
                + hqPort
                + "/parley sales "
                + day
                + " --policy policy --partial");
      }
      goBackBeforeAnErasure();
      restoreACopy();
    }
  }

  private void trade(String day, List<String> lost) throws Exception {
    sell(day, "person", 1_000_000);
    eventually("the person at hq", () -> assertHas(day, run("hq search sales --key person")));
    for (String name : running.keySet()) {
      String issued = run(name + " tokens create leaver --role reader -o " + name + day);
      run(name + " tokens revoke " + issued.split("[ ,]", -1)[1]);
    }
    run(
        "shop erase --key person --reason asked --wait; hq erase --key person --reason asked --yes --keep-mentions");
    // Without wipe.sql, PostgreSQL holds the erasure, so only the backup is awaited.
    Instant erased = Instant.now();
    eventually(
        "the backup of hq",
        () ->
            assertTrue(
                erased.isBefore(
                    Instant.parse(
                        run("hq backup --list --json")
                            .replaceFirst("(?s).*\"upTo\": ?\"([^\"]+).*", "$1")))));
    // The till sells until an increment has been written, and then some more.
    int sales = 0;
    for (long files = files(); files() == files; ) {
      sell(day, "guest", ++sales);
    }
    for (int i = 0; i < 200; i++) {
      sell(day, "guest", ++sales);
    }
    for (String name : lost) {
      running.get(name).kill();
    }
    for (String name : lost) {
      run(
          "rm -rf "
              + name
              + "; "
              + restore(name, name)
              + (name.equals("hq") ? " '" + emptyDatabase() + "'" : ""));
      start(name, "");
    }
    for (String name : lost) {
      assertHas("this node was restored to", running.get(name).ready().output());
      assertHas("restore: this node", run(name + " status"));
      assertFalse(
          run(name + " backup --confirm-restore; " + name + " status")
              .contains("restore: this node"));
    }
    for (int n = 1; n <= sales; n++) {
      sell(day, "guest", n);
    }
    // The link may still be in its backoff.
    String closing =
        eventually(
            "the closing",
            () -> run("hq close sales " + day + " || :"),
            text -> !text.contains("waits for site"));
    assertHas("sum " + sales * (sales + 1L) / 2, closing.replace(",", ""));
    assertFalse(run("shop link --json").contains("lostAtSite"));
    assertEquals(lost.contains("hq"), closing.contains("follows a restore"), closing);
    for (String name : running.keySet()) {
      assertFalse(run(name + " tail sales --from-beginning --raw").contains("1000000"));
      assertHas("revoked", run("! " + name + " tail sales --token-file " + name + day));
    }
  }

  private void goBackBeforeAnErasure() throws Exception {
    sell("2020-02-01", "ann", 2_000_000);
    eventually("ann at hq", () -> assertHas("2020-02-01", run("hq search sales --key ann")));
    String token = run("shop tokens create stolen --role reader -o stolen").split("[ ,]", -1)[1];
    run("shop backup");
    Instant before = Instant.now();
    run("shop tokens revoke " + token + "; shop erase --key ann --reason asked --wait");
    running.get("shop").stop();
    assertHas(" to ", run(restore("shop", "shop") + " --list"));
    run("echo mine > shop/n1/data/shop.mv.db");
    String said = run(restore("shop", "shop") + " --replace --until " + before);
    assertHas("1 erasure and 1 revocation", said);
    assertTrue(said.lines().count() <= 12, said);
    assertEquals("mine", run("cat shop/n1/data/shop.mv.db; rm -r shop/replaced-*").strip());
    assertFalse(run("cat shop/n1/log/server.log").contains("the restore is finished"));
    assertHas("the same disk", start("shop", "").ready().output());
    assertFalse(run("shop tail sales --from-beginning --raw").contains("2000000"));
    assertHas("revoked", run("! shop tail sales --token-file stolen"));
    assertHas("the same disk", run("shop status"));
  }

  private void restoreACopy() throws Exception {
    run(
        "shop sinks define hook --stream none --secret hook --webhook http://127.0.0.1:"
            + hqPort
            + "/hook");
    running.get("shop").stop();
    assertHas("intact", run(restore("shop", "copy") + " --check; test ! -e copy"));
    assertHas("has data", run("! " + restore("shop", "shop")));
    run(restore("shop", "shop") + " --copy --replace; ls shop/replaced-*/n1/data/parley.mv.db");
    start("shop", "").ready();
    assertHas("paused", run("shop link"));
    assertHas("paused", run("shop sinks"));
    assertHas("no continuous backup", run("shop status"));
    assertHas("test copy", run("shop status"));
    run("test ! -e shop/backup-passphrase; ! cmp -s shop/n1.key shop/replaced-*/n1.key");
  }

  private long files() throws Exception {
    return Long.parseLong(run("find shop-backup -name '0*[0-9]' | wc -l"));
  }

  private void sell(String day, String key, int amount) throws Exception {
    var request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + shopPort + "/parley/api/v1/streams/sales/entries"))
            .headers(
                "Authorization",
                "Bearer " + Files.readString(folder.resolve("till.token")).strip(),
                "Content-Type",
                "application/json",
                "Parley-Key",
                key,
                amount % 2 == 0 ? "Parley-Id" : "Idempotency-Key",
                day + "-" + amount)
            .POST(BodyPublishers.ofString("{\"day\":\"%s\",\"n\":%s}".formatted(day, amount)));
    var response = http.send(request.build(), BodyHandlers.ofString());
    assertEquals(2, response.statusCode() / 100, response::body);
  }

  private static String emptyDatabase() throws SQLException {
    PostgresServer server = SharedPostgres.server();
    return "-Dparley.db.url=" + server.url(server.createDatabase());
  }

  private void configure(String name, String options) throws IOException {
    Files.writeString(
        folder.resolve(name + "/parley.properties"),
        "parley.run.jvm=-XX:TieredStopAtLevel=1" + options.replaceAll(" ?-Dparley", "\nparley"));
  }

  private static String restore(String name, String into) {
    return "parley-server restore " + name + "-backup --passphrase-file phrase --data " + into;
  }

  private Host.Job start(String name, String options) throws IOException {
    running.put(name, host.start(SHELL + "exec parley-server --data " + name + " " + options));
    return running.get(name);
  }

  private String run(String script) throws Exception {
    return host.run(SHELL + script);
  }
}
