package io.parley.cli.statement;

import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.cli.statement.Finding.Level;
import io.parley.cli.support.Units;
import io.parley.json.Pointer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the entries of sites that lie outside the recomputed periods, and that no statement bills.
 * Headquarters writes the definition, so it could hide an entry by its streams, its {@code since}
 * or its {@code time}, and every statement would still add up.
 */
@NullMarked
final class OutsideEntries {
  /** The most streams or periods that one finding names. The rest are only counted. */
  private static final int NAMED = 20;

  private enum Kind {
    STREAM(Cause.OTHER_STREAM, "in streams that the view does not read"),
    EXCLUDED(Cause.BEFORE_SINCE, "in periods before the view's \"since\""),
    UNBILLED(Cause.OTHER_PERIOD, "in other periods, where no statement has read them");

    final Cause cause;
    final String text;

    Kind(Cause cause, String text) {
      this.cause = cause;
      this.text = text;
    }
  }

  private final ViewDefinition view;

  /** The numbers of entries by site, by kind, and by the name of their stream or period. */
  private final Map<String, Map<Kind, Map<String, Long>>> bySite = new TreeMap<>();

  /** The numbers of entries without a body in other streams, by reason and stream. */
  private final Map<Gap, Map<String, Long>> gone = new EnumMap<>(Gap.class);

  /** By site, the number of entries that belong to a later period than the recomputed ones. */
  private final Map<String, Long> ofLaterPeriods = new TreeMap<>();

  /** By the name of a period, the number of entries passed to {@link #addErased}. */
  private final Map<String, Long> erased = new TreeMap<>();

  /** The sites of which the policy has no key. */
  private final Set<String> keyless = new TreeSet<>();

  /** The end of the last recomputed period, in microseconds since 1970. */
  private long end = Long.MIN_VALUE;

  OutsideEntries(ViewDefinition view) {
    this.view = view;
  }

  /** Takes each period that is recomputed, before the entries. */
  void recomputes(Period period) {
    end = Math.max(end, period.end());
  }

  /** Whether a formula gives the time of an event, which is then not simply what a site says. */
  boolean computesTime() {
    Pointer time = view.time();
    return time != null && time.root() != Pointer.PAYLOAD;
  }

  void addInStream(String site, String stream) {
    count(site, Kind.STREAM, stream);
  }

  /** Takes an entry of another stream that has no body, so that nothing shows who wrote it. */
  void addGoneInStream(Gap why, String stream) {
    gone.computeIfAbsent(why, first -> new TreeMap<>()).merge(stream, 1L, Long::sum);
  }

  /**
   * Takes an entry that no statement of its period has read.
   *
   * @param time the event's time, as the view reads it
   * @param recorded when the site first wrote the entry
   */
  void addUnread(String site, long time, long recorded) {
    Period period = view.periodAt(time);
    // Say that January is recomputed. A sale of February is rightly unbilled, but headquarters
    // could also hide a January sale by a formula that dates it in February. So the period is
    // trusted only if the site recorded the entry in it, or if the time is the site's own (no
    // formula) and no later than the recording.
    boolean isPeriodTrusted = period.has(recorded) || (time <= recorded && !computesTime());
    if (view.excludes(period)) {
      count(site, Kind.EXCLUDED, period.name());
    } else if (period.start() >= end && isPeriodTrusted) {
      // Shops go on selling after a period has ended, which casts no doubt on it.
      ofLaterPeriods.merge(site, 1L, Long::sum);
    } else {
      count(site, Kind.UNBILLED, period.name());
    }
  }

  /**
   * Takes an entry that headquarters has erased before it was billed. The entry's time went with
   * its body, so the period is one whose statement reports erased entries that it could not bill.
   * That period is not being recomputed, so the user is only told to recompute it.
   */
  void addErased(Period period) {
    erased.merge(period.name(), 1L, Long::sum);
  }

  void addSiteWithoutKey(String site) {
    keyless.add(site);
  }

  private void count(String site, Kind kind, String place) {
    bySite
        .computeIfAbsent(site, first -> new EnumMap<>(Kind.class))
        .computeIfAbsent(kind, first -> new TreeMap<>())
        .merge(place, 1L, Long::sum);
  }

  void print(Findings findings) {
    bySite.forEach(
        (site, kinds) ->
            kinds.forEach(
                (kind, places) -> findings.add(of("site " + site, kind.text, kind.cause, places))));
    gone.forEach(
        (why, places) ->
            findings.add(
                of(
                    why.text + ", and so perhaps of a site",
                    Kind.STREAM.text,
                    causeOf(why),
                    places)));
    for (String site : keyless) {
      findings.add(
          Level.DOUBT,
          "site %s has sent entries or manifests, but the policy has no key of it".formatted(site),
          Cause.OTHER_SITE);
    }
    erased.forEach(
        (period, count) ->
            findings.note(
                "%s erased at headquarters before %s was closed; recompute that period"
                    .formatted(Units.entries(count), period)));
    ofLaterPeriods.forEach(
        (site, count) ->
            findings.note(
                "site %s: %s waiting for the closing of a later period"
                    .formatted(site, Units.entries(count))));
  }

  private static Cause causeOf(Gap gap) {
    return switch (gap) {
      case ERASED -> Cause.ERASED;
      case EXPIRED, CUT, NOT_STORED -> Cause.EXPIRED;
      default -> Cause.LOST;
    };
  }

  private static Finding of(String subject, String text, Cause cause, Map<String, Long> places) {
    List<String> details = new ArrayList<>();
    places.entrySet().stream()
        .limit(NAMED)
        .forEach(one -> details.add(Units.number(one.getValue()) + " in " + one.getKey()));
    if (places.size() > NAMED) {
      details.add("and in %s more".formatted(Units.number(places.size() - NAMED)));
    }
    return new Finding(
        Level.DOUBT,
        List.of(cause),
        "%s: %s %s"
            .formatted(
                subject,
                Units.entries(places.values().stream().mapToLong(count -> count).sum()),
                text),
        details);
  }
}
