package io.parley.node.head;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.head.HeadSignature.Role;
import io.parley.head.NodeKeys;
import io.parley.merkle.Hash;
import io.parley.node.config.WitnessSettings;
import io.parley.node.head.MockWitness.Reply;
import io.parley.tlog.VerifierKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OutsideWitnessesTest {
  private static final Origin LOG = WitnessedNode.LOG;
  private static final Origin EARLIER = Origin.parse("n1~0000000000000001");
  private static final Duration NEVER = Duration.ofHours(1);
  private static final Duration SOON = Duration.ofMillis(2);

  private final WitnessedNode node = new WitnessedNode();
  private MockWitness a;
  private MockWitness b;
  private Head first;

  @BeforeEach
  void registerALog() throws Exception {
    a = new MockWitness("a.example");
    b = new MockWitness("b.example");
    first = node.sign(LOG, 3);
    a.register(vkey(first));
    b.register(vkey(first));
  }

  @AfterEach
  void closingEndsAllThreads() {
    node.close();
    eventually(
        "no thread is left", () -> assertFalse(node.threads.stream().anyMatch(Thread::isAlive)));
    a.close();
    b.close();
  }

  @Test
  void eachOwnHeadIsSubmittedOnceWithItsProof() {
    a.register(vkey(node.sign(Origin.parse("n2~0000000000000001"), 5)));
    node.start(a.setting(), NEVER, NEVER);
    await(first, a);
    for (int size : List.of(4, 256, 700)) {
      await(node.sign(LOG, size), a);
    }
    assertEquals(List.of(200, 200, 200, 200), a.statuses);
    assertEquals(0, node.status(0).pendingLogs());
    assertNotNull(node.status(0).lastSuccess());
    assertNull(node.status(0).error());
  }

  @Test
  void aWitnessWhoseLastHeadIsPrunedIsNamedAndRejoinsAfterAReset() {
    node.start(a.setting(), NEVER, SOON);
    await(first, a);
    node.prunedTiles = 1;
    Head later = node.sign(LOG, 300);
    awaitError(0, "last cosigned 3 entries, and retention has pruned");
    a.forget();
    await(later, a);
  }

  @Test
  void withoutWitnessesNoThreadStarts() {
    node.start("", NEVER, NEVER);
    assertEquals(List.of(), node.threads);
  }

  @Test
  void aRestartedNodeSendsOnlyNewHeadsAndLearnsTheOldSize() {
    node.start(a.setting(), NEVER, NEVER);
    await(first, a);
    node.start(a.setting(), NEVER, NEVER);
    await(node.sign(LOG, 10), a);
    a.forget();
    await(node.sign(LOG, 11), a);
    assertEquals(List.of(200, 409, 200, 409, 200), a.statuses);
  }

  @Test
  void aSlowWitnessGetsTheSameHeadsAsAFastOneUnderConstantWrites() {
    b.hold();
    node.start(both(), NEVER, NEVER);
    Head round = first;
    for (int size = 10; size <= 30; size += 10) {
      await(round, a);
      node.sign(LOG, size - 1);
      Head latest = node.sign(LOG, size);
      b.release(1);
      await(round, b);
      round = latest;
    }
    await(round, a);
    assertEquals(
        List.of(3L, 3L, 10L, 10L, 20L, 20L, 30L),
        node.cosigned.stream().map(Head::size).sorted().toList());
  }

  @Test
  void aLateCosignatureJoinsThoseOfThePeers() {
    a.hold();
    node.start(a.setting(), NEVER, NEVER);
    eventually("the request is open", () -> assertTrue(a.isHolding()));
    node.publish(new NodeKeys("n2", new byte[32]).sign(first, Role.PEER, 1));
    node.sign(LOG, 4);
    a.release(1);
    await(first, a);
    assertEquals(List.of("a.example", "parley/witness/n2"), node.cosigned.get(0).witnesses());
  }

  @Test
  void aWitnessThatHangsIsLeftBehindAndRejoins() {
    b.hold();
    node.start(both(), Duration.ofMillis(500), SOON);
    await(node.sign(LOG, 4), a);
    awaitError(1, "timed out");
    Head latest = node.sign(LOG, 5);
    await(latest, a);
    b.release(1_000_000);
    await(latest, b);
    assertNull(node.status(1).error());
  }

  @Test
  void theRetryOfAFailingWitnessIsNotWaitedFor() {
    b.fault = reply -> new Reply(503, "");
    node.start(both(), NEVER, SOON);
    awaitError(1, "503");
    b.hold();
    eventually("the retry hangs", () -> assertTrue(b.isHolding()));
    await(node.sign(LOG, 4), a);
    await(node.sign(LOG, 5), a);
  }

  @Test
  void newHeadsDoNotShortenTheBackoff() {
    b.fault = reply -> new Reply(429, "");
    node.start(both(), NEVER, NEVER);
    awaitError(1, "429");
    node.sign(EARLIER, 1);
    for (int size = 4; size < 10; size++) {
      await(node.sign(LOG, size), a);
    }
    assertEquals(List.of(429), b.statuses);
    assertEquals(2, node.status(1).pendingLogs());
  }

  @ParameterizedTest
  @ValueSource(strings = {"X-Endless: ", "Connection: close\r\nContent-Length: 60000\r\n\r\n"})
  void aResponseThatDripsIsAborted(String start) throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      node.start(
          a.vkey() + " http://127.0.0.1:" + server.getLocalPort(), Duration.ofSeconds(1), NEVER);
      try (Socket socket = server.accept()) {
        socket.getOutputStream().write(("HTTP/1.1 200 OK\r\n" + start).getBytes(UTF_8));
        eventually(
            "the node disconnects",
            () -> assertThrows(IOException.class, () -> socket.getOutputStream().write('x')));
      }
      awaitError(0, "timed out");
    }
  }

  /** The JDK drains such a body on a thread of its own, so the socket stays open. */
  @Test
  void aDrippingBodyOnAPersistentConnectionHoldsNoThreadOfTheNode() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      node.start(
          a.vkey() + " http://127.0.0.1:" + server.getLocalPort(), Duration.ofSeconds(1), NEVER);
      try (Socket socket = server.accept()) {
        socket
            .getOutputStream()
            .write("HTTP/1.1 200 OK\r\nContent-Length: 60000\r\n\r\n".getBytes(UTF_8));
        eventually(
            "no thread reads on",
            () -> {
              try {
                socket.getOutputStream().write('x');
              } catch (IOException closed) {
                // That ends the read too.
              }
              assertTrue(node.status(0).error().contains("timed out"));
              assertFalse(
                  node.threads.stream()
                      .anyMatch(thread -> thread.getState() == Thread.State.RUNNABLE));
            });
      }
    }
  }

  @Test
  void anUnknownLogBlocksNoOtherAndItsErrorSaysWhatToRegister() {
    Head unknown = node.sign(EARLIER, 2);
    node.start(a.setting(), NEVER, SOON);
    await(node.sign(LOG, 4), a);
    awaitError(0, "parley/" + EARLIER + ": The witness does not know this log");
    awaitError(0, vkey(unknown));
    assertEquals(1, node.status(0).pendingLogs());
    a.register(vkey(unknown));
    await(unknown, a);
    assertNull(node.status(0).error());
  }

  @Test
  void aNewKeyMustBeRegistered() {
    node.start(a.setting(), NEVER, SOON);
    await(first, a);
    node.keys = new NodeKeys("n1", Hash.sha256().bytes());
    Head head = node.sign(LOG, 4);
    awaitError(0, "(403); register it with the vkey " + vkey(head));
    a.register(vkey(head));
    await(head, a);
  }

  @ParameterizedTest
  @CsvSource({
    "2, 422, has cosigned 3 entries",
    "3, 422, last one (422)",
    "3, 409, last one (409)",
    "9, 422, last one (422)"
  })
  void aForkIsReported(int size, int otherRootStatus, String error) {
    a.otherRootStatus = otherRootStatus;
    node.start(a.setting(), NEVER, NEVER);
    await(first, a);
    node.sign(LOG, size, "other");
    awaitError(0, error);
    assertEquals(1, node.cosigned.size());
    assertEquals(2, a.statuses.size());
  }

  @Test
  void aBadResponseIsNamedAndGivesNoCosignature() throws Exception {
    a.time = 0;
    node.start(a.setting(), NEVER, Duration.ofNanos(200_000));
    awaitError(0, "has no time");
    String foreign = b.cosign(first.text());
    Map.of(
            "is invalid", new Reply(200, a.cosign("another\n")),
            "no cosignature by the configured key", new Reply(200, foreign),
            "not a list of cosignatures", new Reply(200, "<html>"),
            "larger than", new Reply(200, "x".repeat(70_000)),
            "status 307", new Reply(307, ""),
            "(400)", new Reply(400, ""),
            "(409)", new Reply(409, "-1\n"))
        .forEach(
            (error, bad) -> {
              a.fault = reply -> bad;
              awaitError(0, error);
            });
    assertEquals(List.of(), node.cosigned);
    assertNull(node.status(0).lastSuccess());
    a.time = 1;
    a.fault = reply -> reply.status() == 200 ? new Reply(200, foreign + reply.body()) : reply;
    await(first, a);
  }

  @Test
  void failuresOfTheNodesStoreAreRetried() {
    node.dropsCosignatures = true;
    node.start(a.setting(), NEVER, SOON);
    await(first, a);
    node.dropsCosignatures = false;
    eventually("it is submitted again", () -> assertEquals(0, node.status(0).pendingLogs()));
    node.damaged = true;
    Head head = node.sign(LOG, 5);
    awaitError(0, "A tile is damaged");
    node.damaged = false;
    await(head, a);
  }

  @Test
  void theSettingTakesPairsOfKeyAndUrl() {
    String text =
        a.vkey() + "  https://a.example/ ,\n" + b.vkey() + " http://b.example:81/w/add-checkpoint,";
    assertEquals(
        List.of(a.vkey() + " https://a.example", b.vkey() + " http://b.example:81/w"),
        WitnessSettings.WITNESSES.value(text).stream()
            .map(one -> one.key() + " " + one.url())
            .toList());
    for (String bad :
        List.of(
            a.vkey(),
            "x" + a.setting(),
            vkey(first) + " https://a.example",
            a.vkey() + " a.example",
            a.vkey() + " https://me:secret@a.example",
            a.setting() + "?secret",
            a.setting() + "," + a.setting())) {
      String error =
          assertThrows(
                  IllegalArgumentException.class, () -> WitnessSettings.WITNESSES.value(bad), bad)
              .getMessage();
      assertTrue(error.startsWith("parley.tlog.witnesses: ") && !error.contains("secret"), error);
    }
  }

  private String both() {
    return a.setting() + "," + b.setting();
  }

  private static String vkey(Head head) {
    return head.signature().key().toString();
  }

  private void await(Head head, MockWitness witness) {
    VerifierKey key = VerifierKey.parse(witness.vkey());
    eventually(
        key.name() + " cosigns " + head.size(),
        () -> node.cosigned,
        all -> all.stream().anyMatch(one -> one.text().equals(head.text()) && one.isSignedBy(key)));
  }

  private void awaitError(int witness, String part) {
    eventually(
        part, () -> String.valueOf(node.status(witness).error()), error -> error.contains(part));
  }
}
