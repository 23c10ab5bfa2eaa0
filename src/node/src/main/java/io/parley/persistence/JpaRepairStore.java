package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.persistence.cell.CellReader;
import io.parley.persistence.cell.CellRow;
import io.parley.persistence.cell.ExpiringCells;
import io.parley.persistence.log.EntryRepair;
import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.Origins;
import io.parley.persistence.log.PruningTable;
import io.parley.persistence.lookup.EntryLookup;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Damage;
import io.parley.replica.Entry;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.RepairStore;
import io.parley.replica.RepairStore.Rewrite;
import io.parley.replica.RepairStore.Row;
import io.parley.replica.Stamp;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the damaged rows of a {@link JpaStore}, and replaces them with a peer's copies. An entry is
 * checked against its log's Merkle tree, and a named cell against its row's checksum.
 */
public final class JpaRepairStore implements RepairStore {
  private static final int MAX_ROWS = 512;

  private final JpaStore store;
  private final Origins origins;

  /** Uses the database of {@code store}. */
  public JpaRepairStore(JpaStore store) {
    this.store = store;
    this.origins = store.origins();
  }

  @Override
  public void suspect(Damage damage) {
    store.suspects().add(damage);
  }

  @Override
  public List<Damage> takeSuspects() {
    return store.suspects().take();
  }

  @Override
  public long firstToCheck(Origin origin) {
    return store.firstSequence(origin);
  }

  private <T> List<T> read(Origin origin, Function<EntryTable, List<T>> read) {
    return store
        .reads()
        .read("rows to check", em -> origins.entries(em, origin).map(read).orElse(List.of()));
  }

  @Override
  public List<Optional<Entry>> entries(Origin origin, long sequence, long bytes) {
    return read(
        origin,
        table -> {
          if (sequence < table.first()) {
            return List.of();
          }
          LogTree tree = new LogTree(table);
          // Besides the end of the block, the bytes limit the count: at most one entry is read for
          // each byte. The headers then show where the payloads reach that limit. A damaged size
          // may be negative.
          long end = Math.min(blockEnd(tree, sequence), sequence + Math.min(bytes, BLOCK));
          long sum = 0;
          for (EntryRow row : table.headers(sequence, end)) {
            sum += Math.max(0, row.sizeBytes);
            if (sum >= bytes) {
              end = row.sequence() + 1;
              break;
            }
          }
          Map<Long, Entry> intact = new HashMap<>();
          for (EntryRow row : table.rows(sequence, end)) {
            tree.intact(row).ifPresent(entry -> intact.put(entry.sequence(), entry));
          }
          List<Optional<Entry>> entries = new ArrayList<>();
          for (long at = sequence; at < end; at++) {
            entries.add(Optional.ofNullable(intact.get(at)));
            if (!intact.containsKey(at)) {
              suspect(Damage.entry(origin, at));
            }
          }
          return entries;
        });
  }

  private static long blockEnd(LogTree tree, long sequence) {
    return Math.min(tree.size(), (sequence / BLOCK + 1) * BLOCK);
  }

  @Override
  public List<Hash> leaves(Origin origin, long sequence) {
    return read(
        origin,
        table -> {
          LogTree tree = new LogTree(table);
          long from = sequence - sequence % BLOCK;
          List<Hash> leaves = new ArrayList<>();
          // The tree returns the leaves span by span, so continue after those that are here
          // already.
          while (from + leaves.size() < blockEnd(tree, sequence)) {
            leaves.addAll(tree.recorded(tree.span(0, from + leaves.size())));
          }
          return leaves;
        });
  }

  @Override
  public void restore(List<Entry> copies, List<Hash> leaves) {
    Origin origin = copies.get(0).origin();
    store.repair(
        copies,
        em -> {
          EntryTable table = origins.entries(em, origin).orElseThrow();
          EntryRepair repair = new EntryRepair(table);
          repair.restore(copies, leaves).forEach(this::suspect);
          EntryLookup lookup = EntryLookup.despiteDamage(store.lookupKeeper());
          store.indexWriter().repaired(table, repair.replaced(), lookup);
        });
  }

  @Override
  public boolean restoreLeaves(Origin origin, long sequence) {
    if (hasLeaves(origin, sequence)) {
      return true;
    }
    store.repair(
        List.of(),
        em -> new EntryRepair(origins.entries(em, origin).orElseThrow()).restoreTile(sequence));
    return hasLeaves(origin, sequence);
  }

  private boolean hasLeaves(Origin origin, long sequence) {
    return read(origin, table -> List.of(new EntryRepair(table).isTileIntact(sequence)))
        .contains(true);
  }

  @Override
  public List<Row> rows(Origin origin, long after, long upTo, long bytes) {
    return read(
        origin,
        table ->
            new CellReader(origins, table, after)
                .rows(upTo, MAX_ROWS, bytes).stream().map(row -> row(origin, row)).toList());
  }

  private Row row(Origin origin, CellRow row) {
    Optional<NamedCell> intact = row.intact(origin);
    if (intact.isEmpty()) {
      suspect(row.damage(origin));
    }
    return new Row(
        OriginKey.number(row.id),
        intact.isPresent(),
        intact.or(() -> row.unchecked(origin)),
        row::held);
  }

  @Override
  public void rewrite(Rewrite rewrite) {
    store.repair(
        rewrite.put(),
        em -> {
          for (OriginState state : rewrite.origins()) {
            Statements.update(
                em,
                "update parley_origin set set_hash = ?, names = ?, used_bytes = ? where origin_no = ?",
                state.cells().encode(),
                state.usage().names(),
                state.usage().bytes(),
                number(em, state.origin()));
            PruningTable.write(em, number(em, state.origin()), state.pruning());
          }
          rewrite.put().forEach(cell -> em.merge(new CellRow(number(em, cell.origin()), cell)));
          ExpiringCells.replace(em, rewrite.put(), origin -> number(em, origin));
          for (Stamp stamp : rewrite.removed()) {
            Statements.update(
                em,
                "delete from parley_cell where id = ?",
                OriginKey.of(number(em, stamp.origin()), stamp.version()));
          }
        });
  }

  private int number(EntityManager em, Origin origin) {
    return origins.number(em, origin).orElseThrow();
  }
}
