package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.api.ApiClient.Answer;
import io.parley.it.server.Server;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Base class for tests of valid and invalid API calls to one node. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag("product")
public abstract class ApiTest {
  public static final String JSON = "application/json";
  public static final String LINES = "application/x-ndjson";

  /** A unique name for this run, because the node may hold data from other tests. */
  public static final String RUN = "api-" + UUID.randomUUID();

  @ArquillianResource private ContainerController containers;

  public Server server;
  public ApiClient api;

  @BeforeEach
  void theNodeIsReady() throws Exception {
    ApiServer running = ApiServer.running(containers);
    server = running.server();
    api = running.client();
  }

  public static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Makes a call for each item, some at the same time. */
  public static <T> void someAtOnce(List<T> all, Consumer<T> call) {
    ExecutorService threads = Executors.newFixedThreadPool(16);
    try {
      CompletableFuture.allOf(
              all.stream()
                  .map(one -> CompletableFuture.runAsync(() -> call.accept(one), threads))
                  .toArray(CompletableFuture[]::new))
          .join();
    } finally {
      threads.shutdown();
    }
  }

  /** The node has settings for a cluster of three, so retention and closings wait for two more. */
  public void removeAbsentMembers() {
    for (String peer : List.of("n2", "n3")) {
      api.call("PUT", "/peers/" + peer, null).is(200);
      api.call("DELETE", "/peers/" + peer, null).is(200);
    }
  }

  /** A new node checks no floor until it has caught up with all of its peers. */
  public void enableFloors() {
    removeAbsentMembers();
    String path = "/counters/" + RUN + ".empty/decrements";
    eventually(
        "it checks floors",
        () -> api.call("POST", path, bytes("{\"atLeast\":0}"), "Content-Type", JSON).status(),
        status -> status != 503);
  }

  /** How many entries the node's log has. */
  public long entries() {
    return api.get("/stats")
        .is(200)
        .json()
        .getJsonObject("log")
        .getJsonNumber("entries")
        .longValue();
  }

  /** Asserts that conditional reads with this tag follow RFC 9110, section 13.2.2. */
  void assertConditionsHold(String path, String tag) {
    record Read(int status, List<String> headers) {}
    String date = "Fri, 01 Jan 2100 00:00:00 GMT";
    List<String> wrong = new ArrayList<>();
    String whole = api.call("HEAD", path, null).header("Content-Length");
    for (Read read :
        List.of(
            new Read(200, List.of()),
            new Read(200, List.of("If-Match", "*")),
            new Read(200, List.of("If-Match", "\"x\", " + tag)),
            new Read(200, List.of("If-Match", "\"x\"", "If-Match", tag)),
            new Read(200, List.of("If-None-Match", "\"x\"")),
            new Read(200, List.of("If-Match", tag, "If-None-Match", "W/\"x\"")),
            new Read(200, List.of("If-Modified-Since", date)),
            new Read(200, List.of("If-Unmodified-Since", "Thu, 01 Jan 1970 00:00:00 GMT")),
            new Read(304, List.of("If-None-Match", tag)),
            new Read(304, List.of("If-None-Match", "*")),
            new Read(304, List.of("If-None-Match", "\"x\", W/" + tag)),
            new Read(304, List.of("If-None-Match", "\"x\"", "If-None-Match", tag)),
            new Read(304, List.of("If-Match", tag, "If-None-Match", tag)),
            new Read(304, List.of("If-None-Match", tag, "Range", "bytes=0-0")),
            new Read(412, List.of("If-Match", "\"x\"")),
            new Read(412, List.of("If-Match", "W/" + tag)),
            new Read(412, List.of("If-Match", "\"x\"", "If-None-Match", tag)),
            new Read(412, List.of("If-Match", "\"x\"", "Range", "bytes=0-0")),
            new Read(412, List.of("If-Match", "\"x\"", "Range", "bytes=0-0", "If-Range", tag)),
            new Read(400, List.of("If-Match", "x")),
            new Read(400, List.of("If-None-Match", "x")))) {
      for (String method : List.of("GET", "HEAD")) {
        Answer answer = api.call(method, path, null, read.headers().toArray(String[]::new));
        boolean tagged = read.status() >= 400 || tag.equals(answer.header("ETag"));
        String length = answer.header("Content-Length");
        // A 304 has the same Content-Length as the 200, or none (RFC 9110, 8.6).
        boolean fits = read.status() != 304 || length == null || length.equals(whole);
        if (answer.status() != read.status() || !tagged || !fits) {
          wrong.add(
              "%s %s -> %d %s %s"
                  .formatted(method, read, answer.status(), answer.header("ETag"), length));
        }
      }
    }
    assertEquals(List.of(), wrong);
  }

  /** Describes the fault in a problem response, or returns null if it is correct. */
  public static String fault(Answer answer, int status, String type) {
    String got = answer.status() + " " + answer.text();
    if (answer.status() != status
        || !"application/problem+json".equals(answer.header("Content-Type"))) {
      return got;
    }
    JsonObject problem = answer.json();
    boolean right =
        problem.getString("type").equals("urn:parley:problem:" + type)
            && problem.getInt("status") == status
            && !problem.getString("title").isEmpty()
            && problem.getString("detail").length() > 10
            && problem.getString("instance").startsWith("/parley/api/v1");
    return right ? null : got;
  }
}
