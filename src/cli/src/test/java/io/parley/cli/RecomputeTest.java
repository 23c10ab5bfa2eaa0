package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.app.statement.Heading;
import io.parley.app.view.SampleCopy;
import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recomputes true and false statements, all of which are properly signed. */
@NullMarked
class RecomputeTest extends AuditFixture {
  private Path archive;
  private SampleStatements sample;
  private Entry first;
  private Entry second;
  private Entry other;

  @BeforeEach
  void append() {
    archive = node.folder;
    sample = new SampleStatements(archive);
    first = sample.call("acme", "a", "x", 10);
    second = sample.call("acme", null, "y", 20);
    other = sample.call("zeta", "z", "x", 5);
  }

  private Run at(Object source, Object... more) {
    return byDefault(source, more, "--partial");
  }

  private Run byDefault(Object source, Object... more) {
    return Run.of("recompute", source, "usage", "2020-01", more, "--policy", policy, "--retry=0s");
  }

  private Run recompute(Entry... erased) {
    sample.publish(erased);
    return at(archive);
  }

  private void fill(int size) {
    while (sample.entries.size() < size) {
      sample.append("other", "{}", EntryAttributes.NONE);
    }
  }

  @Test
  void aStatementAndItsSupplementMatch() {
    sample.call("zeta", "a", "conflict", 99);
    sample.append("usage.eu", SampleStatements.event("2020-02-01", "x", 1), EntryAttributes.NONE);
    sample.meanwhile =
        () -> sample.append("_statements.usage", "{\"type\":\"summary\"}", EntryAttributes.NONE);
    sample.close(first, second, other);
    sample.call("acme", "a", "x", 10);
    Entry late = sample.call("acme", null, "x", 1);
    recompute().expect(0, "ok statement 1", "3 of its 3 entries", "no statement here has 1 entry");
    sample.closeAfter(List.of(first, second, other), late);
    recompute().expect(0, "ok statement 1", "ok statement 2");
    assertFalse(at(archive, 2).expect(0, "ok statement 2").out().contains("statement 1"));
    at(archive, 3).expect(6, "no statement 3 of 2020-01");
    recompute(first, second).expect(0, "models could not be checked");
  }

  @Test
  void aStatementThatAdmitsALossIsNotProvedByItsNumberEither() {
    sample.forgery = json -> json.replace("\"partial\":false", "\"partial\":true");
    sample.close(first, second, other);
    sample.publish();
    byDefault(archive).expect(5, "[cause: lost]");
    byDefault(archive, 1).expect(5, "[cause: lost]");
    byDefault(archive, 1, "--accept=lost").expect(0, "ACCEPTED");
  }

  @Test
  void aRunPassesOnlyWithAFullProofOrAnAcceptedCause() {
    sample.close(first, second, other);
    sample.publish();
    byDefault(archive).expect(0, "ok statement 1", "tokens = sum of", "the policy names no site");

    sample.publish(second);
    byDefault(archive).expect(5, "NOT PROVED statement 1", "[cause: erased]", "or --partial");
    byDefault(archive, 1).expect(5, "NOT PROVED statement 1", "[cause: erased]");
    byDefault(archive, 1, "--accept=erased").expect(0, "ACCEPTED");
    byDefault(archive, "--accept=expired,filtered").expect(5);
    byDefault(archive, "--accept=expired,erased").expect(0, "ACCEPTED", "[accepted: erased]");

    sample.call("acme", null, "x", 1);
    sample.publish();
    byDefault(archive).expect(5, "a supplement is due", "--partial in any case");
    at(archive, "--accept=erased").expect(2, "either --accept or --partial");
    byDefault(archive, "--accept=all").expect(2, "got \"all\", want filtered, rejected");
    at(archive, 1, "--require-complete").expect(2, "leave NUMBER out");
    byDefault(archive, "--strict").expect(2, "leave it out");
  }

  @Test
  void findsWhatWasLeftOut() {
    sample.close(first);
    recompute()
        .expect(
            1,
            "FAILED statement 1",
            "key \"acme\" differs: its line has 1 entry, but the log has 2",
            "key \"zeta\" is missing",
            "the summary has 1 entry, but the log has 3");
  }

  @Test
  void findsWhatWasBilledTwice() {
    sample.close(first, second, other, sample.call("beta", "a", "x", 10));
    sample.close(second);
    recompute().expect(1, "key \"beta\" is extra", "FAILED statement 2", "key \"acme\" is extra");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "tokens":"30" | "tokens":"31" | key "acme" differs: its line has tokens = 31, but the entries give 30
          "model":\\["y"] | "model":["w"] | splits the totals wrongly
          "tokens":"35" | "tokens":"36" | the summary has tokens = 36, but the entries give 35
          "keys":2 | "keys":3 | says 3 keys, but the statement has 2 lines
          "rejected":0 | "rejected":1 | says 1 rejected entries, but the log gives at most 0
          "hash":".{8} | "hash":"00000000 | hash does not match
          "root":".{8} | "root":"00000000 | do not have the root that the summary names
          "version":3 | "version":2 | version and size of log
          "earliest":"2023 | "earliest":"2024 | its earliest entry
          "hashes":"[^"]*","events":"[^"]* | "hashes":" | does not list the identities of 2 entries
          ("opening".*)"call" | $1"ping" | its opening and its summary differ
          """)
  void findsAFalseFigure(String pattern, String replacement, String sentence) {
    sample.forgery = json -> json.replaceFirst(pattern, replacement);
    sample.close(first, second, other);
    recompute().expect(1, sentence);
  }

  @Test
  void erasedEntriesAndLinesAreCountedAndDoNotFail() {
    sample.call("zeta", "a", "conflict", 99);
    sample.close(first, second, other);
    recompute(second)
        .expect(0, "PARTLY CHECKED", "2 of its 3", "1 entry could not be checked: 1 erased");
    recompute(first).expect(0, "PARTLY CHECKED", "1 erased, 1 possibly repeating");
    recompute(other, sample.lines.get("zeta")).expect(0, "1 of its lines are gone");
    recompute(sample.lines.get("acme")).expect(0, "PARTLY CHECKED", "3 of its 3");
  }

  @Test
  void aRepeatOfAnEntryThatWasErasedBeforeTheClosingMayBeBilled() {
    sample.close(second, other, sample.call("acme", "a", "x", 10));
    recompute(first).expect(0, "PARTLY CHECKED");
  }

  @Test
  void anErasureExplainsNoEntryThatWasLeftOut() {
    sample.close(first, other);
    recompute(other).expect(1, "its line has 1 entry, but the log has 2");
  }

  @Test
  void anErasureExplainsOnlyOneEntry() {
    sample.close(first, second, second, other);
    recompute(other).expect(1, "at most 1 more can be among those that could not be checked");
  }

  @Test
  void anErasureExplainsNoLowerMaximum() {
    sample.forgery = json -> json.replace("\"most\":\"20\"", "\"most\":\"15\"");
    sample.close(first, second, other);
    recompute(first).expect(1, "most = 15, but the remaining entries give 20");
  }

  @Test
  void aCutLogIsPartlyChecked() throws IOException {
    fill(300);
    sample.call("acme", null, "x", 1);
    sample.close(first, second, other, sample.entries.get(300));
    fill(600);
    recompute().expect(0, "ok statement 1");
    sample.log.cut(256, 1);
    at(archive).expect(0, "PARTLY CHECKED", "1 of its 4", "256 below the cut");
    sample.log.cut(512, 1);
    at(archive).expect(6, "It may be among the entries that this source lacks");
  }

  @Test
  void anArchiveThatLacksBodiesDoesNotPassForComplete() throws IOException {
    sample.close(first, second, other);
    sample.store(sample.entries.stream().filter(entry -> !entry.equals(other)));
    at(archive).expect(4, "INCOMPLETE", "1 not archived yet");
    Files.delete(archive.resolve(Layout.body(first)));
    at(archive).expect(0, "PARTLY CHECKED", "0 of its 3", "3 not in the archive");
  }

  @Test
  void anArchiveThatLacksALogDoesNotPassForComplete() {
    String log =
        "{\"origin\":\"n2~%016x\",\"version\":7,\"size\":7,\"root\":\"%064x\"},".formatted(1, 1);
    sample.forgery = json -> json.replace("\"logs\":[", "\"logs\":[" + log);
    sample.close(first, second, other);
    recompute().expect(4, "INCOMPLETE", "7 beyond the signed logs");
  }

  @Test
  void trustsNeitherBodiesNorKeys() throws IOException {
    sample.close(first, second, other);
    sample.publish();
    List<BodyObject.Item> items = new ArrayList<>();
    items.add(new BodyObject.Item(0, first.version(), first.timestamp(), second.body(), null));
    Files.write(archive.resolve(Layout.body(first)), BodyObject.encode(items));
    at(archive).expect(1, "entry 0 in", "does not match its signed header");
    Files.writeString(sample.log.folder.resolve("checkpoint"), sample.log.head(false).toString());
    at(archive).expect(7, "too few witnesses");
    Files.writeString(
        policy, "log " + SampleLog.NODE_KEY.withName("parley/n9") + "\nquorum none\n");
    at(archive).expect(1, "unknown key");
  }

  @Test
  void aNodesBadResponseIsNoGap() {
    sample.close(first, second, other);
    sample.publish();
    String tile = "/" + sample.log.origin + "/tile/%s/000.p/" + sample.entries.size();
    node.next(
        tile.formatted("bodies"), MockNode.response(200, "{\"sequence\":3,\"absent\":\"erased\"}"));
    at(node.url()).expect(3, "incomplete or damaged: entry 4 is missing");
    node.next(
        tile.formatted("bodies"),
        MockNode.response(200, "{\"sequence\":3,\"prefix\":\"\",\"payload\":\"e30=\"}"));
    at(node.url()).expect(1, "entry 3 in", "does not match its signed header");
    node.next(tile.formatted("entries"), MockNode.response(403, "{\"detail\":\"No\"}"));
    at(node.url()).expect(3, "the right to read all streams");
  }

  @Test
  void refusesWrongArguments() {
    sample.publish();
    at(sample.log.folder).expect(2, "neither a node nor an archive");
    at(archive, 0).expect(2, "NUMBER: got 0");
    Run.of("recompute", archive, "usage", "January").expect(2, "PERIOD: got \"January\"");
    Run.of("recompute", archive, "*", "2020-01").expect(2, "VIEW: got \"*\"");
  }

  @ParameterizedTest
  @CsvSource({"berlin, 0, 4 of its 4 entries", "paris, 1, splits the totals wrongly"})
  void aGroupNamesTheSiteOfItsEntries(String claimed, int exit, String sentence) {
    Entry copy =
        sample.append(
            "usage.eu",
            SampleStatements.event("2020-01-05", "x", 1),
            SampleCopy.from("berlin", "acme"));
    sample.forgery = json -> json.replace("\"site\":\"berlin\"", "\"site\":\"" + claimed + "\"");
    sample.close(first, second, other, copy);
    recompute().expect(exit, sentence);
    assertFalse(new String(sample.lines.get("zeta").payload(), UTF_8).contains("site"));
  }

  @Test
  void aReusedIdIsBilledOnlyUnderItsOwnRulesAndOnlyForAnotherEvent() {
    EntryAttributes again = new EntryAttributes("acme", Identity.of("a"), "ann");
    Entry reused = sample.append("usage.eu", SampleStatements.event("2020-01-06", "x", 500), again);
    sample.rules = Heading.REUSE_RULES;
    sample.close(first, second, other, reused);
    recompute().expect(0, "ok statement 1", "4 of its 4", "ids that were reused");
    recompute(first, reused).expect(0, "PARTLY CHECKED", "2 of its 4");

    sample.close(sample.append("usage.eu", SampleStatements.event("2020-01-06", "x", 501), again));
    recompute().expect(1, "FAILED statement 2");
  }

  @Test
  void aLongLogLeavesNoTemporaryFilesEvenIfItFails(@TempDir Path temporary) throws IOException {
    fill(4200);
    sample.close(first, second, other);
    sample.publish();
    at(archive, "--temp-dir", temporary, "--progress").expect(0, "ok statement 1", "adding up");
    at(archive, "--temp-dir", temporary.resolve("none")).expect(2, "--temp-dir");
    Files.writeString(archive.resolve(Layout.body(first)), "damaged");
    at(archive, "--temp-dir", temporary).expect(1, "is damaged");
    assertEquals(0, temporary.toFile().list().length);
  }
}
