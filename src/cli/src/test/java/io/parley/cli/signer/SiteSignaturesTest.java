package io.parley.cli.signer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.parley.app.site.service.hub.SampleShops;
import io.parley.app.view.Correction;
import io.parley.cli.Run;
import io.parley.cli.SampleLog;
import io.parley.cli.SampleStatements;
import io.parley.entry.Original;
import io.parley.replica.Entry;
import io.parley.replica.internal.IdWindow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The commands check the sites' signatures in the {@link SiteCases}. */
@NullMarked
class SiteSignaturesTest {
  private static final String REQUIRE = "--require-sites";
  private static final String ABSENT = "1 entry absent, and so not checked";
  private static List<SiteCase> cases = List.of();

  @TempDir Path folder;

  @BeforeAll
  static void writeTheCases(@TempDir Path shared) throws IOException {
    cases = SiteCases.in(shared);
  }

  static List<SiteCase> cases() {
    return cases;
  }

  private static SiteCase named(String name) {
    return cases.stream().filter(one -> one.toString().equals(name)).findFirst().orElseThrow();
  }

  private static Run recompute(SiteCase one, Path policy, Object... more) {
    return Run.of(
        "recompute",
        one.archive(),
        one.view(),
        one.period(),
        "--policy",
        policy,
        "--partial",
        more);
  }

  private static int code(SiteCase one, boolean required) {
    return one.outcome().passes(required) ? 0 : 1;
  }

  private Path write(String text) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "", ""), text);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void verifyJudgesTheFile(SiteCase one) {
    Run.of("verify", one.file(), "--policy", one.policy())
        .expect(code(one, false), one.texts().toArray(String[]::new));
    Run strict = Run.of("verify", one.file(), "--policy", one.policy(), REQUIRE);
    if (one.texts().contains(ABSENT)) {
      strict.expect(5, "NOT PROVED " + one.file(), ABSENT, "Nothing contradicts");
    } else {
      strict.expect(code(one, true));
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void recomputeJudgesTheArchive(SiteCase one) {
    Run run =
        recompute(one, one.policy())
            .expect(code(one, false), one.recomputed().toArray(String[]::new));
    assertEquals(
        one.outcome() == SiteCase.Outcome.PARTLY_CHECKED
            || one.recomputed().contains("PARTLY CHECKED"),
        run.out().contains("PARTLY CHECKED"),
        run.out());
    if (one.texts().contains(ABSENT)) {
      recompute(one, one.policy(), REQUIRE).expect(5, "NOT PROVED", "cannot be checked");
    } else {
      recompute(one, one.policy(), REQUIRE).expect(code(one, true));
    }
  }

  @Test
  void aPolicyWithoutSitesSaysWhatItCannotCheck() throws IOException {
    SiteCase one = named("altered amount");
    Path policy = write(SampleLog.POLICY);
    String text = "1 entry not checked, because the policy has no key of site berlin";
    Run.of("verify", one.file(), "--policy", policy).expect(0, text);
    recompute(one, policy).expect(0, "ok statement", text);
    Run.of("verify", one.file(), "--policy", policy, REQUIRE).expect(2, "policy --sites");
    recompute(one, policy, REQUIRE).expect(2, "policy --sites");
  }

  @Test
  void whatHasNoEntriesProvesNoSignature() throws IOException {
    SiteCase one = named("a shop corrects");
    JsonObject file = JsonParser.parseString(Files.readString(one.file())).getAsJsonObject();
    file.remove("creditReceipts");
    Run.of("verify", write(file.toString()), "--policy", one.policy(), REQUIRE)
        .expect(1, "2 credited entries absent");
    String receipt = file.remove("entryReceipts").getAsString();
    Run.of("verify", write(file.toString()), "--policy", one.policy(), REQUIRE)
        .expect(1, "1 entry absent");
    Run.of("verify", write(receipt), "--policy", one.policy(), REQUIRE)
        .expect(2, "needs a statement file");
  }

  @Test
  void anAbsentEntryExcusesNoOtherFault() throws IOException {
    SiteCase erased = named("a sale is ERASED");
    Object[] strictly = {"--policy", erased.policy(), REQUIRE};
    String file = Files.readString(erased.file());
    Run.of("verify", write(file.replaceFirst("\"entries\":", "\"entries\":1")), strictly)
        .expect(1, "entries: the file says");
    Path keyless = write(Files.readString(erased.policy()).replaceAll("site berlin.*", ""));
    Run.of("verify", erased.file(), "--policy", keyless, REQUIRE)
        .expect(1, "no key of site berlin", ABSENT);

    SampleShops shops = new SampleShops("berlin");
    Entry sale = shops.sell("berlin", SampleShops.entry("acme", "1", 1));
    shops.append(SampleShops.entry("acme", "2", 2));
    Run.of("verify", closeWithout(shops, sale), "--policy", policyOf(shops), REQUIRE)
        .expect(1, "1 entry signed only by headquarters", ABSENT);
  }

  @Test
  void aReceiptWhoseEntryIsGoneIsNotProved() throws IOException {
    SampleShops shops = new SampleShops("berlin");
    Entry kept = shops.sell("berlin", SampleShops.entry("acme", "1", 1));
    Entry gone = shops.sell("berlin", SampleShops.entry("acme", "2", 2));
    Path first = closeWithout(shops, gone);
    Object[] verify = {"verify", "--policy", policyOf(shops), first};
    Run.of(verify, includes(kept, true)).expect(0, "billed in statement 1");
    Run.of(verify, includes(kept, true), REQUIRE).expect(5, "billed in statement 1", ABSENT);
    Run.of(verify, includes(kept, true), includes(gone, true))
        .expect(5, "cannot tell, because " + first, "NOT PROVED the files do not show");

    shops.correctAtTheShop(kept, null);
    Run.of(verify, close(shops), includes(gone, true), includes(kept, true), REQUIRE)
        .expect(1, "credited in statement 2");
  }

  @Test
  void verifyLooksForATillsReceipt() throws IOException {
    SampleShops shops = new SampleShops("berlin", "paris");
    Entry kept = shops.sell("berlin", SampleShops.entry("acme", "1", 1));
    Entry voided = shops.sell("berlin", SampleShops.entry("acme", null, 2));
    Entry replaced = shops.sell("berlin", SampleShops.entry("acme", "3", 3));
    Path first = close(shops);
    shops.correctAtTheShop(voided, null);
    shops.replaceAtHeadquarters(replaced, SampleShops.sale(4));
    Path second = close(shops);
    Object[] both = {"verify", second, first, "--policy", write(SampleLog.POLICY + shops.keys())};
    Run.of(both, includes(kept, true), includes(kept, false)).expect(0, "billed in statement 1");
    Run.of(both, includes(voided, true)).expect(1, "credited in statement 2");
    Run.of(both, includes(replaced, false)).expect(1, "replaced by a correction");
    Run.of(both, includes(shops.sell("paris", SampleShops.entry("acme", "1", 1)), true))
        .expect(1, "absent from");
    Run.of(both, includes(shops.sell("berlin", SampleShops.entry("acme", "1", 9)), true))
        .expect(1, "absent from");
    SampleShops other = new SampleShops("first", "second", "berlin");
    Entry retry = other.sell("berlin", SampleShops.entry("acme", "1", 1));
    Run.of(both, includes(retry, true)).expect(1, "unknown key");
    both[4] = write(SampleLog.POLICY + shops.keys() + other.keys().replaceAll("site [fs].*", ""));
    Run.of(both, includes(retry, true)).expect(0, "billed in");
    Run.of(both, includes(retry, false)).expect(1, "cannot tell without the receipt's body");
    Files.writeString(second, Files.readString(second).replaceFirst(",\"entryReceipts.*", "}"));
    Run.of(both, includes(voided, true)).expect(1, "cannot tell, because " + second);
  }

  private Path policyOf(SampleShops shops) throws IOException {
    return write(SampleLog.POLICY + shops.keys());
  }

  private Path close(SampleShops shops) throws IOException {
    return closeWithout(shops);
  }

  /** Gives the file as it is after these billed entries were erased. */
  private Path closeWithout(SampleShops shops, Entry... gone) throws IOException {
    SampleShops.Closed closed = shops.close(SampleShops.PERIOD);
    closed.billed().removeAll(List.of(gone));
    return new SampleStatements(folder, shops.log(), json -> json)
        .save(write(""), closed.billed(), closed.credited());
  }

  private String includes(Entry copy, boolean withBody) throws IOException {
    return "--includes=" + write(Original.of(copy).orElseThrow().receipt(withBody).toString());
  }

  @Test
  void aKeyCountsOnlyInItsOwnRole() throws IOException {
    SiteCase one = named("a shop corrects");
    String swapped =
        Files.readString(one.policy()).replace("log ", "site paris ").replace("site berlin", "log");
    Run.of("verify", one.file(), "--policy", write(swapped))
        .expect(1, "receipts.opening: unknown key");
    Run.of("verify", one.file(), "--policy", write(swapped + "log " + SampleLog.NODE_KEY), REQUIRE)
        .expect(1, "no key of site berlin");
    Run.of("verify", one.file(), "--policy", write("site " + SampleLog.NODE_KEY))
        .expect(2, "line 1", "site NAME KEY");
  }

  @Test
  void anArchiveThatLagsIsIncomplete() throws IOException {
    SampleShops shops = new SampleShops("berlin");
    shops.sell("berlin", SampleShops.entry("acme", "1", 1));
    Entry late = shops.sell("berlin", SampleShops.entry("acme", "2", 2));
    shops.close(SampleShops.PERIOD);
    Path archive = folder.resolve("archive");
    new SampleStatements(archive, shops.log(), json -> json)
        .store(shops.log().stream().filter(one -> !one.equals(late)));
    Path policy = write(SampleLog.POLICY + shops.keys());
    Run.of("recompute", archive, "usage", SampleShops.PERIOD, "--policy", policy, REQUIRE)
        .expect(4, "INCOMPLETE", "1 entry signed by site berlin", "1 entry absent");
  }

  @Test
  void recomputeChecksWhoHasVoidedASale() throws IOException {
    SiteCase replaced = named("headquarters replaces a sale");
    recompute(replaced, replaced.policy()).expect(0, "have voided or replaced 1 entry of sites");

    SampleShops shops = new SampleShops("berlin");
    Entry refund = shops.sell("berlin", SampleShops.entry("acme", "1", -5));
    Entry ofOther =
        shops.correctAtTheShop(shops.sell("berlin", SampleShops.entry("acme", "2", 5)), null);
    shops.append(
        CopyDraft.changed(
            ofOther, it -> it.mediaType = Correction.of(refund, IdWindow.EMPTY).mediaType()));
    shops.close(SampleShops.PERIOD);
    Path archive = folder.resolve("archive");
    new SampleStatements(archive, shops.log(), json -> json).publish();
    Run.of(
            "recompute",
            archive,
            "usage",
            SampleShops.PERIOD,
            "--policy",
            write(SampleLog.POLICY + shops.keys()))
        .expect(1, "another media type than site berlin has signed");
  }
}
