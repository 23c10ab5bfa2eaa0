package io.parley.it.security;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.parley.it.PayaraSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient;
import io.parley.it.api.ApiTest;
import io.parley.it.server.ServerSetup;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stranger's connections cannot take down a 512 MiB node. */
@Tag(Tier.FULL)
class ApiConnectionsIT extends ApiTest {
  private static final int STRANGERS = 8000;

  private final List<Socket> open = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    for (Socket socket : open) {
      socket.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"\nx", "Expect: 100-continue\n\n"})
  void aWriteToAPathWithABadEscapeIsRefused(String rest) throws IOException {
    try (Socket write =
        api.begin("PUT BASE/registers/50%zz HTTP/1.1\nHost: x\nContent-Length: 1\n" + rest)) {
      assertEquals("HTTP/1.1 400", status(write));
    }
  }

  /** Payara ends a stranger's connection after a few requests, and must say so in time. */
  @Test
  void aProbeThatKeepsItsConnectionIsNeverRefused() throws Exception {
    HttpClient probe = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    HttpRequest page = HttpRequest.newBuilder(api.uri("/").resolve("/parley/")).build();
    for (int i = 0; i < 20; i++) {
      assertEquals(200, probe.send(page, HttpResponse.BodyHandlers.discarding()).statusCode());
    }
  }

  /** The silent connections are opened later, and their end shows that the read timeout is over. */
  @Test
  @Tag(PayaraSuite.WILDFLY_ALONE)
  void onlyAConnectionWithALoginAndNoBodyDueMayStayIdle() throws IOException {
    assumeTrue(!ServerSetup.tested().isPayara(), "Payara has one idle timeout for all");
    String read = "HEAD BASE/replica HTTP/1.1\nHost: x\n\n";
    String append =
        "POST BASE/log/entries HTTP/1.1\nHost: x\nContent-Type: text/plain\nContent-Length: 1\n\n";
    try (Socket reader = api.begin(read);
        Socket writer = api.begin(append)) {
      assertEquals("HTTP/1.1 200", status(reader));
      writer.getOutputStream().write('x');
      assertEquals("HTTP/1.1 201", status(writer));
      try (Socket stranger = api.begin("HEAD /parley/ HTTP/1.1\nHost: localhost\n\n");
          Socket stalled = api.begin(read + append)) {
        assertEquals("HTTP/1.1 200", status(stranger));
        stranger.getInputStream().readAllBytes();
        stalled.getInputStream().readAllBytes();
      }
      for (Socket idle : List.of(reader, writer)) {
        String last = "GET /parley/ HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
        idle.getOutputStream().write(last.getBytes(StandardCharsets.UTF_8));
        String rest = new String(idle.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(rest.contains("HTTP/1.1 200"), rest);
      }
    }
  }

  /** The answers would take 25 MB, which is more than the system's buffers hold. */
  @Test
  void whoAsksForMuchAndNeverReadsLosesTheConnection() throws IOException {
    String call = "GET /parley/page/parley.css HTTP/1.1\nHost: localhost\n\n";
    try (Socket silent = api.begin(call)) {
      try {
        silent.getOutputStream().write(bytes(call.replace("\n", "\r\n").repeat(4000)));
      } catch (SocketException e) {
        // Payara can close the connection before all requests are written.
      }
      ApiClient.awaitClosed(silent);
    }
  }

  /** Payara ends a stranger's connection before its answers fill the buffers of loopback. */
  @Test
  @Tag(PayaraSuite.WILDFLY_ALONE)
  void whileManyStrangersDoNotTakeThePagesFilesFurtherOnesAreRefused() throws IOException {
    assumeTrue(!ServerSetup.tested().isPayara(), "no stranger keeps Payara waiting on loopback");
    String call = "GET /parley/page/uplot/uPlot.esm.js HTTP/1.1\nHost: localhost\n\n";
    eventually(
        "a file is refused",
        () -> {
          close();
          for (int i = 0; i < Math.min(12 * Runtime.getRuntime().availableProcessors(), 96); i++) {
            open.add(api.begin(call.repeat(100)));
          }
          List<String> statuses = new ArrayList<>();
          for (int i = 0; i < 200 && !statuses.contains("HTTP/1.1 429"); i++) {
            try (Socket next = api.begin("HEAD /parley/ HTTP/1.1\nHost: localhost\n\n")) {
              statuses.add(status(next));
            }
          }
          return statuses;
        },
        statuses -> statuses.contains("HTTP/1.1 429"));
    api.get("/replica").is(200);
  }

  /** Payara would go on to serve all that it has read, even after it has closed the connection. */
  @Test
  void nothingIsDoneForARequestBehindTheEndOfItsConnection() throws IOException {
    long before = entries();
    String last = "GET /parley/ HTTP/1.1\nHost: localhost\nConnection: close\n\n";
    String append =
        "POST BASE/log/entries HTTP/1.1\nHost: x\nContent-Type: text/plain\nContent-Length: 1\n\nx";
    try (Socket socket = api.begin(last + append.repeat(20))) {
      ApiClient.awaitClosed(socket);
    }
    api.post("/log/entries", "text/plain", "the only one").is(201);
    assertEquals(before + 1, entries());
  }

  /** On Payara each of these keeps 90 KiB of heap while its connection is open. */
  @Test
  void thousandsOfUnfinishedRequestsDoNotFillTheHeap() throws IOException {
    assumeEnoughFiles();
    String oneAndAHalf =
        "POST /x HTTP/1.1\nHost: localhost\nContent-Length: 60000\n\n%sGET /x HTTP/1.1\nX: "
            .formatted("a".repeat(60_000));
    for (int i = 0; i < STRANGERS; i++) {
      open.add(api.begin(oneAndAHalf));
      if (i % 100 == 0) {
        api.post("/log/entries", "text/plain", "one of many").is(201);
      }
    }
    api.get("/replica").is(200);
    assertTrue(server.isAlive());
  }

  /** On Payara each keeps 60 KiB of heap while it waits for its body, and after its close. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void thousandsOfAnsweredRequestsWithoutTheirBodiesDoNotFillTheHeap(boolean logsInAndStays)
      throws IOException {
    assumeEnoughFiles();
    String login = logsInAndStays ? "HEAD BASE/replica HTTP/1.1\nHost: x\n\n" : "";
    String request =
        "GET /health HTTP/1.1\nHost: localhost\n%sContent-Length: 60000\n\na"
            .formatted(("X: " + "a".repeat(70) + "\n").repeat(90));
    for (int i = 0; i < STRANGERS; i++) {
      Socket socket = api.begin(login + request);
      open.add(socket);
      assertEquals('H', socket.getInputStream().read());
      if (!logsInAndStays) {
        socket.close();
      }
    }
    api.get("/replica").is(200);
    assertFalse(server.log().contains("java.lang.OutOfMemoryError"), "the server's log");
  }

  private static void assumeEnoughFiles() {
    assumeTrue(
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
            && system.getMaxFileDescriptorCount() > 2 * STRANGERS,
        "a process may open too few files here");
  }

  private static String status(Socket socket) throws IOException {
    return new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8);
  }
}
