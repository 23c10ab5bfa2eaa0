package io.parley.app.erasure.http;

import io.parley.app.erasure.service.AssessedErasures.Assessed;
import io.parley.app.erasure.service.Impact;
import io.parley.app.erasure.service.Impact.Holder;
import io.parley.app.erasure.service.Impact.Place;
import io.parley.app.erasure.service.KeyRequest;
import io.parley.node.erasure.IncompleteSearches.Cause;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.Erasures;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Puts into words what an erasure harms and what it leaves behind. A response may be stored beyond
 * the erasure, so no message quotes the key.
 */
record ErasureWarnings(Assessed erasure) {
  /** All that a response or a dry run reports. */
  List<Warning> of(Erasures.Result result) {
    List<Warning> all = new ArrayList<>();
    if (erasure.request() != null && erasure.found() == 0 && result.entries() == 0) {
      all.add(
          new Warning(
              "erasure-found-nothing",
              "found no entry to erase. A name must match exactly, so check its spelling"));
    }
    List<String> locked =
        result.skippedStreams().stream()
            .filter(name -> !StatementStreams.holdsStatements(name))
            .toList();
    if (!locked.isEmpty()) {
      all.add(
          new Warning(
              "erasure-skips-streams",
              "these streams forbid erasure: " + String.join(", ", locked)));
    }
    if (erasure.repeated()) {
      all.add(
          new Warning(
              "erasure-repeated",
              "the entry was erased already, and no version of its event is left here. If a site later sends a correction that has moved the event to another key, erase that correction"));
    }
    if (erasure.correctionsUnknown() && !erasure.report().incomplete().contains(Cause.ARCHIVE)) {
      all.add(
          new Warning(
              "erasure-archive-pending",
              "the archive could not be searched to the end for other versions. That search is left to the background, and parley erase --check says when it has finished"));
    }
    all.addAll(omissions());
    all.addAll(losses());
    return all;
  }

  /** Why data may remain, which the caller must accept with {@code partial=true}. */
  List<Warning> omissions() {
    List<Warning> all = new ArrayList<>();
    erasure.obstacles().forEach(why -> all.add(new Warning("erasure-unsearched", why)));
    for (String view : erasure.impact().incomplete()) {
      all.add(
          new Warning(
              "erasure-unsearched",
              "the view %s is behind the log or cannot be read".formatted(view)));
    }
    all.addAll(erasure.report().warnings());
    erasure.impact().remaining().forEach((place, count) -> all.add(left(place, count)));
    return all;
  }

  /** The harm to bills, totals and others' entries, which the caller must confirm. */
  List<Warning> losses() {
    List<Warning> all = new ArrayList<>();
    Impact impact = erasure.impact();
    KeyRequest request = erasure.request();
    addPeriods(
        all,
        impact.unbilled(),
        "erasure-takes-unbilled",
        "this takes %3$s from period %1$s of view %2$s that no statement has billed. To keep that in the bill, close the period before you erase");
    addPeriods(
        all,
        impact.uncredited(),
        "erasure-loses-credit",
        "period %1$s of view %2$s needs a credit for %3$s, which no statement can give after the erasure. Close the period again before you erase");
    addPeriods(
        all,
        impact.staysInTotals(),
        "erasure-stays-in-totals",
        "once period %1$s of view %2$s expires, its totals include %3$s of this erasure again, and say includesErased");
    for (String view : impact.incomplete()) {
      all.add(
          new Warning(
              "erasure-views-incomplete",
              "this may take unbilled entries or a credit from view " + view));
    }
    for (Map.Entry<Place, Long> taken : impact.taken().entrySet()) {
      Place place = taken.getKey();
      boolean ownLines = place.holder() == Holder.STATEMENTS && place.field() == null;
      // Whoever asks for the mentions means at least the customer's own lines.
      if (!ownLines || request == null || !request.asksForMentions()) {
        String advice =
            ownLines
                ? ". Export the statements that you must keep before you erase"
                : ". Each goes as a whole, even if it is another customer's";
        all.add(
            new Warning(
                "erasure-takes-mentions",
                "this erases " + where(place, taken.getValue()) + advice));
      }
    }
    return all;
  }

  /**
   * Adds a warning for each period. In {@code message}, {@code %1$s} is the period, {@code %2$s}
   * the view, and {@code %3$s} the number of entries.
   */
  private static void addPeriods(
      List<Warning> all, Map<Impact.ViewPeriod, Long> counts, String code, String message) {
    for (Map.Entry<Impact.ViewPeriod, Long> one : counts.entrySet()) {
      String entries = count(one.getValue(), "entry", "entries");
      all.add(
          new Warning(
              code, message.formatted(one.getKey().period(), one.getKey().view(), entries)));
    }
  }

  private Warning left(Place place, long count) {
    if (place.holder() == Holder.SUMMARIES) {
      return new Warning(
          "erasure-leaves-summaries",
          "view %s keeps the key's text as the value %s in %s of an earlier release, which cannot be erased"
              .formatted(
                  place.name(),
                  place.field(),
                  count(count, "statement summary", "statement summaries")));
    }
    return new Warning(
        "erasure-leaves-mentions", "this leaves " + where(place, count) + remedy(place));
  }

  private String remedy(Place place) {
    KeyRequest request = erasure.request();
    if (!place.erasable()) {
      return ", because erasure is forbidden there";
    }
    if (request == null || request.keepsMentions()) {
      return "";
    }
    return switch (place.holder()) {
      case REASONS -> ". To remove it, erase that entry, which takes its whole event";
      case SPELLINGS -> ". If that is the same person, erase that spelling too";
      case UNCLEAR ->
          ". Nothing says whom these entries are about, so first set the stream's customer column (Columns on the page, or parley append %s --remember --key-field COLUMN)"
              .formatted(place.name());
      default ->
          place.holder() == Holder.TEXTS && !request.asksForMentions()
              ? ". To erase them whole, ask for all mentions (--mentions)"
              : ". To erase them too, name no stream";
    };
  }

  /** Such as "2 entries of stream orders with the name in the column Customer". */
  private static String where(Place place, long count) {
    boolean lines =
        place.holder() == Holder.STATEMENTS || StatementStreams.holdsStatements(place.name());
    String how =
        switch (place.holder()) {
          case TEXTS -> " within a longer text";
          case REASONS -> " in the reason of a correction";
          case SPELLINGS -> " in another spelling";
          case UNCLEAR -> " as a number or within a text";
          default -> "";
        };
    String field =
        switch (place.field()) {
          case null -> place.holder().isInView() ? " as the key" : "";
          case Place.IDENTITY -> " in the id or source";
          case String name ->
              (place.holder().isInView() ? " in the field " : " in the column ") + name;
        };
    return "%s of %s %s with the name%s%s"
        .formatted(
            lines
                ? count(count, "statement line", "statement lines")
                : count(count, "entry", "entries"),
            place.holder().isInView() ? "view" : "stream",
            place.name(),
            how,
            field);
  }

  private static String count(long count, String one, String many) {
    return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? one : many);
  }
}
