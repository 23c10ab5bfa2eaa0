package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.problem;
import static io.parley.client.testing.LoopbackCluster.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.parley.cli.support.Terminal;
import io.parley.client.testing.LoopbackCluster;
import io.parley.text.Utf8;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ViewCsvTest extends ViewFixture {
  private static final String TOTALS = VIEW + "/totals";
  private static final String CSV = Utf8.BOM + "key\tcalls\r\n\"ä\u001b[2J\nb\"\t2\r\n";
  private static final byte[] BYTES = CSV.getBytes(UTF_8);

  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private static void whole(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().add("Content-Type", "text/csv;charset=utf-8");
    send(
        exchange,
        "text/csv".equals(exchange.getRequestHeaders().getFirst("Accept")) ? 200 : 406,
        BYTES);
  }

  /** Sends whole rows but not the announced rest, and hangs up when it is told to. */
  private static HttpHandler brokenAfter(CompletableFuture<?> signal) {
    return exchange -> {
      exchange.getResponseHeaders().add("Content-Type", "text/csv");
      exchange.sendResponseHeaders(200, BYTES.length + 1);
      exchange.getResponseBody().write(BYTES);
      exchange.getResponseBody().flush();
      signal.orTimeout(30, TimeUnit.SECONDS).join();
      throw new IOException("hung up");
    };
  }

  private int printTo(OutputStream out) {
    Terminal terminal =
        new Terminal(
            InputStream.nullInputStream(),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            environment(),
            false);
    return Main.run(terminal, "totals", "usage", "--csv");
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  @Test
  void whatTheTotalsLackGoesToStandardError() {
    cluster.next(
        TOTALS,
        exchange -> {
          exchange
              .getResponseHeaders()
              .add("Parley-Omitted", "rejected=2, conflicts=1, expired, includes-erased");
          whole(exchange);
        });
    Run run = parley("totals usage --csv");
    run.expect(0, "leave out 2 rejected entries and 1 conflict", "have expired", "erased since");
    assertEquals(CSV, run.out());
  }

  private static HttpHandler csv(String text) {
    return exchange -> {
      exchange.getResponseHeaders().add("Content-Type", "text/csv");
      exchange.getResponseHeaders().add("Parley-Omitted", "rejected=2, conflicts=0");
      send(exchange, 200, text.getBytes(UTF_8));
    };
  }

  @Test
  void aLimitKeepsTheFirstWholeRows() throws IOException {
    HttpHandler many = csv(CSV + "c\t1\r\n".repeat(100_000));
    cluster.next(TOTALS, many, many, csv(CSV));
    assertEquals(CSV, parley("totals usage --csv -n 1").expect(0, "2 rejected entries").out());
    Path saved = folder.resolve("top.csv");
    parley("totals usage --csv -n 2 -o", saved).expect(0);
    assertEquals(CSV + "c\t1\r\n", Files.readString(saved));
    assertEquals(CSV, parley("totals usage --csv -n 5").expect(0).out());
  }

  @Test
  void anEmptyResultComesWithItsWarnings() {
    cluster.next(
        TOTALS,
        csv("calls\r\n"),
        recorded(LoopbackCluster.json(200, "{'items':[],'warnings':['try like']}")));
    Run run = parley("totals usage --csv --raw --separator tab --field model=x*");
    assertEquals("calls\r\n", run.expect(0, "note: try like").out());
    assertEquals(List.of("field.model=x*&limit=1"), queries);
  }

  @Test
  void aPipeGetsTheNodesBytesAndATerminalNoControlCodes() {
    viewIs(",'rejected':1");
    cluster.next(
        TOTALS,
        problem(503, "behind", "Filling"),
        recorded(ViewCsvTest::whole),
        ViewCsvTest::whole);
    Run run = parley("totals usage --csv --separator tab --by key");
    assertEquals(CSV, run.expect(0, "waiting", "1 rejected entry").out());
    assertEquals(List.of("separator=tab&by=key"), queries);
    assertEquals(
        "key\tcalls\n\"ä<U+001B>[2J\nb\"\t2\n", typed("", "totals usage --csv").expect(0).out());
  }

  @Test
  void tailDownloadsTheFeed() throws IOException {
    cluster.next("/log/feed", recorded(ViewCsvTest::whole), recorded(ViewCsvTest::whole));
    assertEquals(CSV, parley("tail orders --csv --key ann --to 2026-01-31").expect(0).out());
    Path out = folder.resolve("out.csv");
    parley("tail --csv --raw --separator tab --after c1 -o", out).expect(0);
    assertEquals(CSV, Files.readString(out));
    assertEquals(
        List.of(
            "separator=comma&stream=orders&key=ann&to=2026-01-31T00:00:00Z",
            "separator=tab&raw=true&after=c1"),
        queries);
    parley("tail --csv -f").expect(2, "--csv takes no");
    parley("tail --separator tab").expect(2, "need --csv");
  }

  @Test
  void aFileIsWholeOrNotThere() throws IOException {
    Path out = folder.resolve("out.csv");
    HttpHandler broken = brokenAfter(CompletableFuture.completedFuture(true));
    cluster.next(TOTALS, broken);
    parley("totals usage --csv --retry 0s -o", out).expect(3);
    assertEquals(List.of(), files());

    cluster.next(TOTALS, broken, ViewCsvTest::whole);
    assertEquals("", parley("totals usage --csv -o", out).expect(0).out());
    assertEquals(CSV, Files.readString(out));

    Files.writeString(out, "earlier");
    parley("totals usage --csv -o", out).expect(2, "--force");
    cluster.next(TOTALS, broken, ViewCsvTest::whole);
    parley("totals usage --csv --retry 0s --force -o", out).expect(3);
    assertEquals("earlier", Files.readString(out));
    parley("totals usage --csv --force -o", out).expect(0);
    assertEquals(CSV, Files.readString(out));
    assertEquals(List.of(out), files());
  }

  @Test
  void rowsArePrintedAsTheyArriveAndABreakIsMarkedAndNotRepeated() {
    CompletableFuture<Boolean> printed = new CompletableFuture<>();
    ByteArrayOutputStream out =
        new ByteArrayOutputStream() {
          @Override
          public void flush() {
            if (size() >= BYTES.length) {
              printed.complete(true);
            }
          }
        };
    cluster.next(TOTALS, brokenAfter(printed), ViewCsvTest::whole);
    assertEquals(3, printTo(out));
    assertEquals(
        CSV + "\r\n\"ERROR: the transfer broke off, so rows are missing\n", out.toString(UTF_8));
    assertTrue(err.toString(UTF_8).contains("the CSV is incomplete"));
  }

  @Test
  void aFullDiskIsAnError() throws IOException {
    OutputStream closed = OutputStream.nullOutputStream();
    closed.close();
    cluster.next(TOTALS, ViewCsvTest::whole);
    assertEquals(2, printTo(closed));
    assertTrue(err.toString(UTF_8).contains("closed or full"));
  }

  @Test
  void anErrorOrAnotherFormatIsNotSaved() throws IOException {
    cluster.next(TOTALS, problem(400, "invalid-request", "by: got x"), page(""));
    assertEquals("", parley("totals usage --csv --by x").expect(2, "by: got x").out());
    parley("totals usage --csv -o", folder.resolve("out.csv")).expect(3, "want text/csv");
    assertEquals(List.of(), files());
  }
}
