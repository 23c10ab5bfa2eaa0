package io.parley.archive.store;

import static io.parley.archive.store.ObjectStoreContract.ONE;
import static io.parley.archive.store.ObjectStoreContract.assertEveryCallFails;
import static io.parley.archive.store.ObjectStoreContract.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.parley.Program;
import io.parley.archive.ObjectStore;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers that SeaweedFS does not give, from a mock on loopback. */
@NullMarked
@Timeout(value = 100, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class S3StoreTest {
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final InetSocketAddress LOOPBACK =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private final List<Runnable> cleanUp = new ArrayList<>();
  private final Set<String> objects = ConcurrentHashMap.newKeySet();
  private volatile HttpHandler handler = this::behave;
  private volatile String ignoredHeader = "";
  private volatile String matchingTag = "\"tag\"";

  @AfterEach
  void stop() {
    ended.complete(true);
    cleanUp.forEach(Runnable::run);
    threads.shutdownNow();
  }

  private S3Store open() throws IOException {
    return open(HttpServer.create(LOOPBACK, 0), Duration.ofMinutes(1));
  }

  /** The store has passed its check, unless a header is ignored. */
  private S3Store open(HttpServer server, Duration timeout) {
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            handler.handle(exchange);
          }
        });
    server.setExecutor(threads);
    server.start();
    URI endpoint =
        URI.create(
            (server instanceof HttpsServer ? "https" : "http")
                + "://127.0.0.1:"
                + server.getAddress().getPort());
    S3Store store =
        new S3Store(
            S3Options.of("s3://bucket/p/", endpoint, "us-east-1", "key", "secret", true, timeout));
    cleanUp.add(store::close);
    cleanUp.add(() -> server.stop(0));
    if (ignoredHeader.isEmpty()) {
      Eventually.eventually("the check passes", store::check);
    }
    return store;
  }

  private void behave(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    Function<String, String> header =
        name -> name.equals(ignoredHeader) ? null : exchange.getRequestHeaders().getFirst(name);
    exchange.getResponseHeaders().set("ETag", "\"tag\"");
    switch (exchange.getRequestMethod()) {
      case "PUT" -> {
        boolean taken = !objects.add(path) && header.apply("If-None-Match") != null;
        String tag = header.apply("If-Match");
        answer(exchange, taken || (tag != null && !tag.equals(matchingTag)) ? 412 : 200, "");
      }
      case "DELETE" -> answer(exchange, objects.remove(path) ? 204 : 404, "");
      default -> answer(exchange, 200, page(null));
    }
  }

  private static void answer(HttpExchange exchange, int status, String body) throws IOException {
    exchange.getRequestBody().readAllBytes();
    // Spares the delayed acknowledgement on a kept connection.
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
    if (!body.isEmpty()) {
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static String page(@Nullable String next, String... keys) {
    return "<ListBucketResult><IsTruncated>%s</IsTruncated>%s%s</ListBucketResult>"
        .formatted(
            next != null,
            next == null ? "" : "<NextContinuationToken>" + next + "</NextContinuationToken>",
            Stream.of(keys)
                .map(key -> "<Contents><Key>p/" + key + "</Key></Contents>")
                .collect(Collectors.joining()));
  }

  private void refuse(int status, String code) {
    handler =
        exchange -> {
          exchange.getResponseHeaders().set("x-amz-bucket-region", "eu-west-1");
          answer(
              exchange,
              status,
              code.isEmpty() ? "Not here" : "<Error><Code>" + code + "</Code></Error>");
        };
  }

  @ParameterizedTest
  @CsvSource({
    "301, PermanentRedirect, 'wrong region us-east-1, the bucket is in eu-west-1'",
    "400, AuthorizationHeaderMalformed, the bucket is in eu-west-1",
    "400, ExpiredToken, session token",
    "401, Unauthorized, the credentials are wrong",
    "403, AccessDenied, lack this right",
    "403, QuotaExceeded, the store is full",
    "404, NoSuchBucket, the bucket bucket does not exist",
    "404, '', the endpoint does not serve this bucket",
    "501, NotImplemented, conditional writes",
    "507, XMinioStorageFull, the store is full"
  })
  void namesTheCause(int status, String code, String problem) throws IOException {
    S3Store store = open();
    refuse(status, code);
    assertEveryCallFails(problem, store);
  }

  @ParameterizedTest
  @CsvSource({"404, NoSuchKey", "409, ConditionalRequestConflict", "412, PreconditionFailed"})
  void aLostRaceIsNoError(int status, String code) throws IOException {
    S3Store store = open();
    refuse(status, code);
    assertFalse(store.put("a", ONE, "\"tag\""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"If-Match", "If-None-Match"})
  void writesNothingToAStoreThatIgnoresACondition(String header) throws IOException {
    ignoredHeader = header;
    S3Store store = open();
    assertFails("the store ignores", store::check);
    assertFails("the store ignores", () -> store.put("a", ONE, null));
    assertEquals(Set.of(), objects);
  }

  /** Ceph's gateway and DigitalOcean Spaces send a quoted ETag, and match only a bare one. */
  @ParameterizedTest
  @ValueSource(strings = {"tag", "\"tag\""})
  void sendsTheFormOfETagThatTheStoreMatches(String form) throws IOException {
    matchingTag = form;
    S3Store store = open();
    assertTrue(store.put("a", ONE, null));
    assertTrue(store.put("a", ONE, store.get("a").orElseThrow().tag()));
    assertFalse(store.put("a", ONE, "\"other\""));
  }

  @Test
  void writesNothingToAStoreThatMatchesNeitherForm() throws IOException {
    ignoredHeader = "none";
    matchingTag = "other";
    S3Store store = open();
    assertFails("refuses If-Match with the right ETag", () -> store.put("a", ONE, null));
    assertEquals(Set.of(), objects);
  }

  @Test
  void sendsPlainBytesWithAnMd5AndRetries() throws IOException {
    S3Store store = open();
    List<Headers> sent = new CopyOnWriteArrayList<>();
    handler =
        exchange -> {
          sent.add(exchange.getRequestHeaders());
          answer(exchange, sent.size() == 1 ? 500 : 200, "");
        };
    assertTrue(store.put("a", ONE, null));
    assertEquals("1", sent.get(1).getFirst("Content-Length"));
    assertEquals("VaVACK0bpYmqIQ0mKcHfQQ==", sent.get(1).getFirst("Content-MD5"));
    assertEquals(
        List.of(),
        sent.get(1).keySet().stream()
            .filter(name -> name.matches("(?i).*(checksum|trailer|expect|content-encoding).*"))
            .toList());
  }

  @Test
  void followsShortAndEmptyPages() throws IOException {
    S3Store store = open();
    handler =
        exchange -> {
          String query = exchange.getRequestURI().getQuery();
          answer(
              exchange,
              200,
              query.contains("token=2")
                  ? page(null, "b")
                  : query.contains("token=1") ? page("2") : page("1", "", "!probe-1", "a"));
        };
    assertEquals(List.of("a", "b"), store.list("", "", 5));
    handler = exchange -> answer(exchange, 200, page("1"));
    assertFails("does not advance", () -> store.list("", "", 5));
  }

  @Test
  void aWebPageIsNoEmptyBucket() throws IOException {
    S3Store store = open();
    handler = exchange -> answer(exchange, 200, "<html><body>Welcome</body></html>");
    assertFails("no valid S3 answer", store::check);
    assertFails("no valid S3 answer", () -> store.get("a"));
  }

  @ParameterizedTest
  @CsvSource({"10, EOF", "9000000, larger than 8 MiB"})
  void refusesATruncatedOrOversizedObject(int length, String problem) throws IOException {
    S3Store store = open();
    handler =
        exchange -> {
          exchange.sendResponseHeaders(200, length);
          exchange.getResponseBody().write(1);
          exchange.getResponseBody().flush();
        };
    assertFails(problem, () -> store.get("a"));
  }

  @Test
  void stalledCallsEnd() throws IOException {
    assertStallsEnd(open(HttpServer.create(LOOPBACK, 0), SHORT));
  }

  @Test
  @Tag("full")
  void stalledCallsEndOverTls(@TempDir Path folder) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
    Collections.addAll(
        command,
        "-genkeypair -keyalg EC -dname CN=s3 -ext san=ip:127.0.0.1 -keystore keys -storepass secret"
            .split(" "));
    Program.output(folder, command.toArray(String[]::new));
    KeyStore keys = KeyStore.getInstance(folder.resolve("keys").toFile(), "secret".toCharArray());
    KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
    own.init(keys, "secret".toCharArray());
    TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
    trusted.init(keys);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
    SSLSocketFactory usual = HttpsURLConnection.getDefaultSSLSocketFactory();
    cleanUp.add(() -> HttpsURLConnection.setDefaultSSLSocketFactory(usual));
    HttpsURLConnection.setDefaultSSLSocketFactory(tls.getSocketFactory());
    HttpsServer server = HttpsServer.create(LOOPBACK, 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    assertStallsEnd(open(server, SHORT.multipliedBy(3)));
  }

  private void assertStallsEnd(S3Store store) {
    handler = exchange -> ended.join();
    assertFails("did not answer within", () -> store.get("a"));
    // More than the sockets' buffers take.
    assertFails(
        "did not answer within", () -> store.put("a", new byte[ObjectStore.MAX_BYTES], null));
    handler =
        exchange -> {
          exchange.sendResponseHeaders(200, ObjectStore.MAX_BYTES);
          while (!ended.isDone()) {
            exchange.getResponseBody().write(' ');
            exchange.getResponseBody().flush();
            // A trickle that no read timeout notices.
            LockSupport.parkNanos(SHORT.toNanos() / 10);
          }
        };
    assertFails("did not answer within", () -> store.get("a"));
    assertFails("did not answer within", () -> store.list("", "", 1));
    assertFalse(Thread.interrupted());
  }

  @ParameterizedTest
  @CsvSource({
    "s3://, http://127.0.0.1, bucket: got",
    "s3://bucket/a b, http://127.0.0.1, prefix: got",
    "s3://bucket, localhost:9000, endpoint: got",
    "s3://key:hun/ter2@bucket, http://127.0.0.1, must not contain credentials",
    "s3://bucket, http://key:hunter2@127.0.0.1, must not contain credentials"
  })
  void refusesBadOptions(String url, URI endpoint, String problem) {
    String message =
        assertThrows(
                IllegalArgumentException.class,
                () -> S3Options.of(url, endpoint, "auto", "key", "hunter2", true, SHORT))
            .getMessage();
    assertTrue(message.contains(problem) && !message.contains("ter2"), message);
  }
}
