package io.parley.client;

import static io.parley.client.testing.LoopbackCluster.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import io.parley.client.testing.LoopbackCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Closings that take long or lose their response, incomplete pages, and broken transfers. */
class StatementCallsTest {
  private static final String MONTH = "2020-01";
  private static final String CLOSE = "/views/v/periods/2020-01/statements";
  private static final String FILE = CLOSE + "/1/receipt";
  private static final String STATEMENT =
      "'view':'v','period':'2020-01','number':1,'status':'final','id':'a'";
  private static final HttpHandler CREATED = json(201, "{" + STATEMENT + "}");

  private final LoopbackCluster cluster = new LoopbackCluster();
  private final Parley both = connect(Duration.ofSeconds(30));
  private final View view = both.view("v");

  StatementCallsTest() throws IOException {}

  @AfterEach
  void close() {
    both.close();
    cluster.close();
  }

  private Parley connect(Duration timeout) {
    return Parley.at(URI.create(cluster.url("n1")), URI.create(cluster.url("n2")))
        .login("ada", "secret")
        .timeout(timeout)
        .connect();
  }

  private static HttpHandler withHeader(String name, String value, HttpHandler response) {
    return exchange -> {
      exchange.getResponseHeaders().set(name, value);
      response.handle(exchange);
    };
  }

  private static HttpHandler problem(int status, String type, String members) {
    return withHeader(
        "Content-Type",
        "application/problem+json",
        json(status, "{'type':'urn:parley:problem:%s'%s}".formatted(type, members)));
  }

  private ViewStatement statement(Parley parley) {
    cluster.next(CLOSE, CREATED);
    return parley.view("v").closePeriod(MONTH);
  }

  @Test
  void aClosingThatGoesOnIsAwaitedAtTheSameNode() {
    List<String> asked = new CopyOnWriteArrayList<>();
    HttpHandler response =
        exchange -> {
          asked.add(exchange.getRequestURI().toString());
          (asked.size() < 3 ? json(202, "{'period':'2020-01'}") : CREATED).handle(exchange);
        };
    cluster.next(CLOSE, response, response, response);
    assertEquals("a", view.forceClosePeriod(MONTH).id());
    String url = "/n1/parley/api/v1" + CLOSE + "?force=true";
    assertEquals(List.of(url, url, url), asked);
  }

  @Test
  void aClosingThatOutlastsTheTimeoutIsUnconfirmed() {
    cluster.next(CLOSE, withHeader("Retry-After", "60", json(202, "{}")));
    Throwable why =
        assertThrows(UnconfirmedException.class, () -> view.closePeriod(MONTH)).getCause();
    assertTrue(why.getMessage().contains("still closing"), why::toString);
  }

  @Test
  void aClosingWhoseResponseIsLostGoesToTheNextNodeAndBillsOnce() {
    view.define("{\"streams\":[\"s\"],\"time\":\"/at\",\"period\":\"month\"}");
    both.stream("s").append("{\"at\":\"2020-01-05T12:00:00Z\"}", Codec.json());
    cluster.next(
        CLOSE,
        cluster::swallow,
        exchange -> {
          assertTrue(exchange.getRequestURI().getPath().startsWith("/n2/"));
          cluster.serve(exchange);
        });
    ViewStatement statement = view.closePeriod(MONTH);
    assertEquals(1, statement.entries());
    assertEquals(
        List.of(statement.id()),
        view.period(MONTH).statements().stream().map(ViewStatement::id).toList());
  }

  @Test
  void aClosingThatANodeMayHaveDoneIsNeverReportedAsRefused() {
    cluster.next(CLOSE, exchange -> {}, problem(409, "period-waiting", ",'missing':['n1']"));
    Throwable refusal =
        assertThrows(UnconfirmedException.class, () -> view.closePeriod(MONTH)).getSuppressed()[0];
    assertEquals(List.of("n1"), assertInstanceOf(PeriodWaitingException.class, refusal).missing());
  }

  @Test
  void aLaterPageOfTotalsThatIsPartialFailsTheStream() {
    cluster.next(
        "/views/v/totals",
        json(200, "{'items':[{'values':{'count':'3'}}],'next':'a','more':true}"),
        problem(409, "incomplete", ""));
    Stream<ViewTotal> totals = view.totals();
    assertThrows(PartialResultException.class, totals::toList);
  }

  @Test
  void erasedLinesAreSkippedOnlyOnRequest() {
    ViewStatement statement = statement(both);
    HttpHandler page = json(200, "{" + STATEMENT + ",'items':[{'key':'bob'}],'erased':1}");
    cluster.next(CLOSE + "/1", page, page);
    assertThrows(PartialResultException.class, statement::lines);
    assertEquals(1, statement.allowPartial().lines().count());
    assertThrows(IllegalArgumentException.class, () -> statement.linesOf(""));
  }

  @Test
  void aLargeFileIsFetchedOnceItIsSigned() throws IOException {
    String file = "{\"key\":\"" + "ü".repeat(500_000) + "\"}\n";
    cluster.next(FILE, problem(503, "not-signed", ""), exchange -> {}, json(200, file));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    statement(both).file("ada").writeTo(bytes);
    assertEquals(file, bytes.toString(UTF_8));
  }

  @Test
  void aBrokenTransferLeavesTheFileAsItWas(@TempDir Path folder) throws IOException {
    Path path = Files.writeString(folder.resolve("ada.statement.json"), "old");
    StatementFile file = statement(both).file("ada");
    HttpHandler cut =
        exchange -> {
          exchange.sendResponseHeaders(200, 100);
          exchange.getResponseBody().write("{\"values\":{}".getBytes(UTF_8));
          exchange.getResponseBody().flush();
          throw new IOException("breaks the connection");
        };
    for (HttpHandler broken : List.of(cut, json(200, "{'key':"))) {
      // The client fails over if it learns of the break before it has the headers.
      cluster.next(FILE, broken, broken, broken, broken);
      assertThrows(IOException.class, () -> file.save(path));
      assertEquals("old", Files.readString(path));
    }
    cluster.next(FILE, json(200, "{}"));
    file.save(path);
    assertEquals("{}", Files.readString(path));
    try (Stream<Path> files = Files.list(folder)) {
      assertEquals(List.of(path), files.toList());
    }
  }

  @Test
  void aTransferThatStallsEndsAfterTheTimeout() {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    cluster.next(
        FILE,
        exchange -> {
          exchange.sendResponseHeaders(200, 100);
          exchange.getResponseBody().write('{');
          exchange.getResponseBody().flush();
          done.join();
        });
    try (Parley hasty = connect(Duration.ofSeconds(2))) {
      StatementFile file = statement(hasty).file("ada");
      assertThrows(HttpTimeoutException.class, () -> file.writeTo(OutputStream.nullOutputStream()));
    } finally {
      done.complete(true);
    }
  }
}
