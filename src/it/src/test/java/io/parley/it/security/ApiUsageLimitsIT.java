package io.parley.it.security;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Role;
import io.parley.it.PayaraSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.api.ApiTest;
import io.parley.it.server.Deployments;
import io.parley.it.support.Admin;
import io.parley.it.support.Tokens;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One caller must leave enough for the others, and the node must report full limits. Runs last
 * among the API tests, because it leaves more log entries than the others scan.
 */
@Tag(Tier.FULL)
class ApiUsageLimitsIT extends ApiTest {
  private static final String ABSENT = "never-there";

  /** The default limit per user. It exceeds Payara's thread count. */
  private static final int CALLS = 512;

  private Answer open(int number) {
    String body =
        "{\"id\":\"%s-%d\",\"expectedNodes\":[\"n1\",\"%s\"],\"timeout\":\"PT1H\"}"
            .formatted(RUN, number, ABSENT);
    return api.post("/checkpoints", JSON, body);
  }

  /** The other node never contributes, unlike this one, so all checkpoints stay open. */
  @Test
  @Tag(PayaraSuite.WILDFLY_ALONE)
  void thereIsRoomForSoManyOpenCheckpointsAndThenNoneUntilOneIsEnded() {
    api.call("PUT", "/peers/" + ABSENT, null).is(200);
    // Open the first checkpoints concurrently and the last ones one by one.
    int opened = 900;
    someAtOnce(IntStream.range(0, opened).boxed().toList(), i -> open(i).is(201));
    try {
      Answer answer;
      long slowest = 0;
      do {
        long begin = System.nanoTime();
        answer = open(opened++);
        slowest = Math.max(slowest, System.nanoTime() - begin);
      } while (answer.status() == 201 && opened < 2000);
      assertNull(fault(answer, 507, "limit-reached"));
      assertTrue(opened > 900, "opened: " + opened);
      System.out.printf(
          "Beside %d open checkpoints the slowest opening took %d ms%n",
          opened, slowest / 1_000_000);
      open(0).is(200);
      String first = "/checkpoints/" + RUN + "-0";
      api.call("DELETE", first, null).is(200);
      // The node remembers the aborted checkpoint, but need not keep it for long.
      api.call("DELETE", first, null);
      eventually("it is removed", () -> api.get(first), gone -> gone.status() == 404);
      open(opened).is(201);
    } finally {
      someAtOnce(
          IntStream.rangeClosed(0, opened).boxed().toList(),
          i -> api.call("DELETE", "/checkpoints/" + RUN + "-" + i, null));
      api.call("DELETE", "/peers/" + ABSENT, null).is(200);
    }
  }

  private String user(String name) {
    String body =
        "{\"password\":\"a good password\",\"roles\":[\"%s\"]}".formatted(Role.WRITER.label());
    api.call("PUT", "/users/" + name, bytes(body), "Content-Type", JSON);
    String authorization = Admin.basic(name, "a good password");
    // Log in once first. The node would refuse some concurrent calls with an unchecked password.
    api.get("/stats", Admin.HEADER, authorization).is(200);
    return authorization;
  }

  private void othersAreServed() {
    long slowest = 0;
    for (int i = 0; i < 100; i++) {
      long begin = System.nanoTime();
      api.post("/log/entries", "text/plain", "one of many").is(201);
      slowest = Math.max(slowest, System.nanoTime() - begin);
    }
    System.out.printf("Beside a flood the slowest append took %d ms%n", slowest / 1_000_000);
  }

  @Test
  void whoHasTooManyCallsOpenIsToldSoAndNobodyElse() throws Exception {
    String flooding = user("flooding");
    String call =
        "POST BASE/log/entries HTTP/1.1\nHost: localhost\nContent-Type: text/plain\n"
            + ("Content-Length: 100000\nAuthorization: " + flooding + "\n\n");
    List<Socket> open = new ArrayList<>();
    try {
      AtomicInteger tries = new AtomicInteger();
      eventually(
          "one too many",
          () -> {
            // A try takes a second, and the server ends a silent call after twenty.
            for (int i = tries.getAndIncrement() % 20 == 0 ? CALLS : 0; i > 0; i--) {
              open.add(api.begin(call));
            }
            Socket last = api.begin(call);
            open.add(last);
            return ApiClient.head(last);
          },
          head -> head.startsWith("HTTP/1.1 429") && head.contains("\r\nRetry-After: "));
      othersAreServed();
      assertTrue(
          api.get("/audit?limit=100").is(200).text().contains("\"caller\":\"flooding\""),
          "in the audit");
    } finally {
      close(open);
    }
    for (int i = 0; i < CALLS; i++) {
      api.hangUp(call);
    }
    eventually(
        "a place for a slow body",
        () -> {
          try (Socket one = api.begin(call)) {
            return ApiClient.head(one);
          }
        },
        ""::equals);
    // Each call has freed its slot, so the full number is available again.
    for (int i = 0; i < 2 * CALLS; i++) {
      eventually(
          "a place",
          () -> api.get("/stats", Admin.HEADER, flooding),
          answer -> answer.status() == 200);
    }
  }

  /** Half of the uploads are authenticated. */
  @Test
  void thousandsOfUploadsThatStandStillHoldUpNobody() throws Exception {
    String call =
        """
        POST BASE/log/entries HTTP/1.1
        Host: localhost
        Content-Type: text/plain
        Content-Length: 100000
        """;
    String known = call + "Authorization: " + user("standing") + "\n\nx";
    List<Socket> open = new ArrayList<>();
    try {
      for (int i = 0; i < 1200; i++) {
        open.add(api.begin(known));
        open.add(api.begin(call + "\nx"));
      }
      othersAreServed();
    } finally {
      close(open);
    }
  }

  @Test
  void whoHangsUpBeforeTheAnswerGivesItsPlaceBack() throws Exception {
    String hasty = user("hasty");
    String append =
        """
        POST BASE/log/entries HTTP/1.1
        Host: localhost
        Content-Type: text/plain
        Content-Length: 5
        Authorization: %s

        hello\
        """
            .formatted(hasty);
    for (int i = 0; i < 2 * CALLS; i++) {
      api.hangUp(append);
    }
    eventually(
        "a place", () -> api.get("/stats", Admin.HEADER, hasty), answer -> answer.status() == 200);
  }

  /**
   * Each page overflows the buffers of a client that reads nothing. Some servers have fewer threads
   * than one user may have calls. If that user could hold every thread, the others would wait for
   * the node's timeout, which outlasts this test.
   */
  @Test
  void whoStopsReadingHoldsUpNobodyElse() throws Exception {
    Deployments deployments = server.deployments();
    String patience = "parley.read-patience";
    List<Socket> open = new ArrayList<>();
    deployments.undeploy("parley.war");
    deployments.setProperty(patience, "PT1H");
    try {
      server.deploy();
      holdAsManyAsOneMay(open);
      othersAreServed();
    } finally {
      // Leave the setting. The timeout tests run before this class.
      close(open);
    }
  }

  @Test
  void aUserWhoExceedsTheRateIsToldWhenToComeBack() {
    Deployments deployments = server.deployments();
    Map<String, String> settings = Map.of("parley.user.rate", "1", "parley.user.burst", "20");
    deployments.undeploy("parley.war");
    settings.forEach(deployments::setProperty);
    try {
      server.deploy();
      String hasty = Tokens.good(Role.READER);
      for (int i = 0; i < 20; i++) {
        api.get("/stats", Admin.HEADER, hasty).is(200);
      }
      Answer refused =
          eventually(
              "the burst is used up",
              () -> api.get("/stats", Admin.HEADER, hasty),
              answer -> answer.status() != 200);
      assertNull(fault(refused, 429, "too-many-requests"));
      assertTrue(refused.text().contains("parley.user.rate"), refused::text);
      assertTrue(Set.of("1", "2").contains(refused.header("Retry-After")));
      api.get("/stats", Admin.HEADER, Tokens.good(Role.WRITER)).is(200);
      eventually("it may call again", () -> api.get("/stats", Admin.HEADER, hasty).is(200));
    } finally {
      deployments.undeploy("parley.war");
      settings.keySet().forEach(deployments::clearProperty);
    }
  }

  private void holdAsManyAsOneMay(List<Socket> open) throws IOException {
    String silent = user("silent");
    String end = endOfTheFeed();
    for (int i = 0; i < 5; i++) {
      byte[] entry = new byte[250_000];
      api.call("POST", "/log/entries", entry, "Content-Type", "application/octet-stream").is(201);
    }
    String call =
        "GET BASE/log/feed?corrections=false&limit=1000&after=%s HTTP/1.1\nHost: localhost\nAuthorization: %s\n\n"
            .formatted(end, silent);
    for (int i = 0; i < 100; i++) {
      open.add(api.begin(call));
    }
  }

  private String endOfTheFeed() {
    JsonObject page = api.get("/log/feed?corrections=false&limit=1000").is(200).json();
    while (page.getBoolean("more")) {
      page =
          api.get("/log/feed?corrections=false&limit=1000&after=" + page.getString("next"))
              .is(200)
              .json();
    }
    return page.getString("next");
  }

  private static void close(List<Socket> sockets) throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
