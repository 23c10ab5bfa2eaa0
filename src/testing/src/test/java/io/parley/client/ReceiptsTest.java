package io.parley.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.parley.client.testing.InMemoryCluster;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReceiptsTest {
  private final InMemoryCluster cluster = InMemoryCluster.start(3);
  private final Receipts receipts = cluster.client().receipts();
  private final Appended first = append("first");
  private final Appended second = append("second");
  private final TrustPolicy policy = receipts.suggestedPolicy();
  private final List<Runnable> cleanup = new ArrayList<>();

  @AfterEach
  void close() {
    cleanup.forEach(Runnable::run);
    cluster.close();
  }

  @Test
  void savedFilesAreVerifiedWithoutANodeEvenAfterAWindowsEditor(@TempDir Path folder)
      throws IOException {
    Path proof = folder.resolve("a.tlog-proof");
    Path trust = folder.resolve("policy");
    receipts.fetch(second).save(proof);
    policy.save(trust);
    cluster.close();
    assertEquals(second, Receipt.read(proof).verify(TrustPolicy.read(trust)).id());
    for (Path file : List.of(proof, trust)) {
      Files.writeString(file, "\uFEFF" + Files.readString(file).strip().replace("\n", " \r\n"));
    }
    assertEquals(second, Receipt.read(proof).verify(TrustPolicy.read(trust)).id());
    fails(InvalidReceiptException.class, trust.toString(), () -> Receipt.read(trust));
    fails(IllegalArgumentException.class, proof.toString(), () -> TrustPolicy.read(proof));
  }

  @Test
  void aChangedReceiptOrAnUnknownKeyFailsWithTheCause() {
    String text = receipts.fetch(second).toString();
    List<String> lines = text.lines().toList();
    byte[] extra = Base64.getDecoder().decode(lines.get(1).substring("extra ".length()));
    extra[extra.length - 1]++;
    Map.of(
            "payload",
                text.replace(lines.get(1), "extra " + Base64.getEncoder().encodeToString(extra)),
            "index", text.replace("index 1", "index 0"),
            "path", text.replace(lines.get(3), "A".repeat(43) + "="),
            "signature", text.replace("\n2\n", "\n3\n"),
            "witness", text.replaceAll("— parley/witness/.*\n", ""))
        .forEach(
            (cause, changed) ->
                fails(
                    InvalidReceiptException.class,
                    cause,
                    () -> Receipt.parse(changed).verify(policy)));
    try (InMemoryCluster other = InMemoryCluster.start(3)) {
      TrustPolicy foreign = other.client().receipts().suggestedPolicy();
      fails(InvalidReceiptException.class, "key", () -> Receipt.parse(text).verify(foreign));
    }
  }

  @Test
  void aSplitDelaysEntryAndWitnessesUntilItHeals() {
    cluster.split();
    Appended alone = append("alone");
    CompletableFuture<Receipt> witnessed = receipts.withWitnesses(2).fetchAsync(alone);
    CompletableFuture<Receipt> elsewhere = cluster.client("n2").receipts().fetchAsync(alone);
    fails(InvalidReceiptException.class, "witness", () -> receipts.fetch(alone).verify(policy));
    try (Parley hurried = cluster.connection("n1").timeout(Duration.ofSeconds(1)).connect()) {
      fails(
          UnavailableException.class,
          "0 of 1 witnesses",
          () -> hurried.receipts().withWitnesses(1).fetch(alone));
    }
    assertFalse(witnessed.isDone() || elsewhere.isDone());
    cluster.heal();
    assertEquals(2, witnessed.join().verify(policy).witnesses().size());
    assertEquals(alone, elsewhere.join().verify(policy).id());
  }

  @Test
  void aFetchMovesOnToTheNodeThatCanProveTheEntry() throws IOException {
    Receipts mixed =
        at(
            refusing(404, "unknown-name"),
            refusing(503, "not-signed"),
            node(200, receipts.fetch(first).toString()),
            node(200, receipts.fetch(second).toString()));
    assertEquals(second, mixed.fetch(second).verify(policy).id());
  }

  @Test
  void badRequestsAreRefusedWithoutRetries() {
    fails(RefusedException.class, "sequence", () -> receipts.fetch(first.origin(), -1));
    fails(IllegalArgumentException.class, "origin", () -> receipts.fetch("", 0));
    fails(IllegalArgumentException.class, "witnesses", () -> receipts.withWitnesses(-1));
  }

  @Test
  void aReceiptForAnotherEntryIsRejected() throws IOException {
    Receipts wrong = at(node(200, receipts.fetch(first).toString()));
    fails(
        InvalidReceiptException.class, "want " + first.origin() + "/1", () -> wrong.fetch(second));
    fails(InvalidReceiptException.class, "want n9~", () -> wrong.fetch("n9~0000000000000001", 0));
    Appended forked = new Appended(first.origin(), 0, first.timestamp().plusSeconds(1));
    fails(InvalidReceiptException.class, "forked", () -> receipts.fetch(forked));
  }

  @Test
  void aCopyNamesItsOriginal() throws IOException {
    String json =
        "{'origin':'n1~2','sequence':0,'timestamp':'2026-01-01T00:00:00Z','mediaType':'text/plain','text':'a','copyOf':'n1~1/5'}";
    assertEquals(Optional.of("n1~1/5"), Entry.of(json.replace('\'', '"')).copyOf());
    URI node =
        node(200, "a", "Parley-Timestamp", "2026-01-01T00:00:00Z", "Parley-Copy-Of", "n1~1%2F5");
    assertEquals(Optional.of("n1~1/5"), client(node).log().entry(first).orElseThrow().copyOf());
  }

  @Test
  void noPublicSignatureHasATypeThatTheJarRelocates() {
    assertEquals(
        List.of(),
        Stream.of(Receipts.class, Receipt.class, TrustPolicy.class, VerifiedEntry.class)
            .<Executable>flatMap(
                type ->
                    Stream.concat(Stream.of(type.getMethods()), Stream.of(type.getConstructors())))
            .map(Executable::toGenericString)
            .filter(signature -> signature.matches(".*io\\.parley\\.(?!client\\.).*"))
            .toList());
  }

  private Appended append(String text) {
    return cluster.client().log().append(text, Codec.text());
  }

  private Receipts at(URI nearest, URI... others) {
    return client(nearest, others).receipts();
  }

  private Parley client(URI nearest, URI... others) {
    Parley parley = Parley.at(nearest, others).login("a", "b").connect();
    cleanup.add(parley::close);
    return parley;
  }

  private URI refusing(int status, String type) throws IOException {
    return node(
        status,
        "{\"type\":\"urn:parley:problem:" + type + "\"}",
        "Content-Type",
        "application/problem+json");
  }

  /** A node with one response for every request. */
  private URI node(int status, String body, String... headers) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/plain");
            for (int i = 0; i < headers.length; i += 2) {
              exchange.getResponseHeaders().set(headers[i], headers[i + 1]);
            }
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
          }
        });
    server.start();
    cleanup.add(() -> server.stop(0));
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private static void fails(Class<? extends Exception> type, String cause, Callable<?> call) {
    String message = assertThrows(type, call::call, cause).getMessage();
    assertTrue(message.contains(cause), cause + " in " + message);
  }

  @Test
  void theReceiptOfAnOriginalIsOfAnotherLog() throws IOException {
    fails(RefusedException.class, "not a copy", () -> receipts.ofOriginals().fetch(first));
    String original = receipts.fetch(second).toString();
    Receipts ofCopy =
        client(node(200, original, "Parley-Timestamp", first.timestamp().toString()))
            .receipts()
            .ofOriginals();
    assertEquals(second, ofCopy.fetch(first).verify(policy).id());
    Appended replaced =
        new Appended(first.origin(), first.sequence(), first.timestamp().plusSeconds(1));
    fails(InvalidReceiptException.class, "forked", () -> ofCopy.fetch(replaced));
    Receipts stripped = client(node(200, original)).receipts().ofOriginals();
    fails(
        InvalidReceiptException.class, "no header Parley-Timestamp", () -> stripped.fetch(second));
  }

  @Test
  void aCopyNamesItsSite() throws IOException {
    URI node =
        node(
            200, "a", "Parley-Timestamp", "2026-01-01T00:00:00Z", "Parley-Writer", "site%3Aberlin");
    assertEquals(Optional.of("berlin"), client(node).log().entry(first).orElseThrow().site());
    assertEquals(Optional.empty(), cluster.client().log().entry(first).orElseThrow().site());
  }
}
