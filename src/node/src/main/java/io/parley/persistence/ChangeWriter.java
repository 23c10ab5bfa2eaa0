package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.persistence.cell.CellRow;
import io.parley.persistence.cell.ExpiringCells;
import io.parley.persistence.index.IndexWriter;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.OpenTiles;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.OriginRow;
import io.parley.persistence.log.Origins;
import io.parley.persistence.log.PruningTable;
import io.parley.persistence.log.TileRow;
import io.parley.persistence.log.TileWriter;
import io.parley.persistence.transaction.SettingRow;
import io.parley.persistence.transaction.Statements;
import io.parley.persistence.transaction.WipeMark;
import io.parley.replica.BodyChange;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.LocalRecord;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.Pruning;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Writes one {@link Commit} to the tables, within the caller's transaction: the origins' states,
 * the entries with their Merkle tiles and index, the named cells, and the stored responses.
 *
 * <p>It never reads a row before inserting it. Every cell in a commit is new, and the commit lists
 * the cells that it replaces, which are deleted.
 */
final class ChangeWriter {
  /** The most keys in one {@code in} list, which every supported database accepts. */
  private static final int MAX_KEYS = 256;

  private static final String STATE =
      "version = ?, stamp = ?, frontier = ?, names = ?, used_bytes = ? where origin_no = ?";

  /** Every commit runs one of these two statements. */
  private static final String UPDATE_LOG = "update parley_origin set " + STATE;

  private static final String UPDATE_WITH_HASH = "update parley_origin set set_hash = ?, " + STATE;

  private final EntityManager em;
  private final Origins origins;

  /** What the tables hold before this commit, as far as that is known. */
  private final CommittedState before;

  private final OpenTiles tiles;
  private final IndexWriter index;

  /**
   * The numbers of this transaction's origins. They reach the shared cache only after the commit,
   * because a rollback would undo new ones.
   */
  private final Map<Origin, Integer> numbers = new HashMap<>();

  ChangeWriter(
      EntityManager em,
      Origins origins,
      CommittedState before,
      OpenTiles tiles,
      IndexWriter index) {
    this.index = index;
    this.tiles = tiles;
    this.em = em;
    this.origins = origins;
    this.before = before;
  }

  void write(Commit commit) {
    Changes changes = commit.changes();
    List<IdempotentAnswer> answers = commit.answers();
    if (!changes.current().equals(before.current())) {
      em.merge(new SettingRow(SettingRow.CURRENT_ORIGIN, changes.current().toString()));
    }
    // The order matters. Origins get their numbers before any row needs them, the index must prune
    // before it takes new entries, and tiles may be computed from the inserted entries.
    writeOrigins(changes.origins());
    prune(changes);
    EntryTable.insert(em, changes.entries(), this::number, tiles.blocks());
    writeTiles(changes.entries());
    index.write(em, changes.entries(), this::number);
    remove(
        "parley_cell where id",
        changes.removed(),
        cell -> OriginKey.of(number(cell.origin()), cell.version()));
    // A new answer replaces an older one under the same key.
    remove("parley_idempotent_answer where name", answers, IdempotentAnswer::key);
    Statements.insert(
        em, changes.put().stream().map(cell -> new CellRow(number(cell.origin()), cell)).toList());
    index.cells(em, changes.removed(), changes.put());
    ExpiringCells.insert(em, changes.put(), this::number);
    Statements.insert(em, answers.stream().map(IdempotentAnswerRow::new).toList());
    GlobalCheckpoints.write(em, commit.checkpoints());
    LocalRecords.write(em, changes.attached(LocalRecord.class));
    WipeMark.write(em, changes);
  }

  /** Applies the changed bodies and the cuts, with one call for each affected origin. */
  private void prune(Changes changes) {
    Map<Origin, List<Entry>> bodies =
        changes.attached(BodyChange.class).stream()
            .map(BodyChange::entry)
            .collect(Collectors.groupingBy(Entry::origin, HashMap::new, Collectors.toList()));
    if (!bodies.isEmpty()) {
      // The entries in memory still have their old bodies, which must not get into their block.
      tiles.blocks().clear();
    }
    for (LogStart start : changes.attached(LogStart.class)) {
      index.prune(
          table(start.origin()),
          Objects.requireNonNullElse(bodies.remove(start.origin()), List.of()),
          start);
    }
    bodies.forEach((origin, changed) -> index.prune(table(origin), changed, null));
  }

  private EntryTable table(Origin origin) {
    return origins.entries(em, origin).orElseThrow();
  }

  /**
   * Stores each Merkle tile that these entries fill. Its leaves come from memory if all are there,
   * and otherwise from the table.
   */
  private void writeTiles(List<Entry> entries) {
    for (Entry entry : entries) {
      Optional<List<Hash>> leaves = tiles.add(entry);
      if ((entry.sequence() + 1) % TileRow.WIDTH == 0) {
        TileWriter writer = new TileWriter(table(entry.origin()));
        long tile = entry.sequence() / TileRow.WIDTH;
        leaves.ifPresentOrElse(
            known -> writer.completed(tile, known), () -> writer.completed(tile));
      }
    }
  }

  /** What the database holds now, if the transaction was committed. */
  CommittedState committed(Changes changes) {
    numbers.forEach(origins::add);
    return before.with(changes);
  }

  private void writeOrigins(List<OriginState> states) {
    List<OriginState> unknown = new ArrayList<>();
    for (OriginState state : states) {
      var number = origins.number(em, state.origin());
      if (number.isPresent()) {
        numbers.put(state.origin(), number.get());
        update(number.get(), state);
      } else {
        unknown.add(state);
      }
    }
    if (!unknown.isEmpty()) {
      insert(unknown);
    }
  }

  private void insert(List<OriginState> states) {
    int number =
        em.createQuery("select coalesce(max(o.originNo), 0) from OriginRow o", Integer.class)
            .getSingleResult();
    for (OriginState state : states) {
      number++;
      em.persist(new OriginRow(number, state));
      if (!state.pruning().equals(Pruning.NONE)) {
        PruningTable.write(em, number, state.pruning());
      }
      numbers.put(state.origin(), number);
    }
    // Flush before the insert of rows that refer to these origins.
    em.flush();
    em.clear();
  }

  /** Updates an origin. Skips the 2 KiB hash of its other cells if unchanged, as after appends. */
  private void update(int number, OriginState state) {
    if (!before.has(state.origin(), state.pruning())) {
      PruningTable.write(em, number, state.pruning());
    }
    List<Object> values =
        new ArrayList<>(
            List.of(
                state.version(),
                state.timestamp(),
                state.log().encode(),
                state.usage().names(),
                state.usage().bytes(),
                number));
    boolean withHash = !before.has(state.origin(), state.cells());
    if (withHash) {
      values.addFirst(state.cells().encode());
    }
    int updated = Statements.update(em, withHash ? UPDATE_WITH_HASH : UPDATE_LOG, values.toArray());
    if (updated != 1) {
      throw new IllegalStateException(
          "rows of origin " + state.origin() + ": got " + updated + ", want 1");
    }
  }

  private int number(Origin origin) {
    return numbers.computeIfAbsent(
        origin,
        o ->
            origins
                .number(em, o)
                .orElseThrow(
                    () ->
                        new IllegalArgumentException(
                            "cell's origin: got " + o + ", want one whose state is written")));
  }

  /**
   * Deletes the rows with the keys of these items.
   *
   * @param rows the table and its key column, as in {@code "parley_cell where id"}
   */
  private <T> void remove(String rows, List<T> all, Function<T, ?> key) {
    for (int from = 0; from < all.size(); ) {
      // Powers of two, so that there are few statements to prepare.
      int count = Integer.highestOneBit(Math.min(MAX_KEYS, all.size() - from));
      Statements.update(
          em,
          "delete from " + rows + " in (?" + ", ?".repeat(count - 1) + ")",
          all.subList(from, from + count).stream().map(key).toArray());
      from += count;
    }
  }
}
