package io.parley.client.testing;

import static io.parley.client.testing.ProcessorsContract.TOTALS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Processor;
import io.parley.client.ProcessorException;
import io.parley.client.RetentionLimits;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Expiries after the load of a savepoint. Logs are cut only from 256 entries on. */
@Timeout(120)
class LoadOverrunTest extends SavepointFixture {
  private byte[] saveAndHandle(int later) {
    append(1, 1, "ann");
    run(SavepointFixture::sum);
    byte[] file = save();
    append(later, 1, "ann");
    run(SavepointFixture::sum);
    return file;
  }

  /**
   * The load does not reach n2, which expires the later entries. These nodes notice a split at once
   * and then wait, so a hard limit makes the expiry. Once it is lifted, the expiry is like any
   * other.
   */
  private void loadDuringAnExpiry(String name, byte[] file) {
    parley.retention("usage").keep(RetentionLimits.ofAge(DAY));
    nodes.split(List.of(Set.of("n1")));
    json(200, loadInto(name, file));
    second.retention("usage").confirmed().hardLimit(RetentionLimits.ofAge(DAY));
    nodes.advance(DAY.multipliedBy(2));
    second.retention("usage").hardLimit(RetentionLimits.NONE);
    assertEquals(0, second.listStreams("usage").get(0).entries());
    assertFalse(parley.group(name).status().overrun());
    nodes.split(List.of());
  }

  private List<Boolean> overrunAtBothNodes(String name) {
    return List.of(parley.group(name).status().overrun(), second.group(name).status().overrun());
  }

  private JsonObject poll() {
    json(200, call("PUT groups/g/members/m", "{}"));
    return json(200, call("POST groups/g/members/m/poll?limit=1000&partial=true", ""));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 600})
  void anExpiryDuringTheLoadShowsUntilTheNextLoad(int later) {
    loadDuringAnExpiry("g", saveAndHandle(later));
    assertEquals(List.of(true, true), overrunAtBothNodes("g"));
    assertRefused(409, "during a load", call("GET groups/g/savepoint", ""));
    assertTrue(poll().getBoolean("overrun"));
    call("DELETE groups/g/members/m", "");

    append(1, 10, "ann");
    assertThrows(ProcessorException.class, () -> run(second, "g", SavepointFixture::sum));
    try (Processor processor = builder(second, "g").skipExpired().start(SavepointFixture::sum)) {
      processor.awaitCaughtUp(ProcessorsContract.WAIT);
    }
    assertEquals(Map.of("ann", 11L), group.read(TOTALS));
    nodes.advance(DAY.multipliedBy(2));
    assertEquals(List.of(true, true), overrunAtBothNodes("g"));
    assertFalse(poll().containsKey("overrun"));

    json(200, load(save()));
    assertEquals(List.of(false, false), overrunAtBothNodes("g"));
  }

  /** The savepoint has a parked entry and no later ones. The group has replayed it since. */
  private byte[] saveWithAParkedEntry(int others) {
    append(1, 5, "bob");
    append(others, 1, "ann");
    run(SavepointFixture::sumExceptBob);
    byte[] file = save();
    group.replayAll();
    run(SavepointFixture::sum);
    return file;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 600})
  void aParkedEntryThatExpiresDuringTheLoadShowsEvenAfterItsReplay(int others) {
    loadDuringAnExpiry("g", saveWithAParkedEntry(others));
    assertEquals(List.of(true, true), overrunAtBothNodes("g"));

    group.replayAll();
    run(SavepointFixture::sum);
    assertEquals(Map.of("ann", (long) others), group.read(TOTALS));
    assertEquals(List.of(true, true), overrunAtBothNodes("g"));
  }

  @Test
  void aParkedEntryThatExpiresAfterItsReplayOverrunsNothing() {
    json(200, load(saveWithAParkedEntry(1)));
    parley.retention("usage").keep(RetentionLimits.ofAge(DAY));
    nodes.advance(DAY.multipliedBy(2));
    assertEquals(List.of(false, false), overrunAtBothNodes("g"));

    group.replayAll();
    run(SavepointFixture::sum);
    nodes.advance(DAY.multipliedBy(2));
    assertEquals(Map.of("ann", 1L, "bob", 5L), group.read(TOTALS));
    assertEquals(0, parley.listStreams("usage").get(0).entries());
    assertEquals(List.of(false, false), overrunAtBothNodes("g"));
  }

  @Test
  void aCopyIsOverrunTooUntilItIsRewound() {
    loadDuringAnExpiry("copy", saveAndHandle(3));
    try (Processor processor = builder(parley, "copy").skipExpired().start(SavepointFixture::sum)) {
      processor.awaitCaughtUp(ProcessorsContract.WAIT);
    }
    assertEquals(List.of(true, true), overrunAtBothNodes("copy"));
    assertFalse(group.status().overrun());

    json(200, call("POST groups/copy/rewind", "{'start':'now','discardState':true}"));
    assertEquals(List.of(false, false), overrunAtBothNodes("copy"));
  }

  @Test
  void ordinaryRetentionWaitsForAllPartitionsAndOverrunsNone() {
    json(201, call("PUT groups/g", "{'streams':['usage'],'partitions':4}"));
    byte[] file = save();
    append(600, 1, "ann");
    json(200, load(file));
    parley.retention("usage").keep(RetentionLimits.ofAge(DAY));
    nodes.advance(DAY.multipliedBy(2));

    JsonObject page = poll();
    String own = page.getJsonArray("items").getJsonObject(0).get("partition").toString();
    JsonObject cursors = page.getJsonObject("cursors");
    acknowledge(page, Json.createObjectBuilder().add(own, cursors.get(own)).build());
    assertEquals(600, parley.listStreams("usage").get(0).entries());
    acknowledge(page, cursors);
    assertEquals(0, parley.listStreams("usage").get(0).entries());
    assertEquals(List.of(false, false), overrunAtBothNodes("g"));
  }

  private void acknowledge(JsonObject page, JsonObject cursors) {
    String body = "{'epoch':%s,'cursors':%s}".formatted(page.get("epoch"), cursors);
    assertEquals(2, call("POST groups/g/members/m/acks", body).statusCode() / 100);
  }
}
