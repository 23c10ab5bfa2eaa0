package io.parley.cli.statement;

import io.parley.app.statement.Heading;
import io.parley.app.statement.Line;
import io.parley.app.statement.Summary;
import io.parley.app.statement.Tally;
import io.parley.app.view.Measure;
import io.parley.app.view.index.Sums;
import io.parley.cli.support.Units;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Compares a statement's signed lines, one for each key, and its summary with the recomputed
 * totals.
 *
 * <p>Entries that are gone can explain why fewer were found than a line says, but never why more
 * were. Each shortfall is first noted as a difference. {@link #finish} withdraws those if their sum
 * stays within the number of entries that the {@link Coverage} could not check.
 */
final class LineComparison {
  private final StoredStatement stored;
  private final Coverage coverage;
  private final Heading heading;
  private final List<Measure> measures;
  private final boolean hasAllEarlier;
  private final Findings findings;
  private final TreeSet<String> uncheckedValues = new TreeSet<>();
  private final Totals billed;
  private final Totals credited;

  /** The keys whose line has other values than their rows give. */
  private final Findings.Differences unequal;

  /** The keys that have rows, but no line. */
  private final Findings.Differences missing;

  /**
   * Whether a line has no groups, so that the summary's values cannot be added up from the lines.
   */
  private boolean lacksDetail;

  /** The billed or the credited sums of the keys so far, as signed and as recomputed. */
  private final class Totals {
    final Side side;
    final Sums found = new Sums(measures);
    final Sums signed = new Sums(measures);
    final Findings.Differences excesses = findings.reserve();
    final Findings.Differences shortfalls = findings.reserve();

    /** How many entries the signed lines so far count. */
    long inLines;

    /** How many entries of the lines so far were not found. */
    long lacking;

    Totals(Side side) {
      this.side = side;
    }

    void add(Line line, @Nullable Line recomputed) {
      inLines += side.count(line);
      signed.add(side.sum(line, measures));
      long count = recomputed == null ? 0 : side.count(recomputed);
      if (count < side.count(line)) {
        lacking += side.count(line) - count;
        shortfalls.add(counts(side, line, count));
      } else if (count > side.count(line)) {
        excesses.add(counts(side, line, count));
      }
    }

    void excuseShortfalls() {
      if (lacking > 0 && lacking <= unchecked(side)) {
        shortfalls.withdraw();
        findings.unchecked(
            "the %s of %s of its keys were not added up again"
                .formatted(side == Side.BILLED ? "totals" : "credits", shortfalls.size()));
      }
    }
  }

  /**
   * @param hasAllEarlier whether the entries of the period's earlier statements were all found
   */
  LineComparison(
      StoredStatement stored, Coverage coverage, boolean hasAllEarlier, Findings findings) {
    this.stored = stored;
    this.coverage = coverage;
    this.heading = stored.statement.heading();
    this.measures = heading.definition().values();
    this.hasAllEarlier = hasAllEarlier;
    this.findings = findings;
    this.billed = new Totals(Side.BILLED);
    this.credited = new Totals(Side.CREDITED);
    this.unequal = findings.reserve();
    this.missing = findings.reserve();
  }

  /** Takes the keys in their order. */
  void add(@Nullable Line signed, Tally tally) {
    // With 0, the tally always computes unique values. compare() decides whether they can be
    // trusted.
    Line line = tally.lines(key -> 0).findFirst().orElse(null);
    tally.addTo(billed.found, credited.found);
    if (signed != null) {
      lacksDetail |= signed.detail() == Line.Detail.NONE;
      billed.add(signed, line);
      credited.add(signed, line);
      if (line != null) {
        compare(signed, line);
      } else if (signed.entries() <= 0 && signed.credited() <= 0) {
        // A line that counts nothing has caused no shortfall above, but must not exist either.
        unequal.add(counts(Side.BILLED, signed, 0));
      }
    } else if (line != null) {
      missing.add(
          "%s is missing: it has no line, but the log has %s"
              .formatted(name(line), Side.contents(line)));
    }
  }

  long found(Side side) {
    return (side == Side.BILLED ? billed : credited).found.count();
  }

  /** Call it once, after all keys. */
  void finish() {
    billed.excuseShortfalls();
    credited.excuseShortfalls();
    // Each line whose own entry has lost its body explains one key without a line.
    if (missing.size() <= stored.goneLines()) {
      missing.withdraw();
    }
    // Both calls report their differences, so neither may be skipped.
    boolean fits = compareSummary(billed);
    if (compareSummary(credited) && fits) {
      compareSummaryValues();
    }
    if (!uncheckedValues.isEmpty()) {
      findings.unchecked(
          "%s could not be checked, because entries of earlier statements are gone"
              .formatted(String.join(", ", uncheckedValues)));
    }
  }

  private static String name(Line line) {
    return "key " + Values.quoted(line.key());
  }

  private static String counts(Side side, Line signed, long found) {
    return "%s %s: its line has %s, but the log has %s"
        .formatted(
            name(signed),
            found == 0 && side == Side.BILLED ? "is extra" : "differs",
            side.text(side.count(signed)),
            found == 0 ? "none" : Units.number(found));
  }

  /** At most so many entries of a side could not be checked. */
  private long unchecked(Side side) {
    return side == Side.BILLED ? coverage.billable() : coverage.creditable();
  }

  private void compare(Line signed, Line found) {
    // Totals.add has reported the excess already, and the values would only repeat it.
    if (found.entries() > signed.entries() || found.credited() > signed.credited()) {
      return;
    }
    boolean whole = found.entries() == signed.entries() && found.credited() == signed.credited();
    boolean same = true;
    for (int i = 0; i < measures.size(); i++) {
      Measure measure = measures.get(i);
      String said = signed.values().get(i);
      String got = found.values().get(i);
      // A supplement counts only the unique values that earlier statements have not counted.
      if (measure.kind() == Measure.Kind.UNIQUE && heading.number() > 1) {
        if (said == null) {
          // The node no longer had the earlier entries, so the line claims nothing.
          continue;
        }
        if (!hasAllEarlier) {
          uncheckedValues.add(measure.name());
          continue;
        }
      }
      if (whole ? !Objects.equals(said, got) : !couldBeExplained(measure, signed, said, got)) {
        same = false;
        unequal.add(
            "%s differs: its line has %s = %s, but the %s give %s"
                .formatted(
                    name(signed),
                    measure.name(),
                    said,
                    whole ? "entries" : "remaining entries",
                    got));
      }
    }
    for (Side side : Side.values()) {
      if (same && !hasGroupsOf(side, signed, found, whole)) {
        same = false;
        unequal.add(
            "%s differs: its line splits the %s wrongly by stream, site and fields"
                .formatted(name(signed), side == Side.BILLED ? "totals" : "credits"));
      }
    }
  }

  /**
   * Whether both lines divide their totals alike by stream, site and fields. A line with too many
   * groups has less detail, so the two may differ in that if entries are gone.
   */
  private boolean hasGroupsOf(Side side, Line signed, Line found, boolean whole) {
    if (signed.detail() != found.detail()) {
      return !whole;
    }
    return side.count(signed) != side.count(found)
        || groups(side, signed).equals(groups(side, found));
  }

  /**
   * Whether entries that are gone could turn the recomputed value into the signed one. Further
   * entries can only lower a minimum, and only raise a maximum or a number of unique values. They
   * can give a sum any value. A count must agree with the line's own numbers.
   *
   * @param said the signed value
   * @param got the value from the entries that are left
   */
  private static boolean couldBeExplained(
      Measure measure, Line signed, @Nullable String said, @Nullable String got) {
    if (measure.kind() == Measure.Kind.COUNT) {
      return Long.toString(signed.entries() - signed.credited()).equals(said);
    }
    if (got == null || said == null) {
      return got == null || measure.kind() == Measure.Kind.UNIQUE;
    }
    try {
      return switch (measure.kind()) {
        case MIN -> new BigDecimal(said).compareTo(new BigDecimal(got)) <= 0;
        case MAX, UNIQUE -> new BigDecimal(said).compareTo(new BigDecimal(got)) >= 0;
        default -> true;
      };
    } catch (NumberFormatException e) {
      return false;
    }
  }

  private List<Map<String, JsonValue>> groups(Side side, Line line) {
    List<Map<String, JsonValue>> groups = new ArrayList<>();
    for (JsonValue json :
        line.json(heading.definition())
            .build()
            .getOrDefault(side.groups, JsonValue.EMPTY_JSON_ARRAY)
            .asJsonArray()) {
      Map<String, JsonValue> group = new HashMap<>(json.asJsonObject());
      if (side == Side.BILLED ? coverage.billsUnseen() : coverage.creditable() > 0) {
        // This member names the entry that has the latest value. That entry may be gone while a
        // repeat of it is left, which gives the same value under another name.
        group.remove("order");
      }
      groups.add(group);
    }
    return groups;
  }

  /** Returns whether the summary's count is possible. */
  private boolean compareSummary(Totals totals) {
    Side side = totals.side;
    long found = totals.found.count();
    Summary.Figures figures = stored.statement.summary().figures();
    long said = side == Side.BILLED ? figures.entries() : figures.credited();
    long inLines = totals.inLines;
    long notFound = said - found;
    if (notFound < 0 || notFound > unchecked(side)) {
      findings.differs(
          "the summary has %s, but the log has %s".formatted(side.text(said), Units.number(found))
              + (notFound > 0 && unchecked(side) > 0
                  ? ", and at most %s more can be among those that could not be checked"
                      .formatted(Units.number(unchecked(side)))
                  : ""));
      return false;
    }
    // The summary must lack at least as many entries as its lines do. If no line is gone, it must
    // count exactly what they count.
    if (notFound < totals.lacking || (stored.goneLines() == 0 && inLines != said)) {
      findings.differs(
          "the summary has %s, which does not fit the %s of its lines"
              .formatted(side.text(said), Units.number(inLines)));
      return false;
    }
    return true;
  }

  /** Compares the summary's values with the entries if all were found, and else with the lines. */
  private void compareSummaryValues() {
    Summary.Figures figures = stored.statement.summary().figures();
    if (figures.entries() == found(Side.BILLED) && figures.credited() == found(Side.CREDITED)) {
      compareValues(figures, Sums.net(measures, billed.found, credited.found), "entries");
    } else if (stored.goneLines() == 0 && !lacksDetail) {
      compareValues(figures, Sums.net(measures, billed.signed, credited.signed), "lines");
    } else {
      findings.unchecked("the summary's values could not be checked");
    }
  }

  private void compareValues(Summary.Figures figures, List<@Nullable String> found, String source) {
    for (int i = 0; i < measures.size(); i++) {
      // A summary may leave out the text of a latest value, and name the line that has it.
      boolean onlyInLine =
          measures.get(i).kind() == Measure.Kind.LATEST
              && figures.values().get(i) == null
              && stored.statement.summary().place().latestIn().containsKey(measures.get(i).name());
      if (!onlyInLine && !Objects.equals(figures.values().get(i), found.get(i))) {
        findings.differs(
            "the summary has %s = %s, but the %s give %s"
                .formatted(measures.get(i).name(), figures.values().get(i), source, found.get(i)));
      }
    }
  }
}
