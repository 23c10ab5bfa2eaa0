package io.parley.it.billing;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Parley;
import io.parley.client.RetentionLimits;
import io.parley.client.StreamSummary;
import io.parley.client.View;
import io.parley.client.ViewPeriod;
import io.parley.client.ViewStatement;
import io.parley.it.Tier;
import io.parley.it.server.Nodes;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.EmbeddedProgram;
import io.parley.it.support.Program;
import io.parley.persistence.wipe.FileSearch;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills two programs with embedded nodes and the server that bills their sales, while days are
 * closed, sales expire and a customer is erased. The server has the highest id, so it would wait
 * for the others if they took turns at its work.
 *
 * <p>{@code -Dit.kills=} sets the number of kills, and {@code -Dit.seed=} their order and moments.
 */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(Tier.FULL)
class EmbeddedLoopIT {
  private static final int KILLS = Integer.getInteger("it.kills", 6);
  private static final int KEPT = 10;
  private static final String VIEW =
      """
      {"streams":["%s"],"time":"/time","period":"day",%s"values":{"cents":{"sum":"/cents"}}}
      """;

  @ArquillianResource private ContainerController containers;
  @TempDir private Path folder;

  private final Random random = new Random(Long.getLong("it.seed", 1));

  /** A node's program, and the place in which a server would keep that node. */
  private final class Till implements AutoCloseable {
    final Server place;
    Program program;
    int runs;

    Till(String id) throws IOException {
      this(new Server(id, ServerSetup.of("wildfly"), containers));
      place.wipe();
    }

    Till(Server place) {
      this.place = place;
    }

    void start() throws IOException {
      program =
          EmbeddedProgram.start(
              Nodes.folder().resolve("%s-%d.log".formatted(place.name(), ++runs)),
              EmbeddedTill.class,
              place.data(),
              folder.resolve("closing-time"),
              "parley.node-id=" + place.name(),
              "parley.hazelcast.port=" + Ports.of(place.name(), "hazelcast"),
              Stream.of("n1", "n2", "n3")
                  .map(id -> "127.0.0.1:" + Ports.of(id, "hazelcast"))
                  .collect(Collectors.joining(",", "parley.hazelcast.members=", "")),
              "parley.cluster.secret-file=" + Server.secret(),
              "parley.archive.url=" + Server.archive());
    }

    /** The number on the last line that begins with this word, or -1. */
    int last(String word) {
      return program.lines().reversed().stream()
          .filter(line -> line.matches(word + " \\d+"))
          .mapToInt(line -> Integer.parseInt(line.substring(word.length() + 1)))
          .findFirst()
          .orElse(-1);
    }

    void awaitSales(int count) {
      int wanted = last("sold") + count;
      eventually(
          "sales at " + place, () -> last("sold") > wanted || !program.isAlive(), done -> done);
      assertTrue(program.isAlive(), () -> String.join("\n", program.lines()));
    }

    void killAndRestart() throws IOException {
      program.close();
      int confirmed = last("sold");
      start();
      awaitSales(0);
      int unconfirmed = last("resumed") - confirmed;
      assertTrue(unconfirmed == 0 || unconfirmed == 1, "unconfirmed sales: " + unconfirmed);
    }

    @Override
    public void close() {
      if (program != null) {
        program.close();
      }
    }
  }

  @Test
  void sumsAndStatementsAreExact() throws Exception {
    Server server = new Server("n3", ServerSetup.of("wildfly"), containers);
    server.wipe();
    server.restart();
    try (Till n1 = new Till("n1");
        Till n2 = new Till("n2");
        Parley parley =
            Parley.at(URI.create(server.url())).login(Admin.NAME, Admin.password()).connect()) {
      List<Till> tills = List.of(n1, n2);
      parley.view("sales").define(VIEW.formatted("sales", ""));
      parley.view("fees").define(VIEW.formatted("fees", "\"grace\":\"PT1H\","));
      parley.retention("sales").confirmed().keep(RetentionLimits.ofEntries(KEPT));
      n1.start();
      n2.start();
      Bookkeeper bookkeeper = new Bookkeeper(server.client());
      for (int kill = 1; kill <= KILLS; kill++) {
        tills.forEach(till -> till.awaitSales(20 + random.nextInt(100)));
        var _ = bookkeeper.tryToClose(EmbeddedTill.day(random.nextInt(n1.last("sold"))));
        if (kill == KILLS / 2) {
          eventually("both notes", () -> entries(parley, "notes"), count -> count == 2);
          assertEquals(2, parley.erasures().eraseKey("ann", "a request").entries());
        }
        if (kill % 6 == 0) {
          server.kill();
          server.restart();
        } else {
          tills.get(random.nextInt(2)).killAndRestart();
        }
      }

      Files.createFile(folder.resolve("closing-time"));
      SortedMap<LocalDate, Long> sold = new TreeMap<>();
      for (Till till : tills) {
        eventually(
            "the last sale",
            till.program::lines,
            lines -> lines.stream().anyMatch(line -> line.startsWith("has ")));
        for (int sale = Math.max(till.last("sold"), till.last("resumed")) - 1; sale >= 0; sale--) {
          sold.merge(EmbeddedTill.day(sale), (long) EmbeddedTill.cents(sale), Long::sum);
        }
      }
      long cents = sold.values().stream().mapToLong(Long::longValue).sum();
      eventually(
          "the server's sum",
          () -> assertEquals(cents, parley.counter("cents").value().longValue()));
      sold.keySet().forEach(bookkeeper::close);
      for (Till till : tills) {
        till.program.awaitLine("has %d cents and %d sales".formatted(cents, KEPT));
      }
      assertEquals(sold, billed(parley.view("sales")));
      eventually(
          "an automatic closing",
          () -> assertEquals(Map.of(EmbeddedTill.FIRST_DAY, 2L), billed(parley.view("fees"))));
      eventually(
          "the end of the erasure",
          () -> server.client().call("GET", "/status", null, null).expect(200).json(),
          status -> status.getJsonObject("erasures").getBoolean("finished"));
      for (Till till : tills) {
        till.close();
        assertEquals(List.of(), FileSearch.find(till.place.data(), EmbeddedTill.PRIVATE));
      }
      System.out.printf(
          "%d kills, %d cents, %d invoices%n", KILLS, cents, bookkeeper.invoices().size());

      moveBothWays(n1, server, sold, cents);
    } finally {
      if (server.isAlive()) {
        server.kill();
      }
    }
  }

  /** A server takes over a program's folder, and a program takes over the server's. */
  private void moveBothWays(Till n1, Server server, SortedMap<LocalDate, Long> sold, long cents)
      throws IOException {
    server.stop();
    n1.place.restart();
    try (Parley moved =
            Parley.at(URI.create(n1.place.url())).login(Admin.NAME, Admin.password()).connect();
        Till n3 = new Till(server)) {
      assertEquals(cents, moved.counter("cents").value().longValue());
      eventually(
          "the statements at the moved node",
          () -> assertEquals(sold, billed(moved.view("sales"))));
      n3.start();
      n3.program.awaitLine("has %d cents and %d sales".formatted(cents, KEPT));
      moved.counter("cents").add(1);
      n3.program.awaitLine("has %d cents and %d sales".formatted(cents + 1, KEPT));
    } finally {
      n1.place.kill();
    }
  }

  private static long entries(Parley parley, String stream) {
    return parley.listStreams(stream).stream().mapToLong(StreamSummary::entries).sum();
  }

  private static SortedMap<LocalDate, Long> billed(View view) {
    SortedMap<LocalDate, Long> billed = new TreeMap<>();
    for (ViewPeriod period : view.periods().toList()) {
      for (ViewStatement statement : period.statements()) {
        assertTrue(statement.isFinal() && !statement.partial(), statement::toString);
        billed.merge(
            LocalDate.parse(period.name()),
            Long.parseLong(statement.values().get("cents")),
            Long::sum);
      }
    }
    return billed;
  }
}
