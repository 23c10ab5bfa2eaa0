package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.statement.Heading;
import io.parley.app.view.Correction;
import io.parley.app.view.http.ViewType;
import io.parley.cli.signer.SiteProofs;
import io.parley.cli.statement.Gap;
import io.parley.cli.statement.Recomputation;
import io.parley.cli.statement.SignedLog;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Workspace;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.IdWindow;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code recompute} follows the corrections of real nodes, whatever the source lacks. */
@NullMarked
class RecomputedCreditsTest extends SalesFixture {
  private static final String REUSED = "ids that were reused";

  private final Set<Stamp> corrected = new HashSet<>();

  /** The entries from one sequence on. Nothing checks their signatures. */
  private record Log(Origin origin, long first, List<Entry> entries) implements SignedLog {
    @Override
    public long size() {
      return first + entries.size();
    }

    @Override
    public Optional<Hash> rootAt(long size) {
      return Optional.empty();
    }

    @Override
    public long headers(Consumer<Entry> action) {
      entries.forEach(one -> action.accept(header(one)));
      return first;
    }

    @Override
    public long read(
        List<StreamPattern> streams, long from, long to, Consumer<SignedLog.Item> action) {
      EntryFilter filter = EntryFilter.ALL.inStreams(streams);
      entries.stream()
          .filter(one -> from <= one.sequence() && one.sequence() < to)
          .filter(one -> filter.matchesStream(one.stream()))
          .map(one -> new SignedLog.Item(one, one.hasBody() ? null : Gap.ERASED))
          .forEach(action);
      return first > from ? first : 0;
    }
  }

  private static Entry header(Entry entry) {
    return new Entry(entry.stamp(), entry.header(), null);
  }

  private Entry correct(
      StatementNode at, Entry original, String key, @Nullable String day, Object n) {
    Correction first = Correction.of(original, new IdWindow(60_000_000, Map.of()));
    return at.node.correct(
        corrected.add(original.stamp()) ? first : first.again(null),
        original,
        key,
        day == null ? null : "{'t':'%sT10:00:00Z','n':%s,'mail':'x'}".formatted(day, n));
  }

  private Entry replace(Entry original, Object n) {
    return correct(a, original, "acme", "2027-01-05", n);
  }

  private Entry cancel(Entry original) {
    return correct(a, original, "acme", null, 0);
  }

  private String recompute(String period, UnaryOperator<List<Entry>> source) {
    List<SignedLog> logs = new ArrayList<>();
    source.apply(a.node.local.entries()).stream()
        .collect(Collectors.groupingBy(Entry::origin))
        .forEach((origin, its) -> logs.add(new Log(origin, its.get(0).sequence(), its)));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    Terminal terminal = new Terminal(InputStream.nullInputStream(), out, out, Map.of(), false);
    try (Workspace files = new Workspace(Path.of("unused"), 1 << 20, terminal, false)) {
      var proofs = new SiteProofs(Map.of(), false);
      var _ = new Recomputation(logs, VIEW, proofs, files, terminal).run(List.of(period), null);
    }
    return bytes.toString(UTF_8);
  }

  /** Also checks that no set of missing bodies makes a statement fail. */
  private String expect(String period, String... parts) {
    String output = recompute(period, all -> all);
    assertFalse(output.contains("FAILED"), output);
    List.of(parts).forEach(part -> assertTrue(output.contains(part), part + " in " + output));
    List<Stamp> sales =
        a.node.local.entries().stream()
            .filter(one -> one.stream().startsWith("use."))
            .map(Entry::stamp)
            .toList();
    for (int set = 1; set < 1 << sales.size(); set++) {
      int bits = set << 1;
      String partial =
          recompute(
              period,
              all ->
                  all.stream()
                      .map(
                          one ->
                              (bits >> (sales.indexOf(one.stamp()) + 1)) % 2 == 1
                                  ? header(one)
                                  : one)
                      .toList());
      assertFalse(partial.contains("FAILED"), Integer.toBinaryString(set) + ": " + partial);
    }
    return output;
  }

  private void expectWithout(List<Entry> absent, String verdict) {
    String output =
        recompute(JANUARY, all -> all.stream().filter(one -> !absent.contains(one)).toList());
    assertTrue(output.contains(verdict) && !output.contains("FAILED"), output);
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "2")
  void supplementsCreditOriginalsAndReplacements(String id) {
    define(DATED);
    Entry other = sale("1", "2027-01-05", "10.00");
    Entry wrong = sale(id, "2027-01-06", "91.00");
    close(JANUARY);
    replace(wrong, "19.00");
    expect(JANUARY, "no statement here has 1 entry", "no statement here credits 1 entry");
    close(JANUARY);
    cancel(wrong);
    close(JANUARY);
    String output =
        expect(
            JANUARY,
            "ok statement 2",
            "1 of its 1 entry and 1 of its 1 credit",
            "ok statement 3",
            "0 of its 0 entries and 1 of its 1 credit");
    assertFalse(output.contains("note:") || output.contains(REUSED), output);
    expectWithout(List.of(other, wrong), "PARTLY CHECKED statement 2");
  }

  @ParameterizedTest
  @ValueSource(ints = {Heading.FIRST_RULES, Heading.REUSE_RULES})
  void aSupplementCreditsAStatementOfEarlierRules(int rules) {
    define(DATED);
    sale("1", "2027-01-05", "10.00");
    Entry wrong = sale("2", "2027-01-06", "91.00");
    close(JANUARY);
    replace(wrong, "19.00");
    assertEquals("-72.00", billed(JANUARY));
    String output = recompute(JANUARY, all -> all.stream().map(one -> naming(rules, one)).toList());
    assertTrue(output.contains("ok statement 1") && output.contains("ok statement 2"), output);
  }

  /** The entry with these rules in place of the {@link Heading#LENIENT_RULES}. */
  private static Entry naming(int rules, Entry entry) {
    String member = "\"" + Heading.RULES + "\":%s,";
    String json =
        new String(entry.payload(), UTF_8)
            .replace(
                member.formatted(Heading.LENIENT_RULES),
                rules == Heading.FIRST_RULES ? "" : member.formatted(rules));
    return new NewEntry(entry.stream(), entry.mediaType(), json.getBytes(UTF_8), entry.attributes())
        .at(entry.stamp(), entry.sequence(), entry.salt());
  }

  @Test
  void anEventMovesToAnotherPeriodAndKeyAndARejectionIsSettled() {
    define(DATED);
    Entry wrong = sale("1", "2027-01-05", 7);
    Entry unreadable = sale("2", "2027-01-05", "'x'");
    close(JANUARY);
    correct(a, wrong, "bob", "2027-02-05", 8);
    replace(unreadable, 4);
    assertEquals(List.of("-3", "8"), List.of(billed(JANUARY), billed(FEBRUARY)));
    expect(JANUARY, "ok statement 1", "ok statement 2");
    expect(FEBRUARY, "ok statement 1");
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void ofRivalCorrectionsTheLastWins(String id) {
    define(DATED);
    StatementNode b = join("b");
    Entry wrong = sale(id, "2027-01-05", 7);
    pass(Duration.ZERO);
    network.cutOff("b");
    replace(wrong, 8);
    corrected.clear();
    Entry rival = correct(b, wrong, "acme", "2027-01-05", 9);
    pass(Duration.ofMinutes(5));
    close(JANUARY);
    network.reconnect("b");
    pass(Duration.ofMinutes(1));
    assertEquals("1", billed(JANUARY));
    expect(JANUARY, "ok statement 1", "ok statement 2");
    expectWithout(List.of(rival), "INCOMPLETE statement 2");
  }

  @Test
  void correctionsOfConflictingCopiesAreRivals() {
    define(DATED);
    StatementNode b = join("b");
    network.cutOff("b");
    replace(sale("1", "2027-01-05", 7), 8);
    pass(Duration.ofMinutes(10));
    correct(b, sale(b, "use.a", "acme", "1", "2027-01-05", 6), "acme", "2027-01-05", 9);
    network.reconnect("b");
    pass(Duration.ofMinutes(1));
    assertEquals("9", billed(JANUARY));
    expect(JANUARY, "ok statement 1");
  }

  @Test
  void anErasedReplacementStillVoids() {
    define(DATED);
    Entry wrong = sale("1", "2027-01-05", 7);
    close(JANUARY);
    Entry replacement = replace(wrong, 8);
    a.advance();
    a.node.eraseAlone(replacement);
    pass(Duration.ZERO);
    assertEquals("-7", billed(JANUARY));
    expect(JANUARY, "PARTLY CHECKED statement 2", "1 of its 1 credit");
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void aReplacementMayBeLeftOutIfItsOriginalIsGone(String id) {
    define(DATED);
    Entry wrong = sale(id, "2027-01-05", 7);
    close(JANUARY);
    erase(wrong);
    replace(wrong, 8);
    assertEquals(0, close(JANUARY).figures().entries());
    expect(JANUARY, "PARTLY CHECKED statement 2", "1 entry as in conflict");
  }

  @Test
  void aCorrectionSparesAnotherEventWithItsId() {
    define(DATED);
    cancel(sale("1", "2027-01-05", 7));
    pass(Duration.ofMinutes(10));
    sale("1", "2027-01-05", 7);
    pass(Duration.ofMinutes(10));
    sale("1", "2027-01-09", 2);
    assertEquals("2", billed(JANUARY));
    expect(JANUARY, "ok statement 1", REUSED);
  }

  @Test
  void eachPeriodIsReadByItsOwnDefinition() {
    define("{'streams':'use.*','period':'day','where':{'/n':['1']},'values':{'n':{'sum':'/n'}}}");
    Entry wrong = sale("1", "2027-01-05", 1);
    sale("2", "2027-01-05", 2);
    pass(Duration.ofDays(1));
    assertEquals("1", billed("2027-03-01"));
    a.node.write(
        new ViewType(a.node.views, a.statements, EntryFilter.ALL)
            .putting(
                VIEW,
                "{'streams':'use.*','period':'day','fields':{'mail':'/mail'},'values':{'n':{'sum':'/n'},'m':{'max':'/n'}}}"
                    .replace('\'', '"'),
                "2027-03-02"));
    pass(Duration.ZERO);
    sale("2", "2027-01-05", 2);
    replace(wrong, 5);
    pass(Duration.ofDays(1));
    assertEquals(List.of("-1", "2"), List.of(billed("2027-03-01"), billed("2027-03-02")));
    String first = recompute("2027-03-01", all -> all);
    assertTrue(first.contains("ok statement 1") && first.contains("ok statement 2"), first);
    String second = recompute("2027-03-02", all -> all);
    assertTrue(second.contains("ok statement 1"), second);
  }

  @Test
  void aSummaryWithoutItsLatestTextRecomputes() {
    define(
        DATED
            .replace("'unique':'/n'", "'latest':'/mail'")
            .replace("'period'", "'rules':3,'period'"));
    sale("1", "2027-01-05", 7);
    close(JANUARY);
    expect(JANUARY, "ok statement 1");
  }
}
