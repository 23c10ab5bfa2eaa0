package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.next;
import static io.parley.client.testing.ClientContract.refused;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Absence;
import io.parley.client.AppendOptions;
import io.parley.client.Appended;
import io.parley.client.BatchResult;
import io.parley.client.ConfirmationRequiredException;
import io.parley.client.Counter;
import io.parley.client.Counters;
import io.parley.client.Entry;
import io.parley.client.Erasure;
import io.parley.client.Erasures;
import io.parley.client.EventLog;
import io.parley.client.Maximum;
import io.parley.client.Parley;
import io.parley.client.ParleyMap;
import io.parley.client.ParleySet;
import io.parley.client.Receipts;
import io.parley.client.Register;
import io.parley.client.ReplicationLevel;
import io.parley.client.RetentionLimits;
import io.parley.client.Stored;
import io.parley.client.StreamPolicy;
import io.parley.client.StreamRetention;
import io.parley.client.StreamSummary;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The part of the contract about retention, erasure, resets and expiry. */
public interface RetentionContract extends ClientContract {
  /** Moves the clocks if it can. A test must still wait for the effect. */
  void advance(Duration time);

  private Entry entry(String node, Appended id) {
    return client(node).log().entry(id).orElseThrow();
  }

  @Test
  default void aPolicyIsSetBeforeTheFirstEntryAndReplacedWhole() {
    StreamRetention retention = client("n1").retention(name("s"));
    assertEquals(
        new StreamPolicy(
            RetentionLimits.NONE, RetentionLimits.NONE, RetentionLimits.NONE, true, List.of()),
        retention.policy());
    RetentionLimits all =
        RetentionLimits.ofAge(Duration.ofDays(30)).withEntries(5).withBytes(1L << 40);
    assertEquals(all, retention.keep(all).retention());
    retention.hardLimit(all);
    RetentionLimits age = RetentionLimits.ofAge(Duration.ofMinutes(90));
    retention.withLevel(ReplicationLevel.ALL).keep(age);
    assertEquals(
        new StreamPolicy(age, all, RetentionLimits.NONE, true, List.of()),
        client("n3").retention(name("s")).policy());
    assertEquals(
        List.of(new StreamSummary(name("s"), 0, 0, null, null, 0, 0)),
        client("n3").listStreams(name("s")));
    refused("invalid-request", () -> retention.keep(RetentionLimits.ofBytes(-1)));
    refused("invalid-request", () -> retention.keep(RetentionLimits.ofAge(Duration.ofDays(-1))));
    assertEquals(RetentionLimits.NONE, retention.hardLimit(RetentionLimits.NONE).hardLimit());
    assertEquals(RetentionLimits.NONE, retention.keep(RetentionLimits.NONE).retention());
  }

  @Test
  default void aPatternsPolicyAppliesToStreamsWithoutTheirOwn() {
    String pattern = name("audit.*");
    RetentionLimits one = RetentionLimits.ofEntries(1);
    RetentionLimits five = RetentionLimits.ofEntries(5);
    StreamRetention all = client("n1").retention(pattern).withLevel(ReplicationLevel.ALL);
    assertEquals(one, all.hardLimit(one).hardLimit());
    assertEquals(one, client("n2").retention(pattern).policy().hardLimit());

    StreamRetention future = client("n3").retention(name("audit.a"));
    assertEquals(one, future.policy().hardLimit());
    assertEquals(Optional.of(pattern), future.policy().policyFrom());
    assertEquals(Optional.empty(), future.hardLimit(five).policyFrom());
    assertEquals(Optional.of(pattern), future.inherit().policyFrom());

    all.inherit();
    assertEquals(RetentionLimits.NONE, future.policy().hardLimit());
    assertEquals(Optional.empty(), future.policy().policyFrom());
  }

  @Test
  default void aPatternAloneExpiresTheEntriesOfALaterStream() {
    client("n1").retention(name("audit.*")).hardLimit(RetentionLimits.ofEntries(1));
    Appended old = client("n1").stream(name("audit.a")).append("old", TEXT);
    Appended kept = client("n1").stream(name("audit.a")).append("kept", TEXT);
    advance(Duration.ofSeconds(1));
    awaitReplication();
    for (String node : NODES) {
      eventually(node + " drops the payload", () -> assertFalse(entry(node, old).hasPayload()));
      assertEquals("kept", entry(node, kept).as(TEXT));
    }
    client("n1").retention(name("audit.*")).inherit();
  }

  @Test
  default void aConfirmedPolicyWaitsForAGroupUntilTheHardLimit() {
    Parley parley = client("n1");
    parley
        .processor(name("group"))
        .streams(name("s"))
        .partitions(1)
        .start((entry, partition) -> {})
        .close();
    List<Appended> ids =
        Stream.of("a", "bb", "ccc")
            .map(text -> parley.stream(name("s")).append(text, TEXT))
            .toList();
    StreamRetention retention = parley.retention(name("s"));
    RetentionLimits one = RetentionLimits.ofEntries(1);
    ConfirmationRequiredException asked =
        assertThrows(ConfirmationRequiredException.class, () -> retention.keep(one));
    assertEquals(List.of(2L, 3L), List.of(asked.entries(), asked.bytes()));
    assertEquals(RetentionLimits.NONE, retention.policy().retention());

    retention.confirmed().keep(one);
    advance(Duration.ofSeconds(1));
    eventually(
        "the group holds the stream",
        () ->
            assertTrue(
                retention.policy().heldBy().stream()
                    .anyMatch(
                        hold -> hold.kind().equals("group") && hold.name().equals(name("group")))));
    assertEquals("a", entry("n1", ids.get(0)).as(TEXT));

    retention.confirmed().hardLimit(one);
    advance(Duration.ofSeconds(1));
    awaitReplication();
    for (String node : NODES) {
      eventually(
          node + " drops the payloads",
          () -> assertEquals(1, client(node).listStreams(name("s")).get(0).entries()));
      assertEquals(Absence.Cause.EXPIRED, entry(node, ids.get(1)).absence().orElseThrow().cause());
      assertEquals("ccc", entry(node, ids.get(2)).as(TEXT));
    }
    assertTrue(parley.group(name("group")).status().overrun());
    parley.group(name("group")).delete();
  }

  @Test
  default void anErasedEntrySaysWhenAndWhyAndStaysProvable() {
    String reason = "Art. 17 & \"Löschung\" +1";
    Appended id =
        client("n1").stream(name("s")).append("secret", TEXT, AppendOptions.DEFAULT.withKey("ada"));
    Erasures erasures = client("n1").erasures().withLevel(ReplicationLevel.ALL);
    refused("invalid-request", () -> erasures.erase(id, ""));
    refused("unknown-name", () -> erasures.erase(id.origin(), id.sequence() + 1_000_000, reason));
    Erasure erasure = erasures.erase(id, reason);
    assertEquals(1, erasure.entries());
    assertEquals(0, erasures.erase(id, "again").entries());

    EventLog stream = client("n2").stream(name("s"));
    for (Entry entry :
        List.of(
            entry("n2", id),
            stream.read("", 1).entries().get(0),
            stream.list("", 1).entries().get(0),
            stream.latest(1).entries().get(0))) {
      assertEquals(id, entry.id());
      assertEquals(name("s"), entry.stream());
      assertEquals(
          Optional.of(new Absence(Absence.Cause.ERASED, erasure.time(), Optional.of(reason))),
          entry.absence());
      assertEquals(Optional.empty(), entry.key());
      assertTrue(
          assertThrows(IllegalStateException.class, () -> entry.as(TEXT))
              .getMessage()
              .contains(reason));
    }
    Receipts receipts = client("n2").receipts().withWitnesses(2);
    assertEquals(Optional.empty(), receipts.fetch(id).verify(receipts.suggestedPolicy()).entry());
  }

  @Test
  default void aKeyIsErasedExceptWhereThatIsForbidden() {
    Parley parley = client("n1");
    AppendOptions keyed = AppendOptions.DEFAULT.withKey(name("ada"));
    assertFalse(parley.retention(name("audit")).forbidErasure().erasable());
    List<Appended> ids =
        Stream.of("audit", "a", "b", "b")
            .map(stream -> parley.stream(name(stream)).append("x", TEXT, keyed))
            .toList();
    refused("erasure-forbidden", () -> parley.erasures().erase(ids.get(0), "asked"));
    refused(
        "erasure-forbidden",
        () -> parley.erasures().eraseKeyIn(name("audit"), name("ada"), "asked"));
    assertEquals(1, parley.erasures().eraseKeyIn(name("a"), name("ada"), "asked").entries());
    Erasure rest = parley.erasures().eraseKey(name("ada"), "asked");
    assertEquals(2, rest.entries());
    assertTrue(rest.skippedStreams().contains(name("audit")));
    String warning = rest.warnings().get(rest.warningCodes().indexOf("erasure-skips-streams"));
    assertTrue(warning.contains(name("audit")), warning);
    assertFalse(rest.incomplete() || rest.correctionsUnknown());
    Appended later = parley.stream(name("a")).append("x", TEXT, keyed);
    awaitReplication();
    assertEquals(
        List.of(true, false, false, false),
        ids.stream().map(id -> entry("n3", id).hasPayload()).toList());
    assertTrue(entry("n3", later).hasPayload());
  }

  @Test
  default void aResetRemovesTheNameAndTellsWatchers() throws InterruptedException {
    Parley parley = client("n1");
    Counter counter = parley.counter(name("c"));
    Maximum maximum = parley.maximum(name("m"));
    counter.reset();
    maximum.reset();
    parley.batch().add(counter, 10).raise(maximum, 9).commit();
    BlockingQueue<BigInteger> counts = new LinkedBlockingQueue<>();
    BlockingQueue<OptionalLong> peaks = new LinkedBlockingQueue<>();
    counter.watch(counts::add);
    maximum.watch(peaks::add);
    assertEquals(BigInteger.TEN, next(counts));
    assertEquals(OptionalLong.of(9), next(peaks));
    counter.reset();
    maximum.reset();
    assertEquals(BigInteger.ZERO, next(counts));
    assertEquals(OptionalLong.empty(), next(peaks));
    awaitReplication();
    assertEquals(Map.of(), client("n2").counters(name("")).list());
    assertEquals(Map.of(), client("n2").maxima(name("")).list());
    assertEquals(BigInteger.TWO, counter.add(2));
    assertEquals(3, maximum.raise(3));
  }

  @Test
  default void aBatchResetsInOrderOrNotAtAll() {
    Parley parley = client("n1");
    Counter counter = parley.counter(name("c"));
    Maximum maximum = parley.maximum(name("m"));
    Register<String> closed = parley.register(name("r"), TEXT);
    counter.add(10);
    BatchResult result =
        parley
            .batch()
            .reset(counter)
            .add(counter, 1)
            .raise(maximum, 5)
            .reset(maximum)
            .create(closed, "yes")
            .commit();
    assertEquals(Map.of(counter.name(), BigInteger.ONE), result.counters());
    assertEquals(Map.of(), result.maxima());
    assertEquals(OptionalLong.empty(), maximum.value());
    refused(
        "precondition-failed",
        () -> parley.batch().reset(counter).create(closed, "again").commit());
    assertEquals(BigInteger.ONE, counter.value());
  }

  @Test
  default void aRegisterExpiresUnlessItIsWrittenAgain() throws InterruptedException {
    Register<String> register = client("n1").register(name("r"), TEXT);
    Instant end = Instant.parse("2999-01-01T00:00:00Z");
    client("n1").batch().put(register.expiringAt(end), "a").commit();
    assertEquals(Optional.of(end), register.get().orElseThrow().expires());
    awaitReplication();
    BlockingQueue<Optional<Stored<String>>> seen = new LinkedBlockingQueue<>();
    client("n2").register(name("r"), TEXT).watch(seen::add);
    assertEquals(register.get(), next(seen));
    register.put("b");
    assertEquals(Optional.empty(), next(seen).orElseThrow().expires());

    register.expiringAfter(Duration.ofMillis(200)).withLevel(ReplicationLevel.ALL).put("c");
    advance(Duration.ofMillis(200));
    for (var shown = next(seen); shown.isPresent(); shown = next(seen)) {
      assertEquals("c", shown.get().value());
    }
    assertEquals(Optional.empty(), register.get());
    assertEquals(List.of(), client("n3").registers(name(""), TEXT).names());
    register.create("d");
    assertThrows(IllegalArgumentException.class, () -> register.expiringAfter(Duration.ZERO));
  }

  @Test
  default void membersAndValuesExpire() {
    ParleySet set = client("n1").set(name("set"));
    ParleyMap<String> map = client("n1").map(name("map"), TEXT);
    Instant end = Instant.parse("2100-01-01T00:00:00Z");
    set.expiringAt(end).add("stays");
    map.expiringAt(end).put("stays", "a");
    assertEquals(Optional.of(end), set.get("stays").orElseThrow().expires());
    assertEquals(Optional.of(end), map.get("stays").orElseThrow().values().get(0).expires());

    Duration brief = Duration.ofMillis(200);
    client("n1")
        .batch()
        .add(set.expiringAfter(brief), "goes")
        .put(map.expiringAfter(brief), "goes", "b")
        .commit();
    advance(brief);
    eventually("expired", () -> assertEquals(Set.of("stays"), set.members()));
    eventually("expired", () -> assertEquals(Optional.empty(), map.get("goes")));
    map.create("goes", "again");
  }

  @Test
  default void idleCountersExpire() {
    Counters idle = client("n1").counters(name("idle/"));
    client("n2").counter(name("idle/a")).add(1);
    client("n2").counter(name("idle")).add(1);
    awaitReplication();
    assertEquals(Optional.empty(), idle.expiry());
    idle.confirmed().expireWhenIdle(Duration.ofSeconds(1));
    try {
      assertEquals(Optional.of(Duration.ofSeconds(1)), idle.expiry());
      advance(Duration.ofSeconds(1));
      eventually(
          "expired",
          () ->
              assertEquals(Set.of(name("idle")), client("n2").counters(name("")).list().keySet()));
    } finally {
      assertTrue(idle.removeExpiry());
    }
    assertFalse(idle.removeExpiry());
  }

  @Test
  default void anArchivePolicyOutlastsOtherChanges() {
    StreamRetention retention = client("n1").retention(name("s"));
    RetentionLimits local = RetentionLimits.ofAge(Duration.ofDays(7));
    assertEquals(local, retention.archive(local).archive());
    retention.withLevel(ReplicationLevel.ALL).forbidErasure();
    assertEquals(local, client("n3").retention(name("s")).policy().archive());
    assertEquals(RetentionLimits.NONE, retention.archive(RetentionLimits.NONE).archive());
  }
}
