package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import io.parley.Trials;
import io.parley.app.statement.Heading;
import io.parley.app.view.SampleCopy;
import io.parley.cli.signer.SiteProofs;
import io.parley.cli.statement.FileCheck;
import io.parley.cli.support.Json;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.tlog.Policy;
import io.parley.tlog.VerificationException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class VerifyStatementTest {
  @TempDir Path folder;
  private SampleStatements sample;
  private Entry first;
  private Entry second;
  private Entry other;

  @BeforeEach
  void close() throws IOException {
    Files.writeString(folder.resolve("policy"), SampleLog.POLICY);
    sample = new SampleStatements(folder);
    first = sample.call("acme", "a", "x", 10);
    second = sample.call("acme", null, "y", 20);
    other = sample.call("zeta", null, "x", 5);
    sample.close(first, second, other);
  }

  private Run verifyBytes(byte[] content, Object... options) throws IOException {
    Path file = Files.write(folder.resolve("acme.json"), content);
    return Run.of("verify", file, "--policy", folder.resolve("policy"), options);
  }

  private Run verify(Object json) throws IOException {
    return verifyBytes((json instanceof String text ? text : Json.write(json)).getBytes(UTF_8));
  }

  private Run changed(Consumer<JsonObject> change) throws IOException {
    JsonObject file = sample.file("acme");
    change.accept(file);
    return verify(file);
  }

  private Run withReceipt(String name, String receipt) throws IOException {
    return changed(file -> file.getAsJsonObject("receipts").addProperty(name, receipt));
  }

  @Test
  void saysWhetherTheEntriesWereAddedUp() throws IOException {
    verify(sample.file("acme", second, first))
        .expect(0, "key \"acme\" in statement 1 of 2020-01", "tokens = 30", "added up   yes");
    verify(sample.file("acme")).expect(0, "final", "no: the file has no entries");
    verify(sample.file("acme", first)).expect(0, "no: the file lacks 1 of the 2 entries");
  }

  @Test
  void readsAFileBeyondTheDefaultLimitOfTheParser() throws IOException {
    String file = Json.write(sample.file("acme", first, second));
    verify(file.replaceFirst(",", "," + " ".repeat(16_000_000))).expect(0, "added up   yes");
  }

  @Test
  void everyChangedDigitFails() throws IOException {
    byte[] file = Json.write(sample.file("acme", first, second)).getBytes(UTF_8);
    Policy policy = Policy.parse(SampleLog.POLICY);
    assertFalse(
        FileCheck.verify(
                folder, new ByteArrayInputStream(file), policy, new SiteProofs(Map.of(), false))
            .report()
            .isEmpty());
    // The full tier tries every digit.
    int step = 100 / Math.min(100, Trials.of(100));
    int digits = 0;
    for (int at = 0; at < file.length; at++) {
      if (file[at] >= '0' && file[at] <= '9' && digits++ % step == 0) {
        byte[] copy = file.clone();
        copy[at] = (byte) ('0' + (file[at] - '0' + 1 + digits % 9) % 10);
        Exception failure =
            assertThrows(
                Exception.class,
                () ->
                    FileCheck.verify(
                        folder,
                        new ByteArrayInputStream(copy),
                        policy,
                        new SiteProofs(Map.of(), false)),
                "byte " + at);
        assertTrue(
            failure instanceof VerificationException || failure instanceof IOException,
            failure::toString);
        assertTrue(failure.getMessage().matches("[\\w.\\[\\]]+: .{10,}"), failure::toString);
      }
    }
    assertTrue(digits > 500, "digits: " + digits);
  }

  @Test
  void aDifferenceNamesTheMemberAndBothValues() throws IOException {
    changed(file -> file.getAsJsonObject("values").addProperty("tokens", "31"))
        .expect(1, "values.tokens: the file says \"31\", but the signed line says \"30\"");
    changed(file -> file.getAsJsonObject("values").addProperty("due", "9"))
        .expect(1, "values.due: the file says \"9\", but the signed line says nothing");
    changed(file -> file.getAsJsonObject("values").remove("calls")).expect(1, "values.calls");
    changed(file -> file.addProperty("entries", "2")).expect(1, "entries: the file says \"2\"");
    changed(file -> file.addProperty("paid", true)).expect(1, "unknown member \"paid\"");
    changed(file -> file.remove("key")).expect(1, "key is missing");
    verify(Json.write(sample.file("acme")).replace("\"key\"", "\"key\":\"zeta\",\"key\""))
        .expect(1, "the member \"key\" twice");
  }

  @Test
  void onlyASealMakesItFinal() throws IOException {
    JsonObject file = sample.file("acme");
    file.getAsJsonObject("receipts").remove("seal");
    verify(file).expect(1, "status: the file says \"final\", but it has no seal");
    file.addProperty("status", "provisional");
    verify(file).expect(0, "may still supersede");
    changed(whole -> whole.addProperty("status", "provisional")).expect(1, "has a seal");
  }

  @Test
  void thePartsMustBeOfOneStatementThatANodeWrote() throws IOException {
    Entry line = sample.lines.get("acme");
    Entry imitation =
        sample.append(
            line.stream(),
            new String(line.payload(), UTF_8),
            new EntryAttributes(null, null, "ann"));
    withReceipt("line", sample.receipt(imitation)).expect(1, "whose writer is ann");
    withReceipt("seal", sample.receipt(line)).expect(1, "whose type is line, want seal");
    withReceipt("line", sample.receipt(sample.lines.get("zeta"))).expect(1, "key: the file says");
    sample.close(sample.call("acme", null, "x", 1));
    withReceipt("line", sample.receipt(line)).expect(1, "receipts.line", "whose statement is");
  }

  @Test
  void anEntryMustBelongToTheLine() throws IOException {
    EntryAttributes acme = new EntryAttributes("acme", null, "ann");
    String call = SampleStatements.event("2020-01-05", "y", 20);
    refuses(first, "is in the file twice");
    refuses(sample.call("acme", "a", "y", 20), "has the identity of another entry");
    refuses(other, "has the key \"zeta\", but the line's is \"acme\"");
    refuses(sample.append("orders", call, acme), "is in the stream orders");
    refuses(sample.append("usage.eu", call.replace("call", "ping"), acme), "does not meet");
    refuses(sample.append("usage.eu", call.replace("-01-", "-02-"), acme), "not lie in the period");
    refuses(sample.append("usage.eu", call.replace(":20}", ":true}"), acme), "cannot be read");
    refuses(
        sample.call("acme", null, "y", 21), "add up to \"31\", but the signed line says \"30\"");
    verify(sample.file("acme", first, second, sample.call("acme", null, "y", 0)))
        .expect(1, "more than the 2 entries");
  }

  private void refuses(Entry inPlaceOfTheSecond, String sentence) throws IOException {
    verify(sample.file("acme", first, inPlaceOfTheSecond)).expect(1, sentence);
  }

  @Test
  void aSupplementsUniqueValuesAreNotAddedUp() throws IOException {
    Entry late = sample.call("acme", null, "x", 1);
    sample.closeAfter(List.of(first, second), late);
    verify(sample.file("acme", late)).expect(0, "models = 0", "models cannot be checked");
  }

  @Test
  void anEditorChangesNothing() throws IOException {
    JsonObject file = sample.file("acme", first, second);
    String text = Json.write(file);
    Run plain = verify(text).expect(0);
    assertEquals(plain, verify("\uFEFF" + text.replace("\n", " \r\n").replace("  ", "\t")));
    assertEquals(plain, verifyBytes(text.getBytes(UTF_16)));
    assertEquals(plain, verify(file.toString().replace("—", "\\u2014").replace("/", "\\/")));
    assertEquals(plain, verify(new TreeMap<>(file.asMap())));
    verify(new TreeMap<>(sample.file("acme", first, other).asMap())).expect(1, "entryReceipts[1]");
  }

  @Test
  void aDamagedFileOrAWrongOptionIsExplained() throws IOException {
    String text = Json.write(sample.file("acme", first, second));
    verify(text.substring(0, text.length() - 3)).expect(2, "damaged or cut short");
    verify(text.substring(0, text.length() - 99)).expect(2, "damaged or cut short");
    verify(text + text).expect(2, "acme.json");
    verify(text.replace("statement@v1", "statement@v2")).expect(2, "format: got");
    verifyBytes(text.getBytes(Charset.forName("windows-1252"))).expect(2, "save the file as UTF-8");
    verifyBytes(text.getBytes(UTF_8), "--extract", "-").expect(2, "need a receipt");
  }

  @Test
  void copiesFromASiteAreAddedUp() throws IOException {
    Entry copy =
        sample.append(
            "usage.eu",
            SampleStatements.event("2020-01-05", "x", 7),
            SampleCopy.from("berlin", "beta"));
    sample.close(copy);
    verify(sample.file("beta", copy))
        .expect(0, "tokens = 7", "yes: the file has the 1 entry, and it gives");
  }

  private Path saved(String name, JsonObject file) throws IOException {
    return Files.writeString(folder.resolve(name), Json.write(file));
  }

  private Run verifyAll(Object... files) {
    return Run.of("verify", files, "--policy", folder.resolve("policy"));
  }

  @Test
  void twoFinalStatementsWithOneNumberAreReported() throws IOException {
    Path acme = saved("acme.json", sample.file("acme"));
    Path zeta = saved("zeta.json", sample.file("zeta"));
    sample.closeAfter(List.of(first, second), sample.call("acme", null, "x", 1));
    Path supplement = saved("supplement.json", sample.file("acme"));
    verifyAll(acme, zeta, supplement).expect(0, "zeta.json:", "statement 2 of 2020-01");

    SampleStatements restored = new SampleStatements(folder.resolve("restored"));
    restored.close(restored.call("acme", "a", "x", 10));
    JsonObject again = restored.file("acme");
    verifyAll(saved("again.json", again)).expect(0, "opened     2023-11-14T22:13:20.000001Z");
    verifyAll(acme, supplement, folder.resolve("again.json"))
        .expect(1, "statement 1 of 2020-01 in view \"usage\" is final twice", "again.json has id");

    again.getAsJsonObject("receipts").remove("seal");
    again.addProperty("status", "provisional");
    verifyAll(saved("again.json", again), acme).expect(0, "again.json was superseded");
    verifyAll(acme, zeta, "--extract", "-").expect(2, "exactly one FILE");
  }

  @Test
  void anIdentityIsInAFileOnceForEachEvent() throws IOException {
    EntryAttributes attributes = new EntryAttributes("acme", Identity.of("b"), "ann");
    Entry monday =
        sample.append("usage.eu", SampleStatements.event("2020-01-06", "x", 1), attributes);
    Entry tuesday =
        sample.append("usage.eu", SampleStatements.event("2020-01-07", "x", 2), attributes);
    Entry changed =
        sample.append("usage.eu", SampleStatements.event("2020-01-07", "x", 3), attributes);
    sample.close(monday, tuesday);
    verify(sample.file("acme", monday, tuesday)).expect(1, "has the identity of another entry");
    sample.rules = Heading.REUSE_RULES;
    sample.close(monday, tuesday);
    verify(sample.file("acme", monday, tuesday)).expect(0, "added up   yes");
    sample.close(tuesday, changed);
    verify(sample.file("acme", tuesday, changed)).expect(1, "has the identity of another entry");
  }
}
