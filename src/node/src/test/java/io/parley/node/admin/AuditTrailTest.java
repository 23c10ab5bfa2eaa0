package io.parley.node.admin;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.ArabicDigits;
import io.parley.it.support.Eventually;
import io.parley.persistence.Database;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.admin.StoredAudit;
import io.parley.persistence.admin.StoredEvent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditTrailTest {
  @TempDir private Path folder;
  private final List<String> log = new ArrayList<>();
  private Database database;
  private StoredAudit stored;
  private AuditTrail audit;

  @BeforeEach
  void open() {
    database = Database.h2(folder);
    stored = new StoredAudit(database.factory(), new LocalTransactions(database.factory()));
    audit = new AuditTrail(stored, () -> 7, log::add);
  }

  @AfterEach
  void close() {
    database.close();
  }

  private List<StoredEvent> all() {
    return audit.before(Long.MAX_VALUE, 100_000);
  }

  @Test
  void whatWasDoneIsThereTheNewestFirstAndInTheLog() {
    audit.done("ann", "10.0.0.1", "PUT", "/users/bob", 201);
    audit.done("ann", "10.0.0.1", "DELETE", "/users/bob", 204);
    audit.done("ann", "10.0.0.1", "GET", "/audit", 200);
    assertEquals(3, log.size());
    assertEquals(List.of("DELETE", "PUT"), all().stream().map(StoredEvent::method).toList());
    assertEquals(
        "{\"audit\":{\"micros\":7,\"caller\":\"ann\",\"from\":\"10.0.0.1\",\"method\":\"PUT\","
            + "\"path\":\"/users/bob\",\"status\":201,\"times\":1}}",
        log.get(0));
    List<StoredEvent> older = audit.before(all().get(0).id(), 10);
    assertEquals(List.of("PUT"), older.stream().map(StoredEvent::method).toList());
  }

  @Test
  void theLogIsJsonInEveryLocale() {
    ArabicDigits.during(this::whatWasDoneIsThereTheNewestFirstAndInTheLog);
  }

  @Test
  void aListingWaitsForEventsThatAnotherThreadIsWriting() throws Exception {
    FutureTask<List<StoredEvent>> listing = new FutureTask<>(this::all);
    Thread reader = new Thread(listing);
    Consumer<String> whileWriting =
        line -> {
          reader.start();
          eventually(
              "the reader waits or is done",
              reader::getState,
              Set.of(Thread.State.BLOCKED, Thread.State.TERMINATED)::contains);
        };
    audit = new AuditTrail(stored, () -> 7, whileWriting);
    audit.refused("", "10.0.0.1", "GET", "/a", 401);
    audit.flush();
    assertEquals(1, listing.get(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS).size());
  }

  @Test
  void whoeverIsRefusedAllTheTimeFillsNeitherDatabaseNorLog() {
    for (int i = 0; i < 10_000; i++) {
      audit.refused("", "10.0.0.1", "GET", "/a/" + i, 401);
    }
    assertEquals(10_000, all().get(0).times());
    for (int i = 0; i < 10_000; i++) {
      audit.refused("user" + i, "10.0.0." + i, "GET", "/", 403);
    }
    audit.flush();
    assertEquals(1 + AuditTrail.MAX_AT_ONCE + 1, log.size());
    assertEquals(20_000, all().stream().mapToLong(StoredEvent::times).sum());
  }

  @Test
  void eachCallThatAUserWasRefusedIsNamed() {
    for (String path : List.of("/registers/a", "/users", "/audit", "/users")) {
      audit.refused("eve", "10.0.0.1", "GET", path, 403);
    }
    assertEquals(
        Set.of("/registers/a", "/users", "/audit"),
        all().stream().map(StoredEvent::path).collect(Collectors.toSet()));
    assertEquals(4, all().stream().mapToLong(StoredEvent::times).sum());
  }

  @Test
  void aUserWhoTriesManyPathsHidesNobodyElse() {
    for (int i = 0; i < 1000; i++) {
      audit.refused("eve", "10.0.0." + i % 256, "GET", "/" + i, 403);
    }
    audit.refused("?admin", "10.0.0.2", "GET", "/users", 401);
    assertEquals("?admin", all().get(0).caller());
    assertEquals(AuditTrail.MAX_PATHS + 2, all().size());
    assertEquals(1001, all().stream().mapToLong(StoredEvent::times).sum());
  }

  @Test
  void strangersPushOutNoRefusalOfAUser() {
    for (int second = 0; second < 25; second++) {
      for (int i = 0; i < AuditTrail.MAX_AT_ONCE + 1; i++) {
        audit.refused(i % 2 == 0 ? "" : "?admin", "10.0.1." + i, "GET", "/", 401);
      }
      if (second == 0) {
        audit.refused("eve", "10.0.0.1", "GET", "/users", 403);
      }
      audit.flush();
    }
    List<StoredEvent> kept = all();
    assertEquals(AuditTrail.KEPT + 1, kept.size());
    assertEquals("eve", kept.get(AuditTrail.KEPT).caller());
  }

  @Test
  void soManyAreKeptAndNoMore() {
    for (int i = 0; i < AuditTrail.KEPT + 300; i++) {
      audit.done("ann", "a", "POST", "/" + i, 200);
      if (i % 200 == 0) {
        audit.flush();
      }
    }
    List<StoredEvent> kept = all();
    assertEquals(AuditTrail.KEPT, kept.size());
    assertEquals("/" + (AuditTrail.KEPT + 299), kept.get(0).path());
  }

  @Test
  void aLongNameIsNotCutWithinACharacter() {
    audit.refused("😀".repeat(200), "a", "GET", "/", 403);
    assertEquals("😀".repeat(99) + "…", all().get(0).caller());
  }

  @Test
  void nobodyEndsALineOrABoundByHisName() {
    audit.refused("x\"}\n\u001b[2J\u2028" + "y".repeat(1000), "a", "M".repeat(99), "/\r\n", 401);
    StoredEvent event = all().get(0);
    assertEquals(StoredEvent.MAX_CALLER_CHARS, event.caller().length());
    assertTrue(log.get(0).chars().allMatch(c -> c >= ' ' && c <= '~'), log.get(0));
    assertTrue(log.get(0).contains("x\\u0022}\\u000a\\u001b[2J\\u2028"), log.get(0));
    assertFalse(audit.isDue());
  }
}
