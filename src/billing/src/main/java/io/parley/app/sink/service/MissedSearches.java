package io.parley.app.sink.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.sink.SinkDefinition;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.RemovalSet;
import io.parley.entry.Original;
import io.parley.json.DefinitionJson;
import io.parley.merkle.Hash;
import io.parley.node.state.DefinitionService;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.kind.Definition;
import io.parley.replica.internal.stream.Patterns;
import io.parley.retention.internal.RowQuery;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns that a sink's table may have kept rows that an erasure should have deleted. There are two
 * causes.
 *
 * <ul>
 *   <li>The sink was deleted at the time of the erasure, so its table was not searched. The hash
 *       that finds the rows is dropped when the erasure finishes, so a sink that later takes the
 *       table over can only warn. The notes that record this outlive the sink, and are named after
 *       its table.
 *   <li>At a site, headquarters has passed on another site's erasure. The rows here do not name
 *       that site, so they cannot be found.
 * </ul>
 *
 * <p>For example, a sink is deleted on Monday, which lists its streams in the table's {@link
 * #DELETED} note. On Tuesday an entry of those streams is erased, and {@link #record} adds the
 * {@link #MISSED} note. On Wednesday the sink is defined again, which empties the first note, and
 * {@link #warning} reports the second. On Thursday the administrator deletes the rows and rewinds
 * the sink, which ends the warning.
 */
record MissedSearches(Sinks.Parts parts) {
  /**
   * The suffix of the note that lists a deleted sink's streams. It is emptied when the sink is
   * defined again.
   */
  private static final String DELETED = ".deleted";

  /** The suffix of the note that says that an erasure has missed the table. */
  private static final String MISSED = ".missed";

  /**
   * The content of a {@link #DELETED} note once the sink exists again. The note is emptied and not
   * removed, because its time shows that a definition has begun the epoch; see {@link #hasMissed}.
   */
  private static final String DEFINED = "{}";

  /**
   * The hash after which a table's notes are named. It includes the sink's name and the kind of
   * rows, because only a sink that agrees in both can take the table over.
   */
  private static String tableHash(String sink, SinkDefinition definition, SinkDefinition.Sql sql) {
    ViewDefinition view = definition.reads();
    List<String> names =
        List.of(
            sink,
            sql.dataSource(),
            Objects.toString(sql.schema(), ""),
            sql.table(),
            view == null ? "" : SinkDefinition.first(view).json().toString());
    return Hash.sha256(String.join("\n", names).getBytes(UTF_8)).hex();
  }

  /** Empty for a webhook, and for a definition that this node cannot read. */
  private static Optional<String> tableHashOf(String sink, @Nullable SinkDefinition definition) {
    return definition != null && definition.destination() instanceof SinkDefinition.Sql sql
        ? Optional.of(tableHash(sink, definition, sql))
        : Optional.empty();
  }

  /** Stages the notes of a sink's deletion. */
  static void deleted(WriteBatch batch, String sink, SinkDefinition definition, long epoch) {
    String table = tableHashOf(sink, definition).orElse(null);
    if (table == null) {
      return;
    }
    Function<String, Optional<Definition>> notes =
        name -> DefinitionService.present(batch, Notes.KIND, name);
    // A warning that a rewind has ended is dropped, or this deletion would bring it back.
    if (notes.apply(table + MISSED).isPresent() && !hasMissed(notes, table, epoch)) {
      DefinitionService.record(batch, Notes.KIND, table + MISSED, null);
    }
    JsonObjectBuilder json =
        DefinitionJson.object().add("streams", DefinitionJson.strings(definition.patterns()));
    DefinitionService.record(batch, Notes.KIND, table + DELETED, json.build().toString());
  }

  /** Stages the note of a sink's definition. It must follow the creation of the sink's group. */
  static void defined(WriteBatch batch, String sink, SinkDefinition definition) {
    tableHashOf(sink, definition)
        .flatMap(table -> DefinitionService.present(batch, Notes.KIND, table + DELETED))
        .filter(note -> !note.json().equals(DEFINED))
        .ifPresent(note -> DefinitionService.record(batch, Notes.KIND, note.name(), DEFINED));
  }

  /**
   * Marks the tables of deleted sinks that these searches should have reached. Returns false if
   * that could not be stored, so that the erasure must try again.
   */
  boolean record(List<RowQuery> queries) {
    List<String> due =
        parts.views().definitions().all(Notes.KIND).stream()
            .filter(note -> note.name().endsWith(DELETED) && concernsStreamsOf(note, queries))
            .map(note -> note.name().replace(DELETED, MISSED))
            .filter(name -> note(name).isEmpty())
            .toList();
    try {
      if (!due.isEmpty()) {
        parts
            .submit(
                batch ->
                    due.forEach(name -> DefinitionService.record(batch, Notes.KIND, name, "true")))
            .join();
      }
      return true;
    } catch (CompletionException e) {
      // Readiness reports a node that takes no writes.
      return false;
    }
  }

  /**
   * Whether the table of this {@link #DELETED} note has no sink, and a search is in its streams.
   */
  private static boolean concernsStreamsOf(Definition deleted, List<RowQuery> queries) {
    if (deleted.json().equals(DEFINED)) {
      return false;
    }
    return DefinitionJson.streams(DefinitionJson.parse(deleted.json()).get("streams")).stream()
        .anyMatch(
            pattern ->
                queries.stream().anyMatch(one -> Patterns.covers(pattern.text(), one.stream())));
  }

  private Optional<Definition> note(String name) {
    return parts.views().definitions().all(Notes.KIND).stream()
        .filter(one -> one.name().equals(name))
        .findFirst();
  }

  /**
   * Whether a missed erasure must still be reported. Only a later rewind ends the warning, because
   * it confirms that the administrator has dealt with the rows. A later epoch is not enough, since
   * defining the sink again begins one too.
   *
   * @param epoch when the sink was created or last rewound
   */
  private static boolean hasMissed(
      Function<String, Optional<Definition>> notes, String table, long epoch) {
    Optional<Definition> deleted = notes.apply(table + DELETED);
    return notes
        .apply(table + MISSED)
        .filter(missed -> missed.time() >= epoch || !isRewoundSinceDefinition(deleted, epoch))
        .isPresent();
  }

  /**
   * Whether a rewind has begun the epoch. A definition empties the {@link #DELETED} note just after
   * it has begun an epoch, so only a rewind leaves an emptied note that is older than the epoch.
   * Without a note, no definition has taken the table over.
   */
  private static boolean isRewoundSinceDefinition(Optional<Definition> deleted, long epoch) {
    return deleted.filter(one -> one.time() >= epoch || !one.json().equals(DEFINED)).isEmpty();
  }

  /** Says which rows a sink's table may have kept. */
  Optional<String> warning(Setup setup, long epoch) {
    SinkDefinition definition = setup.definition();
    String table = tableHashOf(setup.stored().name(), definition).orElse(null);
    if (definition == null || table == null) {
      return Optional.empty();
    }
    if (hasMissed(this::note, table, epoch)) {
      return Optional.of(
          "Single entries were erased while it was deleted, so its table may still have the rows of equal entries that had expired. Erase their keys or delete those rows, and then rewind the sink");
    }
    // A table that was taken over is older than this epoch, so erasures of any age concern it.
    boolean takenOver = note(table + DELETED).filter(one -> one.time() >= epoch).isPresent();
    return otherSite(definition.patterns(), takenOver ? 0 : epoch)
        .map(
            "Site %s has erased entries whose copies may have expired here, and their rows cannot be told from others. Erase their keys at headquarters or delete those rows, and then rewind the sink"
                ::formatted);
  }

  /**
   * A site whose erasure headquarters has passed on to this one since a time. It is empty if
   * nothing of these streams has expired, because only the rows of expired entries can be missed.
   */
  private Optional<String> otherSite(List<String> streams, long since) {
    RemovalSet removals = parts.views().removals();
    if (removals.erasures().latest < since || !parts.hasExpiries(streams)) {
      return Optional.empty();
    }
    String headquarters = Original.writer(Provenance.HQ);
    return removals.erasures().all().stream()
        .filter(one -> one.timestamp() >= since && headquarters.equals(one.by()))
        .filter(one -> one.stream() == null || Patterns.anyCovers(streams, one.stream()))
        .flatMap(one -> Stream.ofNullable(one.scope()))
        .map(Provenance.Scope::site)
        .filter(site -> !site.equals(Provenance.HQ))
        .findFirst();
  }
}
