package io.parley.app.erasure.service;

import io.parley.app.erasure.service.Impact.Holder;
import io.parley.app.erasure.service.Impact.Place;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.statement.Statement;
import io.parley.app.statement.service.Books;
import io.parley.app.statement.service.StatementReader;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.service.View;
import io.parley.node.state.WholeLog;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.Policies;
import io.parley.replica.internal.StatementStreams;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries and the lines of statements that have an erased key as a view's key or as a
 * field's value, and that the erasure of the key does not reach. For one request.
 */
final class Mentions {
  /** This many are erased in one commit. The rest is left to a further request. */
  static final int MAX_ERASED = 1000;

  /** Those that the request erases too. */
  final Set<EntryRef> chosen = new LinkedHashSet<>();

  /**
   * The chosen lines of other keys that share the erased key's partition. Totals take a line of
   * that partition for the key's own if it was erased just before the key, so these must follow it.
   */
  final Set<EntryRef> afterKey = new HashSet<>();

  /** The rows among all that were found that a correction has voided. */
  final Set<EntryRef> voided = new HashSet<>();

  final Map<Place, Long> remaining = new LinkedHashMap<>();

  private final KeyRequest request;
  private final Policies<?, ?> policies;
  private final WholeLog log;
  private final Search search;
  private final Set<EntryRef> linesOfKey = new HashSet<>();

  Mentions(KeyRequest request, Policies<?, ?> policies, WholeLog log, Search search) {
    this.request = request;
    this.policies = policies;
    this.log = log;
    this.search = search;
  }

  private boolean isErasable(String stream) {
    return policies.lock(stream) == null;
  }

  /** Whether the erasure of the key itself covers the entries of a stream. */
  boolean reaches(String stream) {
    return request.stream() == null
        ? isErasable(stream) && !StatementStreams.holdsStatements(stream)
        : stream.equals(request.stream());
  }

  /**
   * Searches a view's entries.
   *
   * @param counted is shown each counted row that has the name, and each row that a correction
   *     concerns, after it may have been chosen
   */
  void findIn(View view, Consumer<ViewRow> counted) {
    String name = request.key();
    List<ViewDefinition.Field> fields = view.definition().fields();
    search.counted(
        view,
        Search.byKey(name),
        row -> {
          found(view, row, null);
          counted.accept(row);
        });
    for (int i = 0; i < fields.size() && search.mayGoOn(view); i++) {
      String field = fields.get(i).name();
      search.counted(
          view,
          Search.byField(i, name),
          row -> {
            found(view, row, field);
            counted.accept(row);
          });
    }
    search.rejected(view, row -> examine(view, row));
    search.revised(
        view,
        row -> {
          if (row.status() == ViewRow.Status.VOIDED) {
            examine(view, row);
          }
          counted.accept(row);
        });
  }

  /** For a row that no search by key or field finds. */
  private void examine(View view, ViewRow row) {
    if (request.key().equals(row.reading().key())) {
      found(view, row, null);
    }
    fieldsWithName(view.definition().fields(), row.reading().fields())
        .forEach(field -> found(view, row, field));
  }

  private List<String> fieldsWithName(
      List<ViewDefinition.Field> fields, List<List<String>> values) {
    List<String> found = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i).contains(request.key())) {
        found.add(fields.get(i).name());
      }
    }
    return found;
  }

  private void found(View view, ViewRow row, @Nullable String field) {
    if (!(request.key().equals(row.entryKey()) && reaches(row.stream()))) {
      if (!row.voidedBy().isEmpty() || row.correction() != null) {
        voided.add(row.ref());
      }
      Place place = new Place(view.name(), Holder.ENTRIES, field, isErasable(row.stream()));
      found(row.ref(), row.stream(), place);
    }
  }

  /** Searches the lines of a view's statements, also of those that a rival has replaced. */
  void findIn(View view, Books books) {
    List<Statement> all = new ArrayList<>(books.chain().all());
    all.addAll(books.chain().superseded());
    for (int i = 0; i < all.size() && search.mayGoOn(view); i++) {
      books.reader().line(all.get(i), request.key()).ifPresent(line -> foundLine(line.entry()));
    }
    for (Statement statement : all) {
      List<ViewDefinition.Field> fields = statement.heading().definition().fields();
      OptionalLong after = fields.isEmpty() ? OptionalLong.empty() : OptionalLong.of(0);
      while (after.isPresent() && search.mayGoOn(view)) {
        StatementReader.Lines page =
            books.reader().lines(statement, after.getAsLong(), Search.PAGE);
        for (StatementReader.StoredLine stored : page.items()) {
          if (!request.key().equals(stored.line().key())) {
            stored.line().groups().stream()
                .flatMap(group -> fieldsWithName(fields, group.fields()).stream())
                .distinct()
                .forEach(field -> foundLine(stored.entry(), field));
          }
        }
        after = page.next();
      }
    }
  }

  /** Takes the line of the key in some statement. */
  void foundLine(Entry line) {
    if (!reaches(line.stream()) && linesOfKey.add(EntryRef.of(line))) {
      foundLine(line, null);
    }
  }

  private void foundLine(Entry line, @Nullable String field) {
    String stream = line.stream();
    // A line without a key cannot be told from the entries that a statement must keep.
    boolean allowed =
        isErasable(stream)
            && line.header().partition() != EntryHeader.NO_PARTITION
            && !billsLockedStream(line);
    String view = stream.substring(StatementStreams.PREFIX.length());
    found(EntryRef.of(line), stream, new Place(view, Holder.STATEMENTS, field, allowed));
    if (field != null
        && chosen.contains(EntryRef.of(line))
        && line.header().partition()
            == new EntryAttributes(request.key(), null, null).partition()) {
      afterKey.add(EntryRef.of(line));
    }
  }

  /** It reads the line alone, because its view may have been deleted. */
  private boolean billsLockedStream(Entry line) {
    if (policies.locks().stream().allMatch(StatementStreams::includes)) {
      return false;
    }
    Entry whole =
        line.hasBody()
            ? line
            : log.entry(EntryRef.of(line), EntryFilter.ALL).map(log::resolve).orElse(line);
    // An earlier release let users append to the stream.
    if (!whole.hasBody() || !StatementStreams.WRITER.equals(whole.attributes().writer())) {
      return false;
    }
    List<String> streams = Records.read(whole.payload(), Line::streams);
    // A line without groups may bill any stream.
    return streams.isEmpty() || !streams.stream().allMatch(this::isErasable);
  }

  private void found(EntryRef entry, String stream, Place place) {
    if (request.mentions()
        && place.erasable()
        && (request.stream() == null || stream.equals(request.stream()))
        && chosen.size() < MAX_ERASED) {
      chosen.add(entry);
    }
    if (!chosen.contains(entry)) {
      remaining.merge(place, 1L, Long::sum);
    }
  }
}
