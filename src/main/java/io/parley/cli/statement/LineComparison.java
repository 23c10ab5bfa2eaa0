package io.parley.cli.statement;

import io.parley.app.statement.Heading;
import io.parley.app.statement.Line;
import io.parley.app.statement.Summary;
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
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Compares a statement's lines and totals with recomputed ones. Entries that are gone can explain
 * why fewer were found, but never why more were.
 */
final class LineComparison {
  private final StoredStatement stored;
  private final Coverage coverage;
  private final Heading heading;
  private final List<Measure> measures;
  private final boolean hasAllEarlier;
  private final Findings findings;
  private final TreeSet<String> uncheckedValues = new TreeSet<>();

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
  }

  void compare(SortedMap<String, Line> found, Sums billed, Sums credited) {
    long lacking = compareCounts(Side.BILLED, found);
    long lackingCredits = compareCounts(Side.CREDITED, found);
    stored.lines.forEach(
        (key, signed) -> {
          Line line = found.get(key);
          if (line != null) {
            compare(signed, line);
          } else if (signed.entries() <= 0 && signed.credited() <= 0) {
            findings.differs(counts(Side.BILLED, signed, 0));
          }
        });
    List<Line> missing =
        found.entrySet().stream()
            .filter(one -> !stored.lines.containsKey(one.getKey()))
            .map(Map.Entry::getValue)
            .toList();
    if (missing.size() > stored.goneLines()) {
      missing.forEach(
          line ->
              findings.differs(
                  "%s is missing: it has no line, but the log has %s"
                      .formatted(name(line), Side.contents(line))));
    }
    boolean fits = compareSummary(Side.BILLED, billed.count(), lacking);
    if (compareSummary(Side.CREDITED, credited.count(), lackingCredits) && fits) {
      compareSummaryValues(billed, credited);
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

  /** Returns how many entries of the remaining lines were not found. */
  private long compareCounts(Side side, SortedMap<String, Line> found) {
    List<String> shortfalls = new ArrayList<>();
    long lacking = 0;
    for (Map.Entry<String, Line> one : stored.lines.entrySet()) {
      Line signed = one.getValue();
      Line line = found.get(one.getKey());
      long count = line == null ? 0 : side.count(line);
      if (count < side.count(signed)) {
        lacking += side.count(signed) - count;
        shortfalls.add(counts(side, signed, count));
      } else if (count > side.count(signed)) {
        findings.differs(counts(side, signed, count));
      }
    }
    if (lacking > unchecked(side)) {
      shortfalls.forEach(findings::differs);
    } else if (lacking > 0) {
      findings.unchecked(
          "the %s of %s of its keys were not added up again"
              .formatted(side == Side.BILLED ? "totals" : "credits", shortfalls.size()));
    }
    return lacking;
  }

  private long unchecked(Side side) {
    return side == Side.BILLED ? coverage.billable() : coverage.creditable();
  }

  private void compare(Line signed, Line found) {
    if (found.entries() > signed.entries() || found.credited() > signed.credited()) {
      return;
    }
    boolean whole = found.entries() == signed.entries() && found.credited() == signed.credited();
    boolean same = true;
    for (int i = 0; i < measures.size(); i++) {
      Measure measure = measures.get(i);
      String said = signed.values().get(i);
      String got = found.values().get(i);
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
      if (whole ? !Objects.equals(said, got) : !admits(measure, signed, said, got)) {
        same = false;
        findings.differs(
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
        findings.differs(
            "%s differs: its line splits the %s wrongly by stream, site and fields"
                .formatted(name(signed), side == Side.BILLED ? "totals" : "credits"));
      }
    }
  }

  /** Entries that are gone may have made the line less detailed. */
  private boolean hasGroupsOf(Side side, Line signed, Line found, boolean whole) {
    if (signed.detail() != found.detail()) {
      return !whole;
    }
    return side.count(signed) != side.count(found)
        || groups(side, signed).equals(groups(side, found));
  }

  /** Whether further entries can turn what some entries give into what a line says. */
  private static boolean admits(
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
        // It names the entry with the latest value, of which only a repeat may be left.
        group.remove("order");
      }
      groups.add(group);
    }
    return groups;
  }

  /**
   * Returns whether the summary's count is possible.
   *
   * @param lacking how many entries of the remaining lines were not found
   */
  private boolean compareSummary(Side side, long found, long lacking) {
    Summary.Figures figures = stored.statement.summary().figures();
    long said = side == Side.BILLED ? figures.entries() : figures.credited();
    long inLines = stored.lines.values().stream().mapToLong(side::count).sum();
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
    if (notFound < lacking || (stored.goneLines() == 0 && inLines != said)) {
      findings.differs(
          "the summary has %s, which does not fit the %s of its lines"
              .formatted(side.text(said), Units.number(inLines)));
      return false;
    }
    return true;
  }

  private void compareSummaryValues(Sums billed, Sums credited) {
    Summary.Figures figures = stored.statement.summary().figures();
    if (figures.entries() == billed.count() && figures.credited() == credited.count()) {
      compareValues(figures, Sums.net(measures, billed, credited), "entries");
    } else if (stored.goneLines() == 0
        && stored.lines.values().stream().noneMatch(line -> line.detail() == Line.Detail.NONE)) {
      compareValues(figures, Sums.net(measures, sum(Side.BILLED), sum(Side.CREDITED)), "lines");
    } else {
      findings.unchecked("the summary's values could not be checked");
    }
  }

  private Sums sum(Side side) {
    Sums all = new Sums(measures);
    stored.lines.values().forEach(line -> all.add(side.sum(line, measures)));
    return all;
  }

  private void compareValues(Summary.Figures figures, List<@Nullable String> found, String source) {
    for (int i = 0; i < measures.size(); i++) {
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
