package io.parley.api.tlog;

import static io.parley.api.tlog.SigningNode.assertRefused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.api.tlog.ReceiptRequest.Query;
import io.parley.gossip.Peer;
import io.parley.merkle.Hash;
import io.parley.replica.Absence;
import io.parley.tlog.ProvedEntry;
import io.parley.tlog.Receipt;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiptRequestTest {
  private static final Query DEFAULTS = new Query(null, null, null);

  private final SigningNode node = new SigningNode();
  private final Map<Duration, FutureTask<?>> timers = new HashMap<>();
  private Caller caller = new Caller("bob", Set.of(Role.READER), () -> true);

  private ReceiptRequest request(long sequence, Query query) {
    return new ReceiptRequest(
        node.logs, caller, node.origin.toString(), Long.toString(sequence), query);
  }

  private ProvedEntry proved(long sequence, Query query) {
    return Receipt.parse(new String(request(sequence, query).read(), UTF_8))
        .verify(node.policy("none"));
  }

  private Future<?> await(Query query) {
    return ReceiptWait.start(
        request(7, query),
        node,
        (delay, task) -> timers.computeIfAbsent(delay, _ -> new FutureTask<>(task, null)));
  }

  private void assertEnded(Future<?> wait) {
    assertTrue(wait.isDone());
    assertEquals(List.of(), node.listeners);
    assertTrue(timers.values().stream().allMatch(Future::isDone));
  }

  @Test
  void aReceiptProvesPayloadStreamAndWriter() {
    node.publish(node.head(290, "n1", "n2"));
    for (int sequence : List.of(0, 255, 256, 289)) {
      ProvedEntry entry = proved(sequence, DEFAULTS);
      assertEquals("order " + sequence, new String(entry.payload(), UTF_8));
      assertEquals("orders", entry.leaf().stream());
      assertEquals("ann", entry.writer());
    }
    assertRefused("not-signed", "/290 yet; retry", () -> proved(290, DEFAULTS));
    assertRefused("unknown-name", "from 0 to 299", () -> request(300, DEFAULTS));
  }

  @Test
  void anEntryWithoutABodyIsProvedUntilItIsCut() {
    node.publish(node.head(300, "n1"));
    ReceiptRequest waiting = request(7, new Query(null, null, "false"));
    node.cutFirstTile();
    node.dropBody(256, new Absence(Absence.Cause.EXPIRED, 1, null));
    node.dropBody(257, new Absence(Absence.Cause.ERASED, 1, "asked"));
    assertNull(proved(256, DEFAULTS).payload());
    assertNull(proved(257, new Query(null, null, "true")).key());
    assertEquals("k", proved(258, DEFAULTS).key());
    assertRefused("expired", "256", () -> request(255, DEFAULTS));
    assertRefused("expired", "256", waiting::read);
  }

  @Test
  void theBodyIsLeftOutOnRequestAndForAuditors() {
    node.publish(node.head(300, "n1"));
    assertNull(proved(7, new Query(null, null, "FALSE")).payload());
    caller = new Caller("bob", Set.of(Role.AUDITOR, Role.MONITOR), () -> true);
    assertNull(proved(7, DEFAULTS).payload());
    assertNull(proved(7, DEFAULTS).writer());
    assertRefused("forbidden", "parley-reader", () -> request(7, new Query(null, null, "true")));
  }

  @Test
  void aReceiptNeedsTheRightToItsStreamEvenWithoutABody() {
    node.publish(node.head(300, "n1"));
    caller =
        new Caller(
            "bob", Set.of(Role.AUDITOR), RightsFormat.parse("readStreams=other"), () -> true);
    assertRefused("forbidden", "may not read", () -> request(7, DEFAULTS));
    caller =
        new Caller(
            "bob", Set.of(Role.READER), RightsFormat.parse("readStreams=orders"), () -> true);
    assertEquals("k", proved(7, DEFAULTS).key());
  }

  @Test
  void theWritersHeadIsUsedUnlessItHasTooFewWitnesses() {
    node.publish(node.head(10, "n1", "n2"), node.head(20, "n2", "n2", "n3"));
    assertEquals(10, proved(7, DEFAULTS).signed().head().size());
    assertEquals(20, proved(7, new Query("2", null, null)).signed().head().size());
    assertRefused("not-signed", "2 of 3 witnesses", () -> proved(15, new Query("3", null, null)));
  }

  @Test
  void aReceiptThatDoesNotLeadToTheRootIsNotSent() {
    node.publish(node.head(300, "n1"));
    node.tiles = (origin, tile) -> Collections.nCopies(tile.width(), Hash.sha256(new byte[1]));
    assertRefused("replication", "does not match", () -> request(7, DEFAULTS).read());
  }

  @ParameterizedTest
  @CsvSource({
    "-1,,,,sequence",
    "7,-1,,,witnesses",
    "7,99999999999,,,witnesses",
    "7,,soon,,wait",
    "7,,-PT1S,,wait",
    "7,,,no,payload"
  })
  void aBadParameterIsNamed(
      long sequence, String witnesses, String wait, String payload, String name) {
    assertRefused(
        "invalid-request",
        name + ": got",
        () -> request(sequence, new Query(witnesses, wait, payload)));
  }

  @Test
  void aWaitEndsWhenAllLivePeersHaveCosigned() {
    node.peers.put("n3", Peer.State.STALE);
    node.peers.put("keyless", Peer.State.LIVE);
    Future<?> wait = await(DEFAULTS);
    node.publish(node.head(7, "n1", "n2"), node.head(8, "n1"));
    assertFalse(wait.isDone());
    node.publish(node.head(8, "n1", "n2"));
    assertEnded(wait);
  }

  @Test
  void aSlowPeerIsAwaitedOnlyBriefly() {
    Future<?> wait = await(DEFAULTS);
    assertEquals(Set.of(Duration.ofSeconds(5)), timers.keySet());
    node.publish(node.head(8, "n1", "n2"));
    timers.get(ReceiptWait.COSIGNING).run();
    assertEnded(wait);
  }

  @Test
  void requiredWitnessesAreAwaitedUntilTheTimeoutWhichIsLimited() {
    node.publish(node.head(8, "n1", "n2"));
    Future<?> wait = await(new Query("2", "1h", null));
    assertFalse(wait.isDone());
    assertEquals(Set.of(Duration.ofSeconds(25)), timers.keySet());
    timers.values().forEach(FutureTask::run);
    assertEnded(wait);
    assertEnded(await(new Query("1", null, null)));
  }
}
