package io.parley.cli.statement;

import io.parley.cli.support.Units;
import io.parley.statement.Heading;
import io.parley.statement.Line;
import io.parley.statement.Summary;
import io.parley.view.Measure;
import io.parley.view.index.Sums;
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

  void compare(SortedMap<String, Line> found, Sums total) {
    List<String> shortfalls = new ArrayList<>();
    long lacking = 0;
    for (Map.Entry<String, Line> one : stored.lines.entrySet()) {
      Line signed = one.getValue();
      Line line = found.get(one.getKey());
      long entries = line == null ? 0 : line.entries();
      if (entries < signed.entries()) {
        lacking += signed.entries() - entries;
        shortfalls.add(counts(signed, entries));
      }
      if (line != null) {
        compare(signed, line);
      } else if (signed.entries() <= 0) {
        findings.differs(counts(signed, 0));
      }
    }
    if (lacking > coverage.billable()) {
      shortfalls.forEach(findings::differs);
    } else if (lacking > 0) {
      findings.unchecked(
          "the totals of %s of its keys were not added up again".formatted(shortfalls.size()));
    }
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
                      .formatted(name(line), Units.entries(line.entries()))));
    }
    compareSummary(total, lacking);
    if (!uncheckedValues.isEmpty()) {
      findings.unchecked(
          "%s could not be checked, because entries of earlier statements are gone"
              .formatted(String.join(", ", uncheckedValues)));
    }
  }

  private static String name(Line line) {
    return "key " + Values.quoted(line.key());
  }

  private static String counts(Line signed, long found) {
    return "%s %s: its line has %s, but the log has %s"
        .formatted(
            name(signed),
            found == 0 ? "is extra" : "differs",
            Units.entries(signed.entries()),
            found == 0 ? "none" : Units.number(found));
  }

  private void compare(Line signed, Line found) {
    if (found.entries() > signed.entries()) {
      findings.differs(counts(signed, found.entries()));
      return;
    }
    boolean whole = found.entries() == signed.entries();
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
    if (whole
        && same
        && (signed.detail() != found.detail() || !groups(signed).equals(groups(found)))) {
      findings.differs(
          name(signed) + " differs: its line splits the totals wrongly by stream, site and fields");
    }
  }

  /** Whether further entries can turn what some entries give into what a line says. */
  private static boolean admits(
      Measure measure, Line signed, @Nullable String said, @Nullable String got) {
    if (measure.kind() == Measure.Kind.COUNT) {
      return Long.toString(signed.entries()).equals(said);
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

  private List<Map<String, JsonValue>> groups(Line line) {
    List<Map<String, JsonValue>> groups = new ArrayList<>();
    for (JsonValue json : line.json(heading.definition()).build().getJsonArray("groups")) {
      Map<String, JsonValue> group = new HashMap<>(json.asJsonObject());
      if (coverage.billsUnseen()) {
        // It names the entry with the latest value, of which only a repeat may be left.
        group.remove("order");
      }
      groups.add(group);
    }
    return groups;
  }

  /**
   * @param lacking how many entries of the remaining lines were not found
   */
  private void compareSummary(Sums found, long lacking) {
    Summary.Figures figures = stored.statement.summary().figures();
    long inLines = stored.lines.values().stream().mapToLong(Line::entries).sum();
    long notFound = figures.entries() - found.count();
    if (notFound < 0 || notFound > coverage.billable()) {
      findings.differs(
          "the summary has %s, but the log has %s"
                  .formatted(Units.entries(figures.entries()), Units.number(found.count()))
              + (notFound > 0 && coverage.billable() > 0
                  ? ", and at most %s more can be among those that could not be checked"
                      .formatted(Units.number(coverage.billable()))
                  : ""));
    } else if (notFound < lacking || (stored.goneLines() == 0 && inLines != figures.entries())) {
      findings.differs(
          "the summary has %s, which does not fit the %s of its lines"
              .formatted(Units.entries(figures.entries()), Units.number(inLines)));
    } else if (notFound == 0) {
      compareValues(figures, found, "entries");
    } else if (stored.goneLines() == 0
        && stored.lines.values().stream().noneMatch(line -> line.detail() == Line.Detail.NONE)) {
      Sums signed = new Sums(measures);
      stored
          .lines
          .values()
          .forEach(line -> line.groups().forEach(group -> signed.add(group.sums())));
      compareValues(figures, signed, "lines");
    } else {
      findings.unchecked("the summary's values could not be checked");
    }
  }

  private void compareValues(Summary.Figures figures, Sums sums, String source) {
    for (int i = 0; i < measures.size(); i++) {
      if (!Objects.equals(figures.values().get(i), sums.text(i))) {
        findings.differs(
            "the summary has %s = %s, but the %s give %s"
                .formatted(measures.get(i).name(), figures.values().get(i), source, sums.text(i)));
      }
    }
  }
}
