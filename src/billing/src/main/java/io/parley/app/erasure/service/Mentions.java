package io.parley.app.erasure.service;

import io.parley.app.erasure.service.Impact.Holder;
import io.parley.app.erasure.service.Impact.Place;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.statement.service.Books;
import io.parley.app.view.Measure;
import io.parley.app.view.index.ViewRow;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what goes with a key, among the entries that hold its text but that the erasure of the
 * key itself does not cover. For one request.
 *
 * <p>The customer's own entries always go. The others, and the lines of statements, are
 * <b>mentions</b>. For example, annika is erased. Bob's sale with the payload {@code
 * {"for":"annika"}} is a mention. If a view has the field {@code for}, so is Bob's line in the
 * month's statement, which lists his sums by that field.
 */
final class Mentions {
  /** The entries and lines that the request erases too, with their streams. */
  final Map<EntryRef, String> chosen = new LinkedHashMap<>();

  /**
   * The chosen lines of other keys that must be erased after the key. An erased line shows only the
   * partition of its key. If that may be the erased key's partition, and the line was erased just
   * before the key, totals would take it for the key's own line.
   */
  final Set<EntryRef> afterKey = new HashSet<>();

  /** Those of the chosen that are no mentions. */
  private final Set<EntryRef> own = new HashSet<>();

  /** Everything that was found, chosen or not, by the place that holds it. */
  private final Map<Place, Set<EntryRef>> holders = new LinkedHashMap<>();

  private final KeyRequest request;
  private final NameFinder finder;

  Mentions(KeyRequest request, NameFinder finder) {
    this.request = request;
    this.finder = finder;
  }

  /** Whether the name was found in this view or its statements. */
  boolean concerns(String view) {
    return holders.keySet().stream()
        .anyMatch(place -> place.holder().isInView() && place.name().equals(view));
  }

  /** Whether an event was chosen that is not the customer's own. */
  boolean hasEvents() {
    return chosen.entrySet().stream()
        .anyMatch(one -> !own.contains(one.getKey()) && !StatementStreams.includes(one.getValue()));
  }

  /** Counts what is taken, and what remains if these are erased, which include the chosen ones. */
  void count(Set<EntryRef> erased, Impact impact) {
    holders.forEach(
        (place, entries) -> {
          for (EntryRef one : entries) {
            if (!erased.contains(one)) {
              impact.remaining().merge(place, 1L, Long::sum);
            } else if (chosen.containsKey(one) && !own.contains(one)) {
              impact.taken().merge(place, 1L, Long::sum);
            }
          }
        });
  }

  /** Adds an entry that a scan has found. */
  void add(Entry entry) {
    String stream = request.stream();
    if (stream == null
        || stream.equals(entry.stream())
        || NameFinder.mayBill(entry, stream::equals)) {
      NameFinder.Finding finding = finder.in(entry);
      finding.places().forEach(place -> add(entry, finding.own(), place));
    }
  }

  private void add(Entry entry, boolean isOwn, Place place) {
    EntryRef ref = EntryRef.of(entry);
    hold(ref, place);
    boolean wanted =
        switch (place.holder()) {
          case ENTRIES, STATEMENTS, VALUES -> !request.keepsMentions();
          case TEXTS -> request.asksForMentions();
          case SUMMARIES, REASONS, SPELLINGS, UNCLEAR -> false;
        };
    if (!(isOwn || wanted)
        || !place.erasable()
        || (request.stream() != null && !entry.stream().equals(request.stream()))) {
      return;
    }
    chosen.put(ref, entry.stream());
    if (isOwn) {
      own.add(ref);
    }
    // The line is another key's, but its header may not show that: see afterKey.
    if (StatementStreams.holdsStatements(entry.stream())
        && place.field() != null
        && (entry.header().partition() == EntryHeader.NO_PARTITION
            || request.isViewKeyOnly()
            || entry.header().partition()
                == new EntryAttributes(request.key(), null, null).partition())) {
      afterKey.add(ref);
    }
  }

  private void hold(EntryRef entry, Place place) {
    holders.computeIfAbsent(place, first -> new HashSet<>()).add(entry);
  }

  /** Searches the summaries of a view's statements, also of those that a rival has replaced. */
  void findInSummaries(Books books) {
    Stream.concat(books.chain().all().stream(), books.chain().superseded().stream())
        .forEach(
            statement -> {
              for (int value : latestValues(statement)) {
                findInSummary(statement, value, request.key());
                books
                    .reader()
                    .line(statement, request.key())
                    .ifPresent(
                        line -> findInSummary(statement, value, line.line().values().get(value)));
              }
            });
  }

  /** Searches the line of another key for the texts of erased entries. */
  void findQuotes(BillingImpact.BilledLine line) {
    for (int value : latestValues(line.statement())) {
      if (line.quotes(value)) {
        Entry entry = line.stored().entry();
        add(entry, false, finder.ofLine(entry, nameOf(line.statement(), value)));
        line.erased().stream()
            .filter(ViewRow::hasEvent)
            .flatMap(row -> row.reading().values().get(value).stream())
            .forEach(text -> findInSummary(line.statement(), value, text));
      }
    }
  }

  /**
   * The indexes of the statement's values of the kind {@code latest}. These copy a text from an
   * entry, and so may hold the name.
   */
  private static List<Integer> latestValues(Statement statement) {
    List<Measure> values = statement.heading().definition().values();
    return IntStream.range(0, values.size())
        .filter(i -> values.get(i).kind() == Measure.Kind.LATEST)
        .boxed()
        .toList();
  }

  private static String nameOf(Statement statement, int value) {
    return statement.heading().definition().values().get(value).name();
  }

  /**
   * Reports a text that a statement's summary holds as a {@code latest} value. A summary cannot be
   * erased, because its period would then be billed again. Newer summaries only point to the line
   * that has the text ({@code latestIn}), and so hold nothing to report.
   */
  private void findInSummary(Statement statement, int value, @Nullable String text) {
    Summary summary = statement.summary();
    String name = nameOf(statement, value);
    if (text != null
        && text.equals(summary.figures().values().get(value))
        && !summary.place().latestIn().containsKey(name)) {
      hold(
          summary.place().opening(),
          new Place(statement.heading().view(), Holder.SUMMARIES, name, false));
    }
  }
}
