package io.parley.app.statement.service;

import io.parley.app.statement.Heading;
import io.parley.app.statement.IdentityBlock;
import io.parley.app.statement.IdentityBlock.Kind;
import io.parley.app.statement.IdentitySet;
import io.parley.app.statement.Statement;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.Revision;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.app.view.service.Views;
import io.parley.archive.ArchiveException;
import io.parley.node.error.ReplicationException;
import io.parley.replica.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns a writer, before an append, that a view will not count an event. Once a voided event has
 * expired, the log forgets its id and accepts it again as new. But statements list the voided
 * events, so the view still leaves it out. The same holds for a billed event that comes back with
 * other content, which the view takes for a conflict.
 */
public record VoidedEvents(Views views, Statements statements) {

  /**
   * The warnings about some entries that are not appended yet, by their sequences. They name no
   * view, because a sender may have no right to read. It may block for seconds.
   *
   * @param entries is asked only if entries that a view has read may be gone
   */
  public Map<Long, String> warnings(String stream, Supplier<List<Entry>> entries) {
    Map<Long, String> warnings = new HashMap<>();
    for (View view : views.all()) {
      long expired =
          view.isServed() && view.definition().reads(stream)
              ? views.removals().expiries().latestOf(view.definition(), stream::equals)
              : 0;
      if (expired > 0) {
        List<ViewRow> rows = rowsOf(view.definition(), entries.get());
        findKept(view, rows, warnings);
        try {
          if (view.hasPeriods()) {
            Books books = statements.books(view);
            findBilled(books, expired, rows, warnings);
            findVoided(books, rows, warnings);
          }
        } catch (ViewBehindException | ReplicationException | ArchiveException e) {
          for (Entry entry : entries.get()) {
            warnings.putIfAbsent(
                entry.sequence(),
                "the statements cannot be read now. If one has this event as voided, its view will not count it");
          }
        }
      }
    }
    return warnings;
  }

  private static List<ViewRow> rowsOf(ViewDefinition view, List<Entry> entries) {
    EntryReader reader = new EntryReader(view);
    return entries.stream()
        .flatMap(
            entry -> reader.read(entry).map(reading -> ViewRow.of(view, entry, reading)).stream())
        .toList();
  }

  /**
   * Warns of events that an expired correction still voids. A view keeps such a correction in force
   * if it expired before a statement could list its event.
   */
  private static void findKept(View view, List<ViewRow> rows, Map<Long, String> warnings) {
    Set<Key> events = rows.stream().map(ViewRow::event).collect(Collectors.toSet());
    Map<Key, List<ViewRow>> known = view.peek(reader -> reader.events(events)).orElse(Map.of());
    for (ViewRow row : rows) {
      List<ViewRow> versions = new ArrayList<>(List.of(row));
      versions.addAll(known.getOrDefault(row.event(), List.of()));
      ViewRow revised = Revision.apply(versions).get(0);
      if (!revised.voidedBy().isEmpty() || Revision.isRival(revised)) {
        warnings.put(
            row.sequence(),
            "an expired correction of this event is still in force, so a view will not count it. To count it, give it another id");
      }
    }
  }

  /**
   * Warns of events that a statement has billed with other content. A view without a time is
   * skipped: there a conflict has the values of the billed entry, and so changes no figure.
   */
  private static void findBilled(
      Books books, long expired, List<ViewRow> rows, Map<Long, String> warnings) {
    if (books.definition().time() == null) {
      return;
    }
    List<IdentityBlock> billed =
        lists(
            books,
            near(books, rows).filter(one -> one.summary().figures().earliest() <= expired).toList(),
            rows);
    for (ViewRow row : rows) {
      if (IdentityBlock.sightings(billed, Kind.BILLED, row.event())
          .anyMatch(
              one ->
                  one.event() == row.sighting().event()
                      && one.content() != row.sighting().content())) {
        warnings.put(
            row.sequence(),
            "a statement has billed this event with other content, and that entry has expired, so its view will take this one for a conflict. Bill the difference under another id");
      }
    }
  }

  /** The statements that can list the events of these rows. */
  private static Stream<Statement> near(Books books, List<ViewRow> rows) {
    ViewDefinition view = books.definition();
    Set<Period> periods =
        rows.stream().map(row -> view.periodAt(row.reading().time())).collect(Collectors.toSet());
    return books.chain().all().stream()
        .filter(one -> view.time() == null || periods.contains(one.period()));
  }

  /**
   * Warns of events that a statement lists as voided, and says whether a replacement was billed.
   */
  private static void findVoided(Books books, List<ViewRow> rows, Map<Long, String> warnings) {
    Predicate<Statement> corrected = one -> one.heading().rules() >= Heading.CORRECTION_RULES;
    List<IdentityBlock> near = lists(books, near(books, rows).filter(corrected).toList(), rows);
    List<ViewRow> voided =
        rows.stream()
            .filter(
                row ->
                    IdentityBlock.sightings(near, Kind.VOIDED, row.event())
                        .anyMatch(
                            one ->
                                one.event() == row.sighting().event()
                                    || one.content() == row.sighting().content()))
            .toList();
    // A replacement may have moved its event to any period.
    List<IdentityBlock> all =
        lists(books, books.chain().all().stream().filter(corrected).toList(), voided);
    for (ViewRow row : voided) {
      boolean replaced =
          IdentityBlock.sightings(all, Kind.REPLACEMENTS, row.event())
              .anyMatch(
                  one ->
                      IdentityBlock.sightings(all, Kind.VOIDED_REPLACEMENTS, row.event())
                          .noneMatch(one::equals));
      warnings.put(
          row.sequence(),
          replaced
              ? "a statement has billed a replacement of this event, so its view will not count it again"
              : "a statement has this event as voided, and the void has expired, so its view will not count it. To bill it, give it another id");
    }
  }

  private static List<IdentityBlock> lists(
      Books books, List<Statement> statements, List<ViewRow> rows) {
    if (rows.isEmpty()) {
      return List.of();
    }
    IdentitySet events = new IdentitySet();
    rows.forEach(row -> events.add(row.event()));
    return statements.stream()
        .flatMap(one -> books.reader().identitiesAmong(one, events).stream())
        .toList();
  }
}
