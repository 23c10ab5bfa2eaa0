package io.parley.it.security;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Role;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import io.parley.it.support.Tokens;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No client can take down a 512 MiB node by storing, reading or sending slowly. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Tier.FULL)
class ApiUnderPressureIT extends ApiTest {
  private static final int READERS = 12;
  private static final int SLOW = 60;
  private static final int APPENDS = 150;
  private static final int MORE_THAN_THREADS = 210;

  private static final String HEAD =
      """
      POST BASE/log/entries HTTP/1.1
      Host: x
      Content-Type: text/plain
      Content-Length: 100000

      """;

  /** The JSON that costs most per byte when parsed into objects. */
  private static final String NESTED = "[" + "[],".repeat(87_000) + "[]]";

  /** Each append would wait for 20 s if slow senders held the server's threads. */
  @Test
  @Order(1)
  @Timeout(
      value = Eventually.DEADLINE_MINUTES,
      unit = TimeUnit.MINUTES,
      threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void readersOfLargePagesAndSlowSendersTakeNoMemoryAndHoldUpNobody() throws Exception {
    Socket stalled = api.begin(HEAD + "and no more");
    for (int i = 0; i < 40; i++) {
      api.post("/log/entries", JSON, NESTED).is(201);
    }
    AtomicBoolean done = new AtomicBoolean();
    AtomicInteger pages = new AtomicInteger();
    ExecutorService threads = Executors.newFixedThreadPool(READERS);
    ScheduledExecutorService beat = Executors.newSingleThreadScheduledExecutor();
    List<Socket> slow = new CopyOnWriteArrayList<>();
    try {
      List<CompletableFuture<Void>> readers = new ArrayList<>();
      for (int i = 0; i < READERS; i++) {
        readers.add(CompletableFuture.runAsync(() -> read(done, pages), threads));
      }
      for (int i = 0; i < SLOW; i++) {
        // Every second sender is unauthenticated and keeps sending after the refusal.
        slow.add(api.begin(i % 2 == 0 ? HEAD : HEAD.replace("Host: x", "Host: localhost")));
      }
      var _ =
          beat.scheduleWithFixedDelay(() -> slow.replaceAll(this::trickle), 1, 1, TimeUnit.SECONDS);
      long greatest = 0;
      for (int i = 0; i < APPENDS; i++) {
        long begin = System.nanoTime();
        api.post("/log/entries", "text/plain", "one of many").is(201);
        greatest = Math.max(greatest, System.nanoTime() - begin);
      }
      Eventually.eventually("pages are read", pages::get, count -> count >= READERS);
      done.set(true);
      readers.forEach(CompletableFuture::join);
      System.out.printf(
          "Appends beside %d readers and %d slow senders: the slowest took %d ms%n",
          READERS, SLOW, TimeUnit.NANOSECONDS.toMillis(greatest));
    } finally {
      done.set(true);
      threads.shutdown();
      beat.shutdownNow();
      for (Socket socket : slow) {
        socket.close();
      }
    }
    assertCutOff(stalled);
    assertTrue(server.isAlive());
    assertFalse(server.log().contains("java.lang.OutOfMemoryError"), "the server's log");
  }

  private static void assertCutOff(Socket stalled) throws IOException {
    try (stalled) {
      String answer = new String(stalled.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(answer.isEmpty() || answer.startsWith("HTTP/1.1 4"), answer);
    } catch (SocketException e) {
      // A reset cuts it off, too.
    }
  }

  /**
   * The server answers these before Parley sees them. A request that held a thread would leave none
   * for the last ones.
   */
  @ParameterizedTest
  @Order(1)
  @ValueSource(
      strings = {
        "/parley",
        "/parley/page",
        "/parley/api/v1/../../page",
        "/health/live",
        "//health",
        "/openapi"
      })
  void aStrangersUnfinishedFormHoldsNoThread(String path) throws IOException {
    String request =
        """
        POST %s HTTP/1.1
        Host: localhost
        Content-Type: application/x-www-form-urlencoded
        Content-Length: 9000

        a"""
            .formatted(path);
    List<Socket> strangers = new ArrayList<>();
    ScheduledExecutorService beat = Executors.newSingleThreadScheduledExecutor();
    try {
      for (int i = 0; i < MORE_THAN_THREADS; i++) {
        Socket stranger = api.begin(request);
        strangers.add(stranger);
        var _ = beat.scheduleWithFixedDelay(() -> drip(stranger), 2, 2, TimeUnit.SECONDS);
        assertEquals('H', stranger.getInputStream().read());
      }
      api.get("/replica").is(200);
    } finally {
      beat.shutdownNow();
      for (Socket socket : strangers) {
        socket.close();
      }
    }
  }

  private static void drip(Socket socket) {
    try {
      socket.getOutputStream().write('x');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Member names cost the most heap to validate. The line is refused only after that. */
  @Test
  @Order(2)
  void largeBodiesThatArriveTogetherFitInTheHeap() throws IOException {
    StringBuilder line = new StringBuilder("{\"op\":\"append\",\"json\":1");
    for (int i = 0; line.length() < 4_000_000; i++) {
      line.append(",\"_").append(Integer.toString(i, 36)).append("\":0");
    }
    Set<Integer> statuses = ConcurrentHashMap.newKeySet();
    someAtOnce(
        Collections.nCopies(24, bytes(line + "}\n")),
        body -> statuses.add(api.call("POST", "/batch", body, "Content-Type", LINES).status()));
    statuses.remove(503);
    assertEquals(Set.of(400), statuses);
    assertFalse(server.log().contains("java.lang.OutOfMemoryError"), "the server's log");
  }

  /** Each line is refused with a long answer, and each batch waits for a node that is not there. */
  @Test
  @Order(2)
  void batchesThatWaitForOtherNodesAreBoundedAndLeaveRoomForOtherUsers() {
    // Seven of them fill a share of 512 MiB.
    byte[] batch = bytes("{\"op\":\"increment\",\"name\":\"events\"}\n".repeat(7000));
    Set<Integer> statuses = ConcurrentHashMap.newKeySet();
    String other = Tokens.good(Role.WRITER);
    eventually(
        "a batch is refused",
        () -> {
          someAtOnce(
              Collections.nCopies(12, batch),
              body -> {
                int status =
                    api.call(
                            "POST",
                            "/batch?atomic=false",
                            body,
                            "Content-Type",
                            LINES,
                            "Parley-Nodes",
                            "2",
                            "Prefer",
                            "wait=2")
                        .status();
                if (statuses.add(status) && status == 503) {
                  statuses.add(
                      api.call(
                              "POST",
                              "/batch?atomic=false",
                              body,
                              "Content-Type",
                              LINES,
                              Admin.HEADER,
                              other)
                          .status());
                }
              });
          return statuses;
        },
        seen -> !seen.equals(Set.of(202)));
    assertEquals(Set.of(200, 202, 503), statuses);
    eventually(
        "the room is back",
        () -> api.call("POST", "/batch?atomic=false", batch, "Content-Type", LINES).is(200));
  }

  /** Relies on the first test's entries, which overflow any connection's buffers. */
  @Test
  @Order(2)
  void aStreamThatNobodyReadsIsCutOffAndGivesItsPlaceBack() throws Exception {
    try (OpenStreams streams = new OpenStreams(api)) {
      streams.leaveOnePlace();
      Socket silent = eventually("the last place", streams::openSilent, Optional::isPresent).get();
      eventually("its place is free again", streams::openIdle, opened -> opened);
      ApiClient.awaitClosed(silent);
    }
  }

  /** Relies on the first test's entries, too. */
  @Test
  @Order(3)
  void aStreamThatNobodyReadsKeepsNoApplicationFromEnding() throws Exception {
    try (Socket silent = api.begin(OpenStreams.FROM_START)) {
      assertEquals('H', silent.getInputStream().read());
      CompletableFuture.runAsync(() -> server.deployments().undeploy("parley.war"))
          .get(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }
  }

  /** Expects whole pages, or 503 if the readers together would use too much memory. */
  private void read(AtomicBoolean done, AtomicInteger pages) {
    while (!done.get()) {
      ApiClient.Answer page = api.get("/log/entries?limit=1000");
      if (page.status() == 200) {
        assertTrue(page.body().length > NESTED.length(), "bytes: " + page.body().length);
        pages.incrementAndGet();
      } else {
        assertEquals(503, page.status(), page::text);
      }
    }
  }

  /** Reconnects if the server has rightly cut the sender off. */
  private Socket trickle(Socket socket) {
    try {
      socket.getOutputStream().write('x');
      return socket;
    } catch (IOException e) {
      try {
        return api.begin(HEAD);
      } catch (IOException refused) {
        return socket;
      }
    }
  }
}
