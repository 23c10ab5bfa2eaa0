package io.parley.it.dist;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Nodes;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.it.support.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs two instances of the distribution's Spring shop behind alternating requests. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(Tier.FULL)
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class SpringShopIT {
  private static final String EXAMPLE = "parley/src/examples/spring-shop";
  private static final Pattern LINE = Pattern.compile("<li>1 (\\S+) for \\d+ cents");

  @TempDir private static Path folder;

  @ArquillianResource private ContainerController containers;

  private final List<Instance> instances = new ArrayList<>();

  @BeforeAll
  static void build() throws Exception {
    try (Host host = new Host(folder)) {
      host.unpack(DistributionIT.archive(host), "parley");
      host.run(
          "cp \"$1\" \"$2\"/src/main/java/org/example/shop",
          Path.of("src/it/src/test/resources/spring/Splits.java").toAbsolutePath(),
          EXAMPLE);
      String output = host.maven("cd " + EXAMPLE + "; mvn -B package");
      assertTrue(output.contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0"), output);
    }
  }

  @AfterEach
  void stop() {
    instances.forEach(Instance::kill);
  }

  /** One process of the shop, with the node that it calls first. */
  private abstract class Instance {
    final int port = Ports.reserved();
    final String id;
    final String other;
    private Program program;

    Instance(String id, String other) {
      this.id = id;
      this.other = other;
      instances.add(this);
    }

    abstract List<String> properties();

    abstract void split(Shopper admin, boolean cutOff);

    void start() throws IOException {
      List<String> arguments =
          new ArrayList<>(List.of("-jar", folder.resolve(EXAMPLE + "/target/shop.jar").toString()));
      arguments.add("--server.port=" + port);
      arguments.add("--spring.security.user.password=" + Shopper.PASSWORD);
      // A busy machine must not look like a split, or like an outage of the cache.
      arguments.addAll(List.of("--parley.session.max-wait=5s", "--parley.cache.timeout=5s"));
      properties().forEach(one -> arguments.add("--parley." + one));
      program =
          new Program(
              Nodes.folder().resolve("shop-" + port + ".log"), arguments.toArray(String[]::new));
    }

    void awaitUp() {
      eventually(
          "the start of " + id,
          () ->
              !program.isAlive() || new Shopper().get(port, "/actuator/health").statusCode() == 200,
          done -> done);
      assertTrue(program.isAlive(), () -> String.join("\n", program.lines()));
    }

    void kill() {
      if (program != null) {
        program.close();
      }
    }
  }

  private final class Embedded extends Instance {
    Embedded(String id, String other) {
      super(id, other);
    }

    @Override
    List<String> properties() {
      return List.of(
          // The folder for temporary files may be in memory.
          "data=" + Nodes.folder().resolve("shop-" + port + "-" + folder.getFileName()),
          "node-id=" + id,
          "hazelcast.port=" + Ports.of(id, "hazelcast"),
          "hazelcast.members=127.0.0.1:" + Ports.of(other, "hazelcast"),
          "cluster.secret-file=" + Server.secret());
    }

    @Override
    void split(Shopper admin, boolean cutOff) {
      assertEquals(200, admin.get(port, "/split?from=" + (cutOff ? other : "")).statusCode());
    }
  }

  private final class Client extends Instance {
    final Server node;

    Client(String id, String other) throws IOException {
      super(id, other);
      node = new Server(id, ServerSetup.of("wildfly"), containers);
      node.wipe();
    }

    @Override
    List<String> properties() {
      return List.of(
          "data=",
          "url=%s,http://127.0.0.1:%d".formatted(node.url(), Ports.of(other, "http")),
          "user=" + Admin.NAME,
          "password=" + Admin.password());
    }

    @Override
    void split(Shopper admin, boolean cutOff) {
      String from = cutOff ? "\"" + other + "\"" : "";
      node.client()
          .call("PATCH", "/gossip", NodeClient.JSON, "{\"splitFrom\":[" + from + "]}")
          .expect(200);
    }

    @Override
    void start() throws IOException {
      node.restart();
      super.start();
    }

    @Override
    void kill() {
      super.kill();
      if (node.isAlive()) {
        node.kill();
      }
    }
  }

  @Test
  void withEmbeddedNodes() throws IOException {
    shop(new Embedded("e1", "e2"), new Embedded("e2", "e1"));
  }

  @Test
  void asClientsOfServers() throws IOException {
    shop(new Client("n1", "n2"), new Client("n2", "n1"));
  }

  private static void start(Instance... some) throws IOException {
    for (Instance one : some) {
      one.start();
    }
    List.of(some).forEach(Instance::awaitUp);
  }

  private void shop(Instance a, Instance b) throws IOException {
    start(a, b);
    List<Shopper> shoppers = new ArrayList<>();
    List<String> items = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      int[] ports = i % 2 == 0 ? new int[] {a.port, b.port} : new int[] {b.port, a.port};
      Shopper shopper = Shopper.logIn(ports[0], ports[1]);
      shopper.submit(ports[1], "/note", "note=note-" + i);
      assertTrue(shopper.page(ports[0]).contains("note-" + i), "the next request sees the last");
      buy(shopper, ports[1], items);
      shoppers.add(shopper);
    }

    shoppers.add(Shopper.logIn(b.port, a.port));
    buy(shoppers.getFirst(), a.port, items);
    a.kill();
    shoppers.forEach(shopper -> assertTrue(shopper.isLoggedIn(b.port)));
    shoppers.add(Shopper.logIn(b.port, b.port));
    buy(shoppers.getFirst(), b.port, items);
    b.kill();
    start(a, b);
    for (Instance at : List.of(a, b)) {
      shoppers.forEach(shopper -> assertTrue(shopper.isLoggedIn(at.port)));
    }

    Shopper ann = shoppers.getFirst();
    Shopper leaving = shoppers.removeLast();
    Shopper thief = leaving.copy();
    a.split(ann, true);
    b.split(ann, true);
    ann.submit(a.port, "/address", "address=east-street");
    ann.submit(b.port, "/note", "note=west-note");
    buy(ann, a.port, items);
    buy(ann, b.port, items);
    ann.submit(b.port, "/sale", "on=true");
    leaving.submit(a.port, "/logout", "");
    // A client may have moved to the node that has the logout, and then this is refused.
    thief.copy().post(b.port, "/note", "note=still-here");
    a.split(ann, false);
    b.split(ann, false);

    for (Instance at : List.of(a, b)) {
      eventually(
          "the merged shop at " + at.id,
          () -> {
            String page = ann.page(at.port);
            List.of("east-street", "west-note", "half price", "at " + shoppers.size() + " devices")
                .forEach(text -> assertTrue(page.contains(text), text + " in " + page));
            assertEquals(
                items.stream().sorted().toList(),
                LINE.matcher(page).results().map(line -> line.group(1)).toList());
          });
      assertFalse(thief.isLoggedIn(at.port));
    }
    eventually(
        "shared prices", () -> assertEquals(lines(ann.page(a.port)), lines(ann.page(b.port))));
    assertTrue(
        IntStream.range(0, 2000)
            .anyMatch(
                i ->
                    ann.post(i % 2 == 0 ? a.port : b.port, "/cart", "item=x&quantity=0")
                            .statusCode()
                        == 429),
        "the rate limit");
  }

  private static void buy(Shopper shopper, int port, List<String> items) {
    items.add("item-" + items.size());
    shopper.submit(port, "/cart", "quantity=1&item=" + items.getLast());
  }

  private static List<String> lines(String page) {
    return LINE.matcher(page).results().map(MatchResult::group).toList();
  }
}
