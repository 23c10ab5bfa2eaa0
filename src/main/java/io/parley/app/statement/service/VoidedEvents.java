package io.parley.app.statement.service;

import io.parley.app.statement.Heading;
import io.parley.app.statement.IdentityBlock;
import io.parley.app.statement.IdentityBlock.Kind;
import io.parley.app.statement.IdentitySet;
import io.parley.app.statement.Statement;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.app.view.service.Views;
import io.parley.archive.ArchiveException;
import io.parley.node.error.ReplicationException;
import io.parley.replica.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Tells a sender beforehand that a view will not count an event. A statement lists the events that
 * were voided, so that no retry brings one back. The log forgets their ids after they have expired,
 * and then accepts them again as if they were new.
 */
public final class VoidedEvents {
  private final Views views;
  private final Statements statements;

  public VoidedEvents(Views views, Statements statements) {
    this.views = views;
    this.statements = statements;
  }

  /**
   * The warnings about some entries that are not appended yet, by their sequences. They name no
   * view, because a sender may have no right to read. It may block for seconds.
   *
   * @param entries is asked only if a statement lists voided events that may be gone
   */
  public Map<Long, String> warnings(String stream, Supplier<List<Entry>> entries) {
    Map<Long, String> warnings = new HashMap<>();
    for (View view : views.all()) {
      if (view.hasPeriods()
          && view.definition().reads(stream)
          && views.removals().expiries().latestOf(view.definition(), stream::equals) > 0) {
        try {
          find(statements.books(view), entries, warnings);
        } catch (ViewBehindException | ReplicationException | ArchiveException e) {
          entries
              .get()
              .forEach(
                  entry ->
                      warnings.putIfAbsent(
                          entry.sequence(),
                          "the statements cannot be read now. If one has this event as voided, its view will not count it"));
        }
      }
    }
    return warnings;
  }

  private static void find(Books books, Supplier<List<Entry>> entries, Map<Long, String> warnings) {
    List<Statement> corrected =
        books.chain().all().stream()
            .filter(one -> one.heading().rules() >= Heading.CORRECTION_RULES)
            .toList();
    if (corrected.isEmpty()) {
      return;
    }
    ViewDefinition view = books.definition();
    EntryReader reader = new EntryReader(view);
    List<ViewRow> rows =
        entries.get().stream()
            .flatMap(
                entry ->
                    reader.read(entry).map(reading -> ViewRow.of(view, entry, reading)).stream())
            .toList();
    Set<Period> periods =
        rows.stream().map(row -> view.periodAt(row.reading().time())).collect(Collectors.toSet());
    List<IdentityBlock> near =
        lists(
            books,
            corrected.stream()
                .filter(one -> view.time() == null || periods.contains(one.period()))
                .toList(),
            rows);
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
    List<IdentityBlock> all = lists(books, corrected, voided);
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
    IdentitySet events = new IdentitySet();
    rows.forEach(row -> events.add(row.event()));
    return statements.stream()
        .flatMap(one -> books.reader().identitiesAmong(one, events).stream())
        .toList();
  }
}
