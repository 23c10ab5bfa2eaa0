package io.parley.app.view.formula;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.parley.app.view.EntryReader;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.json.Numeral;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import jakarta.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A formula with the payloads to try it on. Results are spelled as in {@code view/formulas.txt}.
 *
 * @param others further computed values, which the formula may name
 * @param rules those of its view
 */
@NullMarked
public record FormulaCase(
    String formula, Map<String, String> others, List<String> payloads, int rules) {
  /** The name of the computed value that has the formula. */
  public static final String NAME = "it";

  static final String REFUSED = "refused";
  static final String ERROR = "error";

  /** A case of the file, which has one payload. */
  public record Listed(int line, FormulaCase given, String result) {
    @Override
    public String toString() {
      return "line " + line + ": " + given.formula();
    }
  }

  public static List<Listed> listed() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("src/test/resources/view/formulas.txt"));
    List<Listed> all = new ArrayList<>();
    Map<String, String> others = new HashMap<>();
    String payload = "";
    int rules = ViewDefinition.LENIENT_RULES;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (line.startsWith("given ")) {
        payload = line.substring("given ".length());
        others.clear();
      } else if (line.startsWith("rules ")) {
        rules = Integer.parseInt(line.substring("rules ".length()));
      } else if (line.startsWith("let ")) {
        String[] parts = line.substring("let ".length()).split(" = ", 2);
        others.put(parts[0], parts[1]);
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        String[] parts = line.split(" => ", 2);
        FormulaCase given = new FormulaCase(parts[0], Map.copyOf(others), List.of(payload), rules);
        all.add(new Listed(i + 1, given, parts[1]));
      }
    }
    return all;
  }

  public FormulaCase withRules(int other) {
    return new FormulaCase(formula, others, payloads, other);
  }

  /** The JSON of a view that computes the formula. */
  public String definition() {
    return Json.createObjectBuilder()
        .add("streams", "s")
        .add("rules", rules)
        .add("computed", Json.createObjectBuilder(others).add(NAME, formula))
        .build()
        .toString();
  }

  /** An entry of the stream {@code s}. */
  public static Entry entry(String payload, int sequence) {
    return new NewEntry("s", "application/json", payload.getBytes(UTF_8), EntryAttributes.NONE)
        .at(
            new Stamp(new Origin("a", 1), sequence + 1, 1_800_000_000_000_000L + sequence),
            sequence,
            new byte[Entry.SALT_BYTES]);
  }

  /** What the server's evaluator gives for each payload. */
  public List<String> atTheServer() {
    EntryReader reader;
    try {
      reader = new EntryReader(ViewDefinition.parse(definition()));
    } catch (InvalidInputException e) {
      return Collections.nCopies(payloads.size(), REFUSED);
    }
    return payloads.stream()
        .map(payload -> reader.preview(entry(payload, 0)).get(NAME))
        .map(result -> result.error() == null ? spelled(Numeral.asWritten(result.value())) : ERROR)
        .toList();
  }

  static String spelled(@Nullable Object value) {
    if (value instanceof List<?> items) {
      return items.stream().map(FormulaCase::spelled).collect(joining(", ", "[", "]"));
    }
    if ("".equals(value) || "NULL".equals(value)) {
      return "null";
    }
    if (value instanceof String text && !text.matches("-?\\d+(\\.\\d+)?")) {
      return "'" + text + "'";
    }
    return value instanceof Map ? "object" : String.valueOf(value);
  }
}
