package io.parley.app.statement.service;

import io.parley.app.statement.Chain;
import io.parley.app.statement.Heading;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.view.EventTime;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.Counts;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.service.View;
import io.parley.crdt.VersionVector;
import io.parley.head.PrunedException;
import io.parley.merkle.Hash;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.WholeLog;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.Feed;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.history.MovedRanges;
import io.parley.replica.internal.stream.StatementStreams;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the statements of all views in the log, and caches them as one {@link Chain} for each view.
 * It searches a built-in view that indexes the entries of statements, and loads them again when
 * that index changes. Thread-safe.
 */
final class Catalog {
  private static final int PAGE = 1024;

  /** An upgrade must not keep the statements from being found. */
  private static final Tolerance ANY_RELEASE = Tolerance.before(EventTime.MAX);

  /** Statements are read again when any of these changes. */
  private record Version(View index, Counts counts, long generation, MovedRanges moved) {}

  /**
   * What an entry holds: a summary, or the id of the statement that it seals. Both are null for an
   * entry that Parley did not write.
   */
  private record Found(@Nullable Summary summary, @Nullable String seals) {}

  private final Statements.Parts parts;
  private final WholeLog log;
  private @Nullable Version version;

  /** The parsed summaries and seals by their digests, so that a reload reads only new entries. */
  private Map<Hash, Found> found = Map.of();

  private Map<String, Chain> chains = Map.of();

  /** The values of the lines that summaries refer to, by their digests. */
  private Map<Hash, Line> referencedLines = Map.of();

  Catalog(Statements.Parts parts) {
    this.parts = parts;
    this.log = parts.log();
  }

  /**
   * By view. It has every statement that the node had when this was called.
   *
   * @throws io.parley.app.view.service.ViewBehindException if they cannot be found in time
   */
  Map<String, Chain> chains() {
    return parts
        .views()
        .ofStatements()
        .map(index -> index.read(false, ANY_RELEASE, reader -> chains(index, reader)).value())
        .orElse(Map.of());
  }

  Chain chain(String view) {
    return chains().getOrDefault(view, Chain.EMPTY);
  }

  private synchronized Map<String, Chain> chains(View index, ViewReader reader) {
    Version now =
        new Version(
            index,
            index.status(stream -> true).counts(),
            log.local().generation(),
            Feed.moved(parts.store()::named));
    if (!now.equals(version)) {
      Map<String, Chain> loaded = load(reader, now.moved());
      // The index was replaced during the load, so the result is not cached.
      if (!reader.isCurrent()) {
        return loaded;
      }
      chains = loaded;
      version = now;
    }
    return chains;
  }

  private Map<String, Chain> load(ViewReader reader, MovedRanges moved) {
    Map<Hash, Found> next = new HashMap<>();
    Map<Hash, Line> nextReferenced = new HashMap<>();
    Function<ViewRow, Found> read =
        row ->
            next.computeIfAbsent(
                row.digest(), digest -> found.containsKey(digest) ? found.get(digest) : read(row));
    // Seals are read first, so that the later search finds the summary of each. The search gives
    // the newest first, so of a statement's several seals the earliest is kept.
    Map<String, EntryRef> seals = new HashMap<>();
    for (ViewRow row : search(reader, ofType(stream -> true, Records.SEAL))) {
      Optional.ofNullable(read.apply(row).seals()).ifPresent(id -> seals.put(id, row.ref()));
    }
    Map<String, List<Statement>> all = new HashMap<>();
    for (ViewRow row : search(reader, ofType(stream -> true, Records.SUMMARY))) {
      Summary summary = read.apply(row).summary();
      if (summary != null) {
        boolean intact =
            summary.place().opening().origin().equals(row.stamp().origin())
                && hasItsLogs(summary, moved);
        all.computeIfAbsent(summary.heading().view(), view -> new ArrayList<>())
            .add(
                new Statement(
                    withTexts(summary, reader, nextReferenced),
                    row.stamp(),
                    row.sequence(),
                    seals.get(summary.id()),
                    intact));
      }
    }
    found = next;
    referencedLines = nextReferenced;
    Map<String, Chain> resolved = new HashMap<>();
    all.forEach((view, statements) -> resolved.put(view, Chain.of(statements)));
    return resolved;
  }

  /**
   * Fills in a summary's {@code latest} texts from the lines that hold them. An erased line has no
   * row in the index, so its text disappears from the summary too.
   */
  private Summary withTexts(Summary summary, ViewReader reader, Map<Hash, Line> used) {
    return summary.withTexts(
        (line, value) ->
            reader.rowsAt(List.of(line)).stream()
                .findFirst()
                .map(row -> used.computeIfAbsent(row.digest(), key -> valuesOf(summary, line, key)))
                .map(one -> one.values().get(value)));
  }

  /** A line stripped to its values, so that the cache holds no groups; null if it is gone. */
  private @Nullable Line valuesOf(Summary summary, EntryRef line, Hash digest) {
    if (referencedLines.containsKey(digest)) {
      return referencedLines.get(digest);
    }
    return entry(line)
        .flatMap(entry -> Line.in(entry, summary))
        .map(whole -> new Line(null, 0, whole.values(), Line.Detail.NONE, List.of(), 0, List.of()))
        .orElse(null);
  }

  /** Selects the entries of one type, which is field 0 of the built-in view. */
  private static Selection ofType(Predicate<String> streams, String type) {
    return new Selection(streams, EventTime.MIN, EventTime.MAX, null, Map.of(0, type), Set.of());
  }

  private List<ViewRow> search(Selection selection) {
    return parts
        .views()
        .ofStatements()
        .map(index -> index.read(false, ANY_RELEASE, reader -> search(reader, selection)).value())
        .orElse(List.of());
  }

  private static List<ViewRow> search(ViewReader reader, Selection selection) {
    List<ViewRow> rows = new ArrayList<>();
    String after = null;
    do {
      ResultPage<ViewRow> page = reader.search(selection, after, PAGE);
      rows.addAll(page.items());
      after = page.next();
    } while (after != null);
    return rows;
  }

  private Found read(ViewRow row) {
    // Fail, because skipping an unreadable statement could bill its period again.
    Entry entry =
        entry(row.ref())
            .filter(one -> one.digest().equals(row.digest()))
            .orElseThrow(
                () ->
                    new ReplicationException(
                        "Entry %s of a statement cannot be read now; try again in a moment"
                            .formatted(row.ref())));
    return Records.isOwn(entry)
        ? Records.read(entry.payload(), Catalog::found)
        : new Found(null, null);
  }

  private static Found found(JsonObject json) {
    return Records.SEAL.equals(Records.text(json, "type"))
        ? new Found(null, Records.text(json, "statement"))
        : new Found(Summary.parse(json), null);
  }

  /** Empty if it has no body. */
  Optional<Entry> entry(EntryRef ref) {
    return log.entry(ref, EntryFilter.ALL).map(log::resolve).filter(Entry::hasBody);
  }

  /**
   * Whether a summary's cursor still names the entries that it has read. If a fork or restamping
   * has moved part of a log, the log must still have the Merkle root that the summary records.
   */
  private boolean hasItsLogs(Summary summary, MovedRanges moved) {
    if (moved.all().isEmpty()) {
      return true;
    }
    VersionVector cursor = summary.cursor();
    ReplicaState state = parts.writer().state();
    return moved.all().stream()
        .filter(one -> one.affects(cursor))
        .flatMap(
            one ->
                summary.logs().stream().filter(read -> read.origin().equals(one.range().origin())))
        .allMatch(read -> read.size() <= state.of(read.origin()).log().size() && hasRoot(read));
  }

  private boolean hasRoot(Summary.Log read) {
    try {
      return log.tiles(parts.tiles()).tree(read.origin(), read.size()).root().equals(read.root());
    } catch (PrunedException e) {
      // No entry below a cut can be billed any more.
      return true;
    }
  }

  /**
   * The candidates for the line of a key: the entries with that key between the statement's opening
   * and its summary. An empty key stands for the line without a key. Other entries of a statement
   * have no key either, so that line is also selected by its type.
   */
  List<EntryRef> linesOf(Statement statement, String key) {
    Summary summary = statement.summary();
    String stream = StatementStreams.of(summary.heading().view());
    boolean keyless = key.isEmpty();
    Selection selection =
        new Selection(
            stream::equals,
            summary.place().opened(),
            statement.stamp().timestamp(),
            keyless ? null : key,
            keyless ? Map.of(0, Records.LINE) : Map.of(),
            keyless ? Set.of(Selection.KEY) : Set.of());
    return search(selection).stream().map(ViewRow::ref).toList();
  }

  /**
   * The definitions of all statements in a view's stream, also of the superseded and the unfinished
   * ones.
   */
  List<ViewDefinition> definitions(String view) {
    Chain chain = chain(view);
    List<ViewDefinition> definitions = new ArrayList<>();
    Set<EntryRef> finished = new HashSet<>();
    for (Statement one :
        Stream.concat(chain.all().stream(), chain.superseded().stream()).toList()) {
      definitions.add(one.heading().definition());
      finished.add(one.summary().place().opening());
    }
    search(ofType(StatementStreams.of(view)::equals, Records.OPENING)).stream()
        .filter(row -> !finished.contains(row.ref()))
        .flatMap(row -> entry(row.ref()).filter(Records::isOwn).stream())
        .forEach(
            entry -> definitions.add(Records.read(entry.payload(), Heading::parse).definition()));
    return definitions;
  }

  /** Why no statement can follow a chain; null if one can. */
  static @Nullable String obstacle(Chain chain, ViewDefinition definition) {
    if (!chain.fits(definition)) {
      return "its statements were made with another definition, of which only the grace can change."
          + " Keep that definition, or change it only for later periods, with from=PERIOD (--from in the command): "
          + chain.last().orElseThrow().heading().definition().stored();
    }
    return chain.all().stream()
        .filter(one -> !one.intact())
        .findFirst()
        .map(
            one ->
                "%s is final, but has read a history that was given up in a fork or restamped. It can"
                        .formatted(one.heading())
                    + " no longer tell which entries it holds. Define the view under another name")
        .orElse(null);
  }
}
