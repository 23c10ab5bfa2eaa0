package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.parley.it.Tier;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import io.parley.it.support.FeedConsumer;
import io.parley.it.support.NodeClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs syslog-ng with the configuration of its page, through a relay that can lose responses. */
@NullMarked
@Tag(Tier.DEFAULT)
class SyslogIT extends ApiTest {
  private static final Path PAGE = Path.of("src/docs/guides/syslog.md");
  private static final String SYSLOG_NG = "/usr/sbin/syslog-ng";
  private static final String PASSWORD = "the password of syslog";

  /** More than one batch. */
  private static final List<String> MESSAGES =
      IntStream.range(0, 600).mapToObj(n -> "line " + n + " says \"grüß\" in C:\\").toList();

  private final Queue<NodeClient.Answer> responses = new ConcurrentLinkedQueue<>();
  private volatile boolean losing = true;

  @TempDir Path folder;

  @Test
  void eachLineIsStoredOnceAfterLostResponsesAndARestart() throws Exception {
    assumeTrue(isInstalled(), "there is no " + SYSLOG_NG + " with the module http");
    configure();
    HttpServer relay =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    relay.createContext("/", this::relay);
    relay.start();
    try {
      String user = "{\"password\":\"" + PASSWORD + "\",\"roles\":[\"parley-writer\"]}";
      api.call("PUT", "/users/syslog", bytes(user), "Content-Type", JSON).is(201);
      runUntil(relay, () -> assertTrue(responses.stream().anyMatch(SyslogIT::isFinal)));
      responses.stream().filter(SyslogIT::isFinal).forEach(response -> response.expect(200));

      losing = false;
      runUntil(relay, () -> assertTrue(stored().containsAll(MESSAGES)));
      assertEquals(MESSAGES, stored());
      assertTrue(responses.stream().anyMatch(one -> one.body().contains("\"duplicate\":true")));
    } finally {
      relay.stop(0);
      server.client().call("DELETE", "/users/syslog", null, null);
    }
  }

  /** A busy node may ask for a retry. */
  private static boolean isFinal(NodeClient.Answer response) {
    return response.status() != 503 && response.status() != 429;
  }

  private static boolean isInstalled() throws IOException {
    if (!Files.isExecutable(Path.of(SYSLOG_NG))) {
      return false;
    }
    Process version = new ProcessBuilder(SYSLOG_NG, "--version").redirectErrorStream(true).start();
    return new String(version.getInputStream().readAllBytes(), UTF_8)
        .lines()
        .anyMatch(line -> line.matches("Available-Modules:.*[ ,]http(,.*)?"));
  }

  private void configure() throws IOException {
    Path log = folder.resolve("input.log");
    Files.write(
        log, MESSAGES.stream().map(text -> "<13>Jan  5 10:00:00 host shop: " + text).toList());
    String printed = Files.readString(PAGE).split("```conf\n", -1)[1].split("```", -1)[0];
    Files.writeString(
        folder.resolve("conf"),
        "@version: 3.38\nsource s_src { file(\"" + log + "\"); };\n" + printed);
  }

  private void runUntil(HttpServer relay, Eventually.Check done) throws Exception {
    Path output = folder.resolve("output");
    ProcessBuilder command =
        new ProcessBuilder(
                SYSLOG_NG,
                "--foreground",
                "--stderr",
                "--no-caps",
                "--cfgfile=" + folder.resolve("conf"),
                "--persist-file=" + folder.resolve("persist"),
                "--pidfile=" + folder.resolve("pid"),
                "--control=" + folder.resolve("ctl"))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    Map<String, String> environment = command.environment();
    // Without the variables that name a proxy.
    environment.clear();
    environment.put("PARLEY_URL", "http://127.0.0.1:" + relay.getAddress().getPort());
    environment.put("PARLEY_PASSWORD", PASSWORD);
    environment.put("PARLEY_BUFFER", folder.toString());
    Process process = command.start();
    try {
      eventually(
          "syslog-ng has sent its lines",
          () -> {
            if (process.isAlive()) {
              done.run();
            }
          });
      assertTrue(process.isAlive(), Files.readString(output));
      process.destroy();
      assertTrue(process.waitFor(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES), "it stopped");
    } finally {
      process.destroyForcibly();
    }
  }

  private void relay(HttpExchange exchange) throws IOException {
    try (exchange) {
      NodeClient.Answer response =
          server
              .client()
              .call(
                  exchange.getRequestMethod(),
                  server.url() + exchange.getRequestURI(),
                  exchange.getRequestHeaders().getFirst("Content-Type"),
                  new String(exchange.getRequestBody().readAllBytes(), UTF_8),
                  Admin.HEADER,
                  exchange.getRequestHeaders().getFirst(Admin.HEADER));
      responses.add(response);
      exchange.sendResponseHeaders(losing ? 504 : response.status(), -1);
    }
  }

  private List<String> stored() {
    return new FeedConsumer("stream=syslog")
        .drain(server.client()).items().stream()
            .map(item -> item.getJsonObject("json").getString("message"))
            .toList();
  }
}
