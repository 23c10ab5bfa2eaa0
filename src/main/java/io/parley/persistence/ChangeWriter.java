package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.merkle.SetHash;
import io.parley.persistence.transaction.SettingRow;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.OriginState;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The statements of one transaction, and the state after its commit. Reads nothing to write a row:
 * all cells are new, and what they replace is removed.
 */
final class ChangeWriter {
  /** Keys in one statement: a list that databases and providers take without complaint. */
  private static final int MAX_KEYS = 256;

  // Native SQL, like the insert of entries, because every commit runs it. Providers translate a
  // JPQL update each time, which costs as much as the rest of a small transaction.
  private static final String UPDATE_LOG =
      "update parley_origin set version = ?1, stamp = ?2, frontier = ?3, names = ?5,"
          + " used_bytes = ?6 where origin_no = ?4";

  private static final String UPDATE_ALL =
      "update parley_origin set version = ?1, stamp = ?2, frontier = ?3, names = ?5,"
          + " used_bytes = ?6, set_hash = ?7 where origin_no = ?4";

  private final EntityManager em;
  private final Origins origins;
  private final CommittedState before;
  private final Map<Origin, Integer> numbers = new HashMap<>();
  private final Map<Origin, SetHash> hashes = new HashMap<>();

  ChangeWriter(EntityManager em, Origins origins, CommittedState before) {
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
    writeOrigins(changes.origins());
    new EntryInsert(em).insert(changes.entries(), this::number);
    writeTiles(changes.entries());
    // Remove before inserting, because each removal may make the provider scan pending inserts.
    remove(
        "CellRow r where r.id",
        changes.removed(),
        cell -> OriginKey.of(number(cell.origin()), cell.version()));
    remove("IdempotentAnswerRow r where r.name", answers, IdempotentAnswer::key);
    changes.put().forEach(cell -> em.persist(new CellRow(number(cell.origin()), cell)));
    answers.forEach(answer -> em.persist(new IdempotentAnswerRow(answer)));
    GlobalCheckpoints.write(em, commit.checkpoints());
  }

  private void writeTiles(List<Entry> entries) {
    for (Entry entry : entries) {
      if ((entry.sequence() + 1) % TileRow.WIDTH == 0) {
        new TileWriter(em, number(entry.origin()), entry.origin())
            .completed(entry.sequence() / TileRow.WIDTH);
      }
    }
  }

  /** What the database holds now, if the transaction was committed. */
  CommittedState committed(Changes changes) {
    numbers.forEach(origins::add);
    return before.with(changes.current(), hashes);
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
      hashes.put(state.origin(), state.cells());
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
      numbers.put(state.origin(), number);
    }
    // Flush before the native insert of rows that refer to these origins.
    em.flush();
    em.clear();
  }

  /** Updates an origin. Skips the 2 KiB hash of its other cells if unchanged, as after appends. */
  private void update(int number, OriginState state) {
    boolean sameHash = before.has(state.origin(), state.cells());
    Query update =
        sameHash
            ? em.createNativeQuery(UPDATE_LOG)
            : em.createNativeQuery(UPDATE_ALL).setParameter(7, state.cells().encode());
    update
        .setParameter(1, state.version())
        .setParameter(2, state.timestamp())
        .setParameter(3, state.log().encode())
        .setParameter(4, number)
        .setParameter(5, state.usage().names())
        .setParameter(6, state.usage().bytes());
    int updated = update.executeUpdate();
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

  private <T> void remove(String rows, List<T> all, Function<T, ?> key) {
    for (List<T> some : chunks(all)) {
      em.createQuery("delete from " + rows + " in :keys")
          .setParameter("keys", some.stream().map(key).toList())
          .executeUpdate();
    }
  }

  private static <T> List<List<T>> chunks(List<T> all) {
    List<List<T>> chunks = new ArrayList<>();
    for (int from = 0; from < all.size(); from += MAX_KEYS) {
      chunks.add(all.subList(from, Math.min(all.size(), from + MAX_KEYS)));
    }
    return chunks;
  }
}
