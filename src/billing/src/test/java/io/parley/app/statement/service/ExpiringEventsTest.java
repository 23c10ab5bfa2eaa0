package io.parley.app.statement.service;

import static io.parley.replica.RetentionLimits.NONE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.correction.service.Change;
import io.parley.app.correction.service.CorrectionService;
import io.parley.app.correction.service.EventName;
import io.parley.app.correction.service.Outcome;
import io.parley.node.state.Value;
import io.parley.node.writer.Write;
import io.parley.replica.Entry;
import io.parley.replica.Identity;
import io.parley.replica.RetentionLimits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A sender learns beforehand that retention stands in the way of a credit or of a new entry. */
class ExpiringEventsTest extends SalesFixture {
  private static final long HOUR = TimeUnit.HOURS.toMicros(1);

  @BeforeEach
  void defineView() {
    define(DATED);
  }

  private Write<List<Outcome>> voiding(Entry entry) {
    Change change =
        new Change(
            new EventName.ByPlace(entry.origin(), entry.sequence()), "typo", true, null, null);
    return a.node.apps.corrections().correcting("use.a", List.of(change), "ann", 0);
  }

  private void assertRefused(String cause, Write<List<Outcome>> write) {
    Throwable refusal = assertThrows(RuntimeException.class, () -> a.node.write(write));
    while (refusal.getCause() != null) {
      refusal = refusal.getCause();
    }
    assertTrue(refusal.getMessage().contains(cause), refusal.getMessage());
  }

  @Test
  void aVoidIsRefusedIfItsEntryExpiresWhileItWaitsForTheWriter() {
    Entry wrong = sale("1", "2027-01-05", 7);
    close(JANUARY);
    Write<List<Outcome>> late = voiding(wrong);
    expire("use.a");
    assertRefused("has expired", late);
    assertEquals("billed 1", account(JANUARY));
  }

  @Test
  void aVoidIsRefusedIfAnotherNodeIsAboutToExpireItsEntry() {
    join("b");
    Entry first = sale("1", "2027-01-05", 1);
    Entry second = sale("2", "2027-01-05", 10);
    Entry third = sale("3", "2027-01-05", 100);
    a.limit("use.a", new RetentionLimits(HOUR, 0, 0), NONE);
    pass(Duration.ZERO);
    close(JANUARY);
    pass(Duration.ZERO);
    a.node.write(voiding(second));
    pass(Duration.ofMinutes(59));
    network.advanceTo(first.timestamp() + HOUR - 1000);
    assertRefused("end of its retention", voiding(first));
    // Retention keeps this one behind the second, which waits for its credit.
    a.node.write(voiding(third));
    pass(Duration.ofMinutes(2));
    assertEquals("-110", billed(JANUARY));
  }

  private String warningFor(String id, String day, int amount) {
    byte[] payload =
        "{'t':'%sT10:00:00Z','n':%s,'mail':'acme@example.org'}"
            .formatted(day, amount)
            .replace('\'', '"')
            .getBytes(UTF_8);
    List<Change> changes =
        List.of(
            new Change(
                new EventName.ByIdentity(Identity.of(id), null, false),
                "load",
                false,
                "acme",
                type -> new Value("application/json", payload)));
    a.advance();
    CorrectionService corrections = a.node.apps.corrections();
    return corrections
        .warnings("use.a", changes, corrections.dryRun("use.a", changes, "ann"))
        .getOrDefault(0L, "");
  }

  @Test
  void aDryRunWarnsOfAnotherAmountForABilledEventThatHasExpired() {
    sale("1", "2027-01-05", 7);
    close(JANUARY);
    expire("use.a");
    assertTrue(warningFor("1", "2027-01-05", 8).contains("billed this event with other content"));
    assertEquals("", warningFor("1", "2027-01-05", 7));
    assertEquals("", warningFor("1", "2027-01-06", 8));
  }

  @Test
  void aDryRunWarnsOfAVoidThatNoStatementLists() {
    a.node.write(voiding(sale("1", "2027-01-05", 7)));
    a.limit("use.a", NONE, A_SECOND);
    pass(Duration.ofMinutes(2));
    a.limit("use.a", NONE, NONE);
    for (int amount : List.of(7, 8)) {
      assertTrue(warningFor("1", "2027-01-05", amount).contains("still in force"));
    }
    assertEquals("", warningFor("1", "2027-01-06", 7));
    sale("1", "2027-01-05", 8);
    assertEquals(0, close(JANUARY).figures().entries());
  }
}
