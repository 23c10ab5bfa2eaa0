package io.parley.client.testing;

import static io.parley.client.testing.ProcessorsContract.BLOBS;
import static io.parley.client.testing.ProcessorsContract.TOTALS;
import static io.parley.client.testing.ProcessorsContract.WAIT;
import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.ParkedEntry;
import io.parley.client.Processor;
import io.parley.client.RetentionLimits;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class SavepointsTest extends SavepointFixture {
  private Map<String, Long> viewsSums() {
    return parley
        .view("v")
        .totals("key")
        .collect(
            Collectors.toMap(
                total -> total.key().orElseThrow(),
                total -> total.number("n").orElseThrow().longValueExact()));
  }

  private long keptEntries() {
    return parley.listStreams("usage").get(0).entries();
  }

  @Test
  void aProcessorReturnsToTheViewsSumsAfterAFaultyRelease() {
    parley.view("v").define("{\"streams\":[\"usage\"],\"values\":{\"n\":{\"sum\":\"/n\"}}}");
    parley.retention("usage").keep(RetentionLimits.ofAge(DAY.multipliedBy(3)));
    append(600, 3, "ann", "bob", "cy", "di", "ed");
    run(SavepointFixture::sum);
    byte[] file = save();
    nodes.advance(DAY.multipliedBy(2));
    append(9, 7, "ann", "bob", "flo");
    run(SavepointFixture::sumTwice);
    Map<String, Long> sums = viewsSums();
    assertEquals(381, sums.get("ann"));
    assertNotEquals(sums, group.read(TOTALS));

    // The view forgets expired entries, so its sums were read before.
    nodes.advance(DAY.multipliedBy(2));
    assertEquals(9, keptEntries());

    json(200, load(file));
    run(second, "g", SavepointFixture::sum);
    assertEquals(sums, group.read(TOTALS));
    assertEquals(sums, second.group("g").read(TOTALS));
  }

  @Test
  void runningMembersContinueFromTheSavepoint() {
    AtomicBoolean faulty = new AtomicBoolean();
    Processor.Handler handler =
        (entry, partition) -> {
          sum(entry, partition);
          if (faulty.get()) {
            sum(entry, partition);
          }
        };
    append(4, 1, "ann", "bob", "cy", "di");
    run(handler);
    byte[] file = save();
    faulty.set(true);
    try (Processor one = builder(parley, "g").start(handler);
        Processor other = builder(second, "g").start(handler)) {
      append(4, 10, "ann", "bob", "cy", "di");
      one.awaitCaughtUp(WAIT);
      other.awaitCaughtUp(WAIT);
      faulty.set(false);
      assertEquals(2, json(200, load(file)).getJsonObject("statistics").getInt("members"));
      eventually(
          "the members have handled the entries again",
          () -> {
            group.requestCheckpoint();
            assertEquals(Map.of("ann", 11L, "bob", 11L, "cy", 11L, "di", 11L), group.read(TOTALS));
          });
    }
  }

  @Test
  void aSavepointHoldsUpNoRetentionAndIsRefusedOnceLaterEntriesHaveExpired() {
    for (int later : new int[] {1, 600}) {
      append(1, 1, "ann");
      run(SavepointFixture::sum);
      byte[] file = save();
      append(later, 1, "ann");
      run(SavepointFixture::sum);
      parley.retention("usage").keep(RetentionLimits.ofAge(DAY));
      nodes.advance(DAY.multipliedBy(2));
      assertEquals(0, keptEntries());
      String epoch = epoch();

      assertRefused(409, "\"usage\" that follow the savepoint have expired", load(file));
      assertEquals(epoch, epoch());
      json(200, load(save()));
    }
    assertEquals(Map.of("ann", 603L), group.read(TOTALS));
  }

  @Test
  void aGroupThatAHardLimitHasOverrunIsNotSaved() {
    run(SavepointFixture::sum);
    parley.retention("usage").hardLimit(RetentionLimits.ofAge(DAY));
    append(3, 1, "ann");
    nodes.advance(DAY.multipliedBy(2));
    assertRefused(409, "hard limit", call("GET groups/g/savepoint", ""));
  }

  @Test
  void parkedEntriesComeBackButNotTheErrorsOfErasedOnes() {
    append(2, 5, "ann", "bob");
    run(SavepointFixture::sumExceptBob);
    byte[] file = save();
    group.replayAll();
    run(SavepointFixture::sum);
    assertEquals(List.of(), group.parked());

    json(200, load(file));
    assertTrue(group.parked().get(0).error().contains("no price for bob"));
    assertEquals(Map.of("ann", 5L), group.read(TOTALS));
    group.replayAll();
    run(SavepointFixture::sum);
    assertEquals(Map.of("ann", 5L, "bob", 5L), group.read(TOTALS));

    parley.erasures().eraseKey("bob", "asked");
    json(200, load(file));
    assertEquals(
        List.of("removed"), second.group("g").parked().stream().map(ParkedEntry::error).toList());
  }

  @Test
  void aDiscardedEntryIsNotSaved() {
    append(1, 5, "bob");
    run(SavepointFixture::sumExceptBob);
    group.discardAll();
    json(200, load(save()));
    assertEquals(List.of(), group.parked());
  }

  @Test
  void aParkedEntryThatHasExpiredIsGivenUpOnlyOnRequest() {
    append(2, 5, "ann", "bob");
    run(SavepointFixture::sumExceptBob);
    byte[] file = save();
    group.replayAll();
    run(SavepointFixture::sum);
    parley.retention("usage").keep(RetentionLimits.ofAge(DAY));
    nodes.advance(DAY.multipliedBy(2));

    assertRefused(409, "discardExpired=true", load(file));
    json(200, call(nodes, "n1", "POST groups/g/savepoint?discardExpired=true", file));
    assertEquals(List.of(), group.parked());
    assertEquals(Map.of("ann", 5L), group.read(TOTALS));
  }

  @Test
  void aRetryWithItsKeyChangesNothingEvenIfTheLoadIsNoLongerPossible() {
    append(1, 1, "ann");
    run(SavepointFixture::sum);
    byte[] file = save();
    JsonObject first = json(200, load(file, "Idempotency-Key", "k"));
    append(1, 1, "ann");
    run(SavepointFixture::sum);
    assertEquals(first, json(200, load(file, "Idempotency-Key", "k")));
    parley.retention("usage").keep(RetentionLimits.ofAge(Duration.ofHours(1)));
    nodes.advance(Duration.ofHours(2));

    assertEquals(first, json(200, load(file, "Idempotency-Key", "k")));
    assertRefused(409, "have expired", load(file, "Idempotency-Key", "other"));
    assertEquals(Map.of("ann", 2L), group.read(TOTALS));
  }

  @Test
  void aDeletedGroupIsCreatedAgainAndACopyNeedsANameWithoutProgress() {
    byte[] blob = new byte[3_000_000];
    new Random(1).nextBytes(blob);
    append(1, 4, "ann");
    run(
        (entry, partition) -> {
          sum(entry, partition);
          partition.state(BLOBS).put("large", blob);
        });
    byte[] file = save();
    group.delete();
    append(1, 4, "ann");

    assertEquals(1, json(200, load(file)).getInt("maxTries"));
    json(200, loadInto("copy", file));
    for (String name : List.of("g", "copy")) {
      run(second, name, SavepointFixture::sum);
      assertEquals(Map.of("ann", 8L), second.group(name).read(TOTALS));
      assertArrayEquals(blob, second.group(name).read(BLOBS).get("large"));
    }
    assertRefused(409, "is of group \"g\"", loadInto("copy", file));
  }

  @Test
  void aFileThatDoesNotFitChangesNothing() {
    append(1, 1, "ann");
    run(SavepointFixture::sum);
    byte[] file = save();
    String epoch = epoch();

    for (int at = 0; at < file.length; at++) {
      byte[] flipped = file.clone();
      flipped[at] ^= 1;
      assertRefused(400, "savepoint", load(flipped));
      assertRefused(400, "savepoint", load(Arrays.copyOf(file, at)));
    }
    assertRefused(400, "after its end", load(Arrays.copyOf(file, file.length + 1)));
    byte[] later =
        new String(file, ISO_8859_1).replace("savepoint 1", "savepoint 2").getBytes(ISO_8859_1);
    assertRefused(400, "upgrade", load(later));
    assertEquals(epoch, epoch());

    json(201, call("PUT groups/streams", "{'streams':['other'],'partitions':4}"));
    assertRefused(409, "streams: the savepoint has [usage]", loadInto("streams", file));
    json(201, call("PUT groups/parts", "{'streams':['usage'],'partitions':2}"));
    assertRefused(409, "partitions: the savepoint has 4", loadInto("parts", file));
    assertRefused(409, "headquarters", loadInto("link.hq", file));

    MemoryNodes foreign = new MemoryNodes(List.of("n1"));
    assertRefused(409, "another cluster", call(foreign, "n1", "POST groups/g/savepoint", file));
    assertEquals(404, call(foreign, "n1", "GET groups/g", new byte[0]).statusCode());
    foreign.close();
  }

  @Test
  void aNodeThatLacksTheEntriesRefusesUntilItHasCaughtUp() {
    run(SavepointFixture::sum);
    nodes.split(List.of(Set.of("n1")));
    append(1, 1, "ann");
    run(SavepointFixture::sum);
    byte[] file = save();

    assertRefused(503, "caught up", call(nodes, "n2", "POST groups/g/savepoint", file));
    nodes.split(List.of());
    json(200, call(nodes, "n2", "POST groups/g/savepoint", file));
    assertEquals(Map.of("ann", 1L), group.read(TOTALS));
  }

  @Test
  void aLoadWinsAgainstTheProgressAndRewindOfANodeThatIsCutOff() {
    append(1, 1, "ann");
    run(SavepointFixture::sum);
    byte[] file = save();
    nodes.split(List.of(Set.of("n1")));
    second.group("g").rewind();
    json(200, load(file));
    run(second, "g", SavepointFixture::sumTwice);
    nodes.split(List.of());
    assertEquals(Map.of("ann", 1L), second.group("g").read(TOTALS));
  }

  @Test
  void aDamagedStateIsNotSaved() {
    append(1, 1, "ann");
    run(SavepointFixture::sum);
    int partition =
        group.status().partitions().stream()
            .filter(one -> one.stateBytes() > 0)
            .findFirst()
            .orElseThrow()
            .partition();
    nodes.damageCheckpoint("g", partition, List.of("n1", "n2"));
    json(422, call("GET groups/g/savepoint", ""));
  }
}
