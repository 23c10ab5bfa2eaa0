package io.parley.it.dist;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.it.Tier;
import io.parley.it.deploy.StockServer;
import io.parley.it.server.Deployments;
import io.parley.it.server.Ports;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.tally.EarlyReader;
import io.parley.tally.Tally;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the distribution's starter, and runs it on two stock servers. It pastes the commands of
 * the manual and the starter's README, with free ports and another home folder.
 */
@Tag(Tier.FULL)
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class StarterIT {
  private static final int CENTS = 7;
  private static final Pattern NOISE =
      Pattern.compile(
          "could not leave|continues from its stored checkpoint|NoClassDefFoundError|WFLYSRV0274"
              + "|shutdown continues|did not stop cleanly|SlowOperationDetector is|I/O Balancer"
              + "|Java modular environment|Classpath misconfiguration");

  @TempDir private Path folder;
  private StockServer payara;
  private StockServer wildfly;
  private String token;

  /** The sum of all orders that a shop has confirmed. */
  private final AtomicLong confirmed = new AtomicLong();

  @Test
  void allSumsAgreeAfterEachFailure() throws Exception {
    try (Host host = new Host(folder);
        StockServer first = new StockServer("payara");
        StockServer second = new StockServer("wildfly")) {
      payara = first;
      wildfly = second;
      host.unpack(DistributionIT.archive(host), "parley");
      List<String> readme = commands("starter/README.md");
      build(host, readme.get(0));
      String login = joinServers();
      paste(login + readme.get(1));
      token = Files.readString(folder.resolve("shop.token")).strip();
      assertSums("the deployment");
      paste(readme.get(2));
      confirmed.addAndGet(1900);

      for (StockServer server : List.of(payara, wildfly)) {
        order(server, "ann", -5).expect(400);
        String id = place(server);
        call(server, "PUT", "/shop/orders/" + id + "?cents=-1", null).expect(400);
        assertSums("rollbacks");
        restart(server);
        killUnderLoad(server, server == payara ? wildfly : payara);
        correct(server, id);
        assertSums("a correction of an old order");
      }
      mistakesInJoiningNameTheirRemedy();
    }
  }

  private void build(Host host, String command) throws Exception {
    for (String name :
        List.of(
            "main/resources/META-INF/microprofile-config.properties",
            "test/resources/arquillian.xml")) {
      Path file = folder.resolve("parley/starter/src/" + name);
      Files.writeString(file, localized(Files.readString(file)));
    }
    String output = maven(host, command);
    Pattern passed = Pattern.compile("Failures: 0, Errors: 0, Skipped: 0, .*(SalesTest|ShopIT)");
    assertEquals(2, passed.matcher(output).results().count(), output);
  }

  /** Builds the starter. */
  static String maven(Host host, String command) throws Exception {
    return host.maven(
        """
        for name in client core embedded spring-boot-starter testing; do
          for file in .pom .jar -sources.jar -javadoc.jar; do
            ls "parley/repository/io/parley/parley-$name/$3/parley-$name-$3$file"
          done
        done
        cd parley/starter
        """
            + command);
  }

  /** Returns the recipe's last commands, which set up the shell. */
  private String joinServers() throws Exception {
    List<String> recipe = commands("src/docs/guides/installation.md");
    payara.start();
    paste(recipe.get(0));
    wildfly.start();
    awaitLog(wildfly, "WFLYSRV0025");
    eventually(
        "both nodes", () -> paste(recipe.get(1)), Pattern.compile("n2 +ready").asPredicate());
    return recipe.get(1);
  }

  /** A second application knows only this server's node, and checkpoints only when it stops. */
  private void restart(StockServer server) throws Exception {
    URI node = URI.create("http://127.0.0.1:" + server.http);
    String settings = "parley.client.nodes=%s\nparley.client.token=%s".formatted(node, token);
    WebArchive tally =
        ShrinkWrap.create(WebArchive.class, "tally.war")
            .addClasses(Tally.class, EarlyReader.class)
            .addAsLibrary(folder.resolve("parley/lib/parley-client.jar").toFile())
            .addAsResource(new StringAsset(settings), "META-INF/microprofile-config.properties");
    server.deployments().deploy(tally);
    try (Parley parley = Parley.at(node).token(() -> token).connect()) {
      String word = "word-" + server.http;
      parley.stream("words").append(word, Codec.text());
      awaitLog(server, "Tallied " + word);
      server.stop();
      awaitLog(server, "Parley node .* has stopped");
      assertEquals(List.of(), server.log().lines().filter(NOISE.asPredicate()).toList());
      server.start();
      awaitLog(server, "Early read: (Optional.empty|.*still booting.*ParleyReady)");
      assertSums("a restart");
      assertEquals(1L, parley.group("tally").read(Tally.WORDS).get(word));
      assertFalse(server.log().contains("Tallied " + word), "the last checkpoint was lost");
    }
    server.deployments().undeploy("tally.war");
  }

  /** Both shops list Payara's node first, so its death is a failover for the other shop. */
  private void killUnderLoad(StockServer victim, StockServer survivor) throws Exception {
    FutureTask<Void> load =
        new FutureTask<>(
            () -> {
              while (true) {
                place(victim);
              }
            });
    new Thread(load).start();
    for (int i = 0; i < 100; i++) {
      place(survivor);
    }
    assertFalse(load.isDone(), "the load lasts until the kill");
    victim.kill();
    assertThrows(ExecutionException.class, load::get);

    String customer = "without-" + victim.home.getFileName();
    correct(survivor, place(survivor, customer));
    eventually(
        "the survivor's processor",
        () -> assertEquals(2 * CENTS, sums(survivor).getJsonObject("processor").getInt(customer)));

    victim.start();
    // The order that was under way may have been committed.
    long unconfirmed = eventually("the tables", this::tables, sum -> true) - confirmed.get();
    assertTrue(unconfirmed == 0 || unconfirmed == CENTS, "unconfirmed cents: " + unconfirmed);
    confirmed.addAndGet(unconfirmed);
    assertSums("a kill");
  }

  private void mistakesInJoiningNameTheirRemedy() throws Exception {
    Path secret = folder.resolve("other.secret");
    paste("umask 077; openssl rand -base64 32 > ~/other.secret");
    Deployments settings = wildfly.deployments();
    settings.setProperty("parley.cluster.secret-file", secret.toString());
    settings.setProperty("parley.node-id", "n1");
    wildfly.stop();
    wildfly.start();
    awaitLog(wildfly, "Give all nodes the same secret");
    awaitLog(payara, "Give all nodes the same secret");
    String[] login = {Admin.HEADER, "Bearer " + token};
    String register = "/parley/api/v1/registers/apart";
    eventually("a write of its own", () -> call(wildfly, "PUT", register, "1", login).expect(200));

    paste("cat ~/parley.secret > ~/other.secret");
    awaitLog(wildfly, "give each node of a host its own id");
    settings.clearProperty("parley.node-id");
    wildfly.stop();
    wildfly.start();
    eventually("the merged data", () -> call(payara, "GET", register, null, login).expect(200));
    assertSums("a new id");
  }

  /** A new order at each shop shows that its outbox has sent all earlier rows. */
  private void assertSums(String after) {
    for (StockServer server : List.of(payara, wildfly)) {
      eventually("the shop after " + after, () -> sums(server));
      place(server);
    }
    long sum = confirmed.get();
    assertEquals(sum, tables(), "the tables after " + after);
    for (StockServer server : List.of(payara, wildfly)) {
      eventually(
          "the counter, the processor and the view after " + after,
          () -> assertEquals(List.of(sum, sum, sum), totals(sums(server))));
      NodeClient health =
          new NodeClient(server.http, server == payara ? server.http : server.management);
      eventually(
          "the health check after " + after,
          () -> health.health().expect(200).body(),
          checks -> checks.contains("parley-client"));
    }
  }

  private static List<Long> totals(JsonObject sums) {
    JsonObject processor = sums.getJsonObject("processor");
    return List.of(
        sums.getJsonNumber("counter").longValue(),
        processor.keySet().stream().mapToLong(processor::getInt).sum(),
        sums.getJsonArray("view").stream()
            .map(total -> total.asJsonObject().getJsonObject("values").getString("cents"))
            .mapToLong(Long::parseLong)
            .sum());
  }

  private long tables() {
    return (long) sums(payara).getInt("table") + sums(wildfly).getInt("table");
  }

  private JsonObject sums(StockServer server) {
    return call(server, "GET", "/shop/orders/sums", null).expect(200).json();
  }

  private String place(StockServer server) {
    return place(server, "customer-" + confirmed.get() % 20);
  }

  private String place(StockServer server, String customer) {
    String id = order(server, customer, CENTS).expect(200).body();
    confirmed.addAndGet(CENTS);
    return id;
  }

  private void correct(StockServer server, String id) {
    call(server, "PUT", "/shop/orders/" + id + "?cents=" + 2 * CENTS, null).expect(204);
    confirmed.addAndGet(CENTS);
  }

  private NodeClient.Answer order(StockServer server, String customer, int cents) {
    String order = "{\"customer\":\"%s\",\"cents\":%d}".formatted(customer, cents);
    return call(server, "POST", "/shop/orders", order);
  }

  private static NodeClient.Answer call(
      StockServer server, String method, String path, String json, String... headers) {
    return new NodeClient(server.http, server.management)
        .call(method, "http://127.0.0.1:" + server.http + path, NodeClient.JSON, json, headers);
  }

  private static void awaitLog(StockServer server, String pattern) {
    eventually(pattern, () -> assertTrue(Pattern.compile(pattern).matcher(server.log()).find()));
  }

  private List<String> commands(String page) throws IOException {
    String text = localized(Files.readString(folder.resolve("parley/" + page)));
    return Pattern.compile("(?s)```sh\n(.*?)```")
        .matcher(text)
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  private String localized(String text) {
    Map<String, Integer> ports =
        new HashMap<>(
            Map.of(
                "8080",
                payara.http,
                "5701",
                payara.member,
                "8180",
                wildfly.http,
                "5702",
                wildfly.member));
    return Pattern.compile("\\b1?(8[01]80|570[12]|9990)\\b")
        .matcher(text)
        .replaceAll(
            port -> ports.computeIfAbsent(port.group(), other -> Ports.reserved()).toString())
        .replace("${user.home}", folder.toString())
        .replace("$HOME", folder.toString());
  }

  private String paste(String commands) throws Exception {
    String shell = "export HOME=$0 PAYARA_HOME=$1 JBOSS_HOME=$2 no_proxy=127.0.0.1; cd ~/parley\n";
    return payara.run(0, "sh", "-ec", shell + commands, folder, payara.home, wildfly.home);
  }
}
