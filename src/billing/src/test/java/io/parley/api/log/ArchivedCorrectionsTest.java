package io.parley.api.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.Role;
import io.parley.app.correction.http.CorrectionWrites;
import io.parley.archive.MemoryObjects;
import io.parley.node.retention.EventVersions.Finder;
import io.parley.node.retention.RetentionService;
import io.parley.node.state.Appended;
import io.parley.node.state.WholeLog;
import io.parley.replica.EntryAttributes;
import io.parley.replica.ErasureCell;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Corrections of events that have moved to the archive. JSON has single quotes. */
class ArchivedCorrectionsTest {
  private static final Caller ANN = new Caller("ann", Set.of(Role.CORRECTOR), () -> true);

  private final ArchivingNode node = new ArchivingNode("a", new MemoryObjects());

  private Appended append(String id, String key) {
    EntryAttributes attributes = new EntryAttributes(key, Identity.of(id), null);
    NewEntry entry = new NewEntry("s", "application/json", "7".getBytes(UTF_8), attributes);
    return node.data.log().append(List.of(entry), null).toCompletableFuture().join().get(0);
  }

  private void archive(boolean forgetIds) {
    node.append("s", 1000);
    node.patch("{'archive':{'entries':1}}", null);
    node.run(130);
    assertTrue(node.store.firstSequence(node.state().current()) > 0);
    if (forgetIds) {
      node.skip(ArchivingNode.ID_RETENTION.multipliedBy(2));
      node.run(120);
    }
  }

  private JsonObject send(boolean dryRun, String fields) {
    String op = fields.contains("'json'") || fields.contains("'op'") ? "" : "'op':'void',";
    byte[] body = "{'reason':'typo',%s%s}".formatted(op, fields).replace('\'', '"').getBytes(UTF_8);
    return new CorrectionWrites(
            node.data, node.apps.corrections(), ANN, "s", "application/json", dryRun)
        .write(body, null)
        .toCompletableFuture()
        .join()
        .get()
        .build();
  }

  private String correct(String fields) {
    JsonObject result = send(false, fields);
    return result.getString("outcome") + " " + result.getString("was");
  }

  private void erase(Appended entry) {
    String sequence = Long.toString(entry.sequence());
    node.commit(
        node.erasures().eraseEntry(entry.origin().toString(), sequence, "asked", null).write());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theEventAndItsCurrentCorrectionAreFound(boolean forgetIds) {
    append("1", null);
    Appended second = append("2", null);
    correct("'id':'2','json':8");
    archive(forgetIds);
    assertEquals(
        forgetIds ? "unknown" : "unchanged", send(true, "'id':'1','json':7").getString("outcome"));
    assertEquals("unchanged original", correct("'id':'1','json':7"));
    assertEquals("voided original", correct("'id':'1'"));
    assertEquals("unchanged voided", correct("'id':'1'"));
    assertEquals("unchanged replaced", correct("'id':'2','json':8"));
    String place = "'origin':'%s','sequence':%d".formatted(second.origin(), second.sequence());
    assertEquals("replaced replaced", correct(place + ",'json':7"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLoadsLookUpFindsAnErasedCustomersRowInTheArchive(boolean erasedFirst) {
    append("1", "ann");
    Runnable erase =
        () ->
            node.data
                .batches()
                .commit(node.data.retention().erasingKey("ann", null, "asked", null))
                .toCompletableFuture()
                .join();
    if (erasedFirst) {
      erase.run();
    }
    archive(true);
    if (!erasedFirst) {
      erase.run();
    }
    assertEquals("erased", send(true, "'id':'1','key':'ann','json':7").getString("was", ""));
    assertEquals("unknown", send(true, "'id':'2','key':'ann','json':7").getString("outcome"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anErasureTakesAnArchivedCorrection(boolean forgetIds) {
    Appended event = append("1", null);
    long correction = send(false, "'id':'1','json':8").getInt("sequence");
    archive(forgetIds);
    erase(event);
    WholeLog log = node.data.wholeLog();
    assertFalse(log.resolve(log.cutHeader(event.origin(), correction).orElseThrow()).hasBody());
  }

  /** Makes the archive too large for every search that has a limit. */
  private List<Long> shortenSearches() {
    List<Long> scans = new ArrayList<>();
    node.data
        .retention()
        .targets()
        .findVersionsWith(
            (headers, described, scan) -> {
              scans.add(scan);
              return node.apps
                  .corrections()
                  .versionsOf(headers, described, scan == Finder.SOME_HEADERS ? -1 : scan);
            });
    return scans;
  }

  private boolean hasBody(Appended event, long sequence) {
    WholeLog log = node.data.wholeLog();
    return log.resolve(log.cutHeader(event.origin(), sequence).orElseThrow()).hasBody();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theBackgroundReadsAllOfAnArchiveThatIsTooLargeForARequestOnce(boolean byKey) {
    Appended event = append("1", "ann");
    long correction = send(false, "'id':'1','key':'bob','json':8").getInt("sequence");
    archive(true);
    List<Long> scans = shortenSearches();
    RetentionService retention = node.data.retention();
    if (byKey) {
      node.turn(retention.erasingKey("bob", null, "asked", null).operation());
    } else {
      var write =
          retention.erasing(
              event.origin(),
              event.sequence(),
              "asked",
              null,
              state -> new IllegalStateException());
      node.turn(write.operation());
    }
    assertTrue(hasBody(event, byKey ? event.sequence() : correction));
    ErasureCell erasure = retention.erasures().get(0);
    for (int i = 0; i < 2; i++) {
      assertTrue(retention.eraseLateCopies(erasure, node.state().version()));
    }
    assertFalse(hasBody(event, event.sequence()) || hasBody(event, correction));
    assertEquals(1, Collections.frequency(scans, Finder.ALL_HEADERS));
  }

  @Test
  void aRepeatOfAnErasedEntrySaysSoAlthoughThatIsCut() {
    Appended first = append("1", null);
    append("2", "bob");
    append("3", "acme");
    archive(false);
    erase(first);
    node.turn(node.data.retention().erasingKey("bob", null, "asked", null).operation());
    assertTrue(append("1", null).erased());
    assertTrue(append("2", "bob").erased());
    Appended kept = append("3", "acme");
    assertTrue(kept.duplicate() && !kept.erased());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKeyTakesTheArchivedOriginalsOnlyOfTheEventsThatItStillHas(boolean forgetIds) {
    Appended moved = append("1", "ann");
    Appended movedOn = append("2", "ann");
    correct("'id':'1','key':'bob','json':8");
    correct("'id':'2','key':'bob','json':8");
    correct("'id':'2','key':'cy','json':9");
    archive(forgetIds);
    RetentionService retention = node.data.retention();
    node.turn(retention.erasingKey("bob", null, "asked", null).operation());
    assertTrue(retention.eraseLateCopies(retention.erasures().get(0), node.state().version()));
    WholeLog log = node.data.wholeLog();
    assertEquals(
        List.of(false, true),
        Stream.of(moved, movedOn)
            .map(
                one ->
                    log.resolve(log.cutHeader(one.origin(), one.sequence()).orElseThrow())
                        .hasBody())
            .toList());
  }
}
