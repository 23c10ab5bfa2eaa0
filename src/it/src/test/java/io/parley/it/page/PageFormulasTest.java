package io.parley.it.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.parley.Trials;
import io.parley.app.statement.Tally;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Measure;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.formula.FormulaCase;
import io.parley.app.view.formula.RandomFormulas;
import io.parley.app.view.formula.RandomRows;
import io.parley.app.view.formula.RandomTrial;
import io.parley.app.view.index.Sums;
import io.parley.app.view.index.ViewRow;
import io.parley.replica.Entry;
import jakarta.json.Json;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The page's verifier evaluates formulas, reads entries and adds them up as the server does. */
@NullMarked
class PageFormulasTest {
  /** Takes definitions and payloads, and spells each result as the file of cases does. */
  private static final String EVALUATE =
      """
      const [definitions, payloads, name] = arguments;
      const spelled = value => {
        if (Array.isArray(value)) return `[${value.map(spelled).join(', ')}]`;
        if (value?.canonical) return value.text;
        if (value instanceof Map) return 'object';
        if (value === '' || value === 'NULL') return 'null';
        const bare = value === null || typeof value === 'boolean' || /^-?\\d+(\\.\\d+)?$/.test(value);
        return bare ? String(value) : `'${value}'`;
      };
      return Promise.all([import('/page/statement/source.js'), import('/page/proof.js')])
        .then(([{sourceOf}, {Unsupported}]) => definitions.map(definition => payloads.map(payload => {
          try {
            return spelled(sourceOf(JSON.parse(definition), JSON.parse(definition).rules)(payload).at(name));
          } catch (failure) {
            if (/(Type|Range|Reference)Error/.test(failure.cause ?? failure)) throw failure.cause ?? failure;
            return failure instanceof Unsupported ? 'refused' : 'error';
          }
        })));
      """;

  /** Gives each entry's time, key and values, and then the totals. */
  private static final String ADD_UP =
      """
      const [json, payloads, version] = arguments;
      const definition = JSON.parse(json);
      return Promise.all([import('/page/statement/reading.js'), import('/page/statement/definition.js')])
        .then(([{readerOf}, {measuresOf}]) => {
          const read = readerOf(definition, version);
          const totals = measuresOf(definition).map(({aggregate}) => new aggregate());
          const rows = payloads.map((text, i) => {
            const micros = 1800000000000000n + BigInt(i);
            try {
              const {time, key, values} = read({stream: 's', micros, payload: new TextEncoder().encode(text)});
              totals.forEach((total, at) => total.add(values[at], {time, micros, origin: 'a'}));
              return `${time} ${key} [${values.map(texts => `[${texts.sort().join(', ')}]`).join(', ')}]`;
            } catch {
              return 'not counted';
            }
          });
          return [...rows, ...totals.map(total => String(total.result()))];
        });
      """;

  /** Values that the two rules of reading treat differently, and some that neither can count. */
  private static final List<String> AWKWARD =
      List.of(
          "\"NULL\"",
          "\"\"",
          "null",
          "200.0",
          "2E2",
          "-0.0",
          "1.0e999",
          "[200,200.00,\"200.0\"]",
          "\"{\\\"v\\\":7.50}\"",
          "\" 2e2\"",
          "\"0200\"",
          "\"200\"",
          "true",
          "[]",
          "[1,\"2.50\",\"NULL\",null]",
          "[\"\"]",
          "[[1]]",
          "{\"v\":1}",
          "\"[200,3]\"",
          "\"{\\\"v\\\":\\\"7\\\"}\"",
          "\"\\u2003{\\\"v\\\":1}\"",
          "[{\"v\":[1,2]},{\"v\":\"NULL\"},{},{\"v\":200}]",
          "[{\"v\":\"\"}]",
          "[" + "9".repeat(38) + ",1]",
          "[" + "9".repeat(38) + ",1,-1]",
          "\"" + "😀".repeat(512) + "\"",
          "\"" + "😀x".repeat(300) + "\"",
          "\"" + "x".repeat(600) + "\\ud800\"",
          "\"\\ud800\"",
          "\"2026-03-29\"",
          "\"2026-10-25\"");

  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();

  PageFormulasTest() throws IOException {}

  @BeforeEach
  void openAnEmptyDocument() {
    page.browser().get("http://127.0.0.1:" + node.port() + "/blank.html");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private List<?> inThePage(List<FormulaCase> cases) {
    List<String> definitions = cases.stream().map(FormulaCase::definition).toList();
    return (List<?>)
        page.browser()
            .executeScript(EVALUATE, definitions, cases.get(0).payloads(), FormulaCase.NAME);
  }

  @Test
  void eachListedCaseGivesItsResult() throws IOException {
    var groups =
        FormulaCase.listed().stream().collect(Collectors.groupingBy(one -> one.given().payloads()));
    for (List<FormulaCase.Listed> group : groups.values()) {
      List<?> got = inThePage(group.stream().map(FormulaCase.Listed::given).toList());
      for (int i = 0; i < group.size(); i++) {
        assertEquals(List.of(group.get(i).result()), got.get(i), group.get(i).toString());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"payload", "payload wild"})
  void randomFormulasGiveTheServersResults(String sections) throws IOException {
    for (int seed = 0; seed < Trials.of(RandomTrial.SEEDS); seed++) {
      RandomTrial trial = RandomTrial.of(seed, sections.split(" ", -1));
      boolean timeRules = seed % 2 == 1;
      List<FormulaCase> cases =
          trial.formulas().stream()
              .map(trial::caseOf)
              .map(one -> timeRules ? one.withRules(ViewDefinition.TIME_RULES) : one)
              .toList();
      List<?> got = inThePage(cases);
      for (int i = 0; i < cases.size(); i++) {
        List<String> want = cases.get(i).atTheServer();
        for (int row = 0; row < want.size(); row++) {
          assertEquals(
              want.get(row),
              ((List<?>) got.get(i)).get(row),
              "seed %s: %s on %s"
                  .formatted(seed, cases.get(i).formula(), trial.payloads().get(row)));
        }
      }
    }
  }

  @Test
  void everyLetterChangesItsCaseAsAtTheServer() {
    // No later plane has letters with a case.
    List<String> payloads =
        IntStream.range(0, 0x20000 / 256)
            .mapToObj(
                block ->
                    new String(IntStream.range(256 * block, 256 * block + 256).toArray(), 0, 256))
            .filter(text -> UTF_8.newEncoder().canEncode(text))
            .map(text -> Json.createObjectBuilder().add("s", text).build().toString())
            .toList();
    FormulaCase both = new FormulaCase("lower(s) || upper(s)", Map.of(), payloads, 2);
    assertIterableEquals(both.atTheServer(), (List<?>) inThePage(List.of(both)).get(0));
  }

  @Test
  void randomViewsGiveTheServersTotals() throws IOException {
    for (int seed = 0; seed < Trials.of(RandomTrial.SEEDS); seed++) {
      Random random = new Random(seed);
      RandomFormulas formulas = new RandomFormulas(random, "payload");
      JsonObjectBuilder computed = Json.createObjectBuilder(RandomFormulas.COMPUTED);
      String definition =
          """
          {"streams":"s","time":"/at","key":"/code","computed":%s,"filter":%s,
           "values":{"mean":{"avg":"net","optional":true},"last":{"latest":"x","optional":true},
                     "all":{"sum":"/lines/*/price","optional":true},"low":{"min":"/n3"},
                     "high":{"max":"/lines/*/qty","optional":true},"n":{"count":true}}}"""
              .formatted(
                  computed.add("x", formulas.value().formula()).build(),
                  Json.createValue(formulas.filter().formula()));
      compare(
          ViewDefinition.parse(definition, 2 + seed % 3),
          RandomRows.payloads(random, 30),
          "seed " + seed);
    }
  }

  @Test
  void awkwardValuesAreReadAsAtTheServer() {
    List<String> payloads = AWKWARD.stream().map(value -> "{\"a\":" + value + "}").toList();
    List<String> uses =
        new ArrayList<>(
            List.of(
                "'key':'@'",
                "'fields':{'f':'@'}",
                "'where':{'@':['200','NULL','']}",
                "'where':{'@':['0200','true']}",
                "'time':'@','zone':'Europe/Berlin','periodStart':{'time':'02:30'}"));
    for (String kind : List.of("sum", "min", "max", "avg", "unique", "latest")) {
      uses.add("'values':{'x':{'" + kind + "':'@'}}");
      uses.add("'values':{'x':{'" + kind + "':'@','optional':true}}");
    }
    for (String use : uses) {
      for (String path : List.of("/a", "/a/v", "/a/*", "/a/*/v", "c", "d", "e")) {
        String json =
            "{'streams':'s','computed':{'c':'a','d':'a * 1.0','e':'a || d'},"
                + use.replace("@", path)
                + "}";
        for (int rules : List.of(ViewDefinition.LENIENT_RULES, ViewDefinition.CANONICAL_RULES)) {
          compare(ViewDefinition.parse(json.replace('\'', '"'), rules), payloads, "rules " + rules);
        }
      }
    }
  }

  private void compare(ViewDefinition view, List<String> payloads, String trial) {
    EntryReader reader = new EntryReader(view);
    Tally tally = new Tally(view, null, Integer.MAX_VALUE);
    List<String> want = new ArrayList<>();
    for (String payload : payloads) {
      Entry entry = FormulaCase.entry(payload, want.size());
      Reading reading = reader.read(entry).orElse(null);
      if (reading == null || reading.rejection() != null) {
        want.add("not counted");
      } else {
        want.add(reading.time() + " " + reading.key() + " " + reading.values());
        tally.add(ViewRow.of(view, entry, reading));
      }
    }
    List<?> got =
        (List<?>)
            page.browser().executeScript(ADD_UP, view.json().toString(), payloads, view.rules());
    for (int i = 0; i < payloads.size(); i++) {
      assertEquals(want.get(i), got.get(i), trial + ": " + view.json() + " on " + payloads.get(i));
    }
    Sums sums = new Sums(view.values());
    tally.addTo(sums, new Sums(view.values()));
    for (int i = 0; i < view.values().size(); i++) {
      // The server counts unique values for each key only.
      if (view.values().get(i).kind() != Measure.Kind.UNIQUE) {
        assertEquals(
            String.valueOf(sums.text(i)), got.get(payloads.size() + i), trial + ": " + view.json());
      }
    }
  }
}
