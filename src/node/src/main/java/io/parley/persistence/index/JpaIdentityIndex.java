package io.parley.persistence.index;

import io.parley.merkle.Hash;
import io.parley.persistence.lookup.EntryLookup;
import io.parley.persistence.lookup.ShortHash;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import io.parley.replica.Store;
import io.parley.replica.internal.identity.IdentityIndex;
import io.parley.replica.internal.identity.IdentityPolicy;
import io.parley.replica.internal.identity.SourceNumbers;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds earlier entries with an identity, so that duplicates are recognised. Stored entries are
 * found by the {@link EntryLookup}. When a block of a log is cut, its identities move into a
 * replicated cell, and the table {@code parley_cut_identity} leads from an identity's hash to that
 * cell. It also reads the sequence numbers of sources.
 */
record JpaIdentityIndex(Store store, IdentityPolicy policy, Reads reads, EntryLookup lookup)
    implements IdentityIndex<Store> {
  private static final String ROW = " where hash_high = ? and block_name = ?";

  /**
   * Inserts a row unless it exists. It may exist because resolving a fork removes cells, but not
   * their rows here.
   */
  private static final String INSERT =
      "insert into parley_cut_identity (hash_high, block_name)"
          + " select cast(? as bigint), cast(? as varchar(400))"
          + " where not exists (select 1 from parley_cut_identity"
          + ROW
          + ")";

  /** H2 compares each row that it finds with every hash of the statement. */
  private static final int HASHES_AT_ONCE = 128;

  private record Row(long hash, String block) {}

  /**
   * Updates the cut identities and the sources' numbers for the cells that a commit removes and
   * adds.
   */
  static void write(EntityManager em, List<NamedCell> removed, List<NamedCell> put) {
    List<Row> gone = rows(removed);
    List<Row> added = rows(put);
    // Nodes that cut at the same time write cells with the same identities. When one replaces the
    // other, the rows that both have stay as they are.
    Set<Row> before = Set.copyOf(gone);
    Set<Row> after = Set.copyOf(added);
    Statements.updateEach(
        em,
        "delete from parley_cut_identity" + ROW,
        gone.stream().filter(row -> !after.contains(row)).toList(),
        row -> new Object[] {row.hash(), row.block()});
    Statements.updateEach(
        em,
        INSERT,
        added.stream().filter(row -> !before.contains(row)).toList(),
        row -> new Object[] {row.hash(), row.block(), row.hash(), row.block()});
    for (NamedCell cell : put) {
      SourceNumbers numbers = CellKinds.traits(cell.kind()).numbers(cell);
      if (numbers != null) {
        SourceRanges.add(em, numbers);
      }
    }
  }

  private static List<Row> rows(List<NamedCell> cells) {
    List<Row> rows = new ArrayList<>();
    for (NamedCell cell : cells) {
      for (Hash identity : CellKinds.traits(cell.kind()).identities(cell)) {
        rows.add(new Row(ShortHash.of(identity).high(), cell.name()));
      }
    }
    return rows;
  }

  @Override
  public List<Place> places(Hash identity) {
    return lookup.places(Set.of(identity)).getOrDefault(identity, List.of());
  }

  @Override
  public Map<Hash, List<String>> blocks(Set<Hash> identities) {
    Long[] all =
        identities.stream().map(one -> ShortHash.of(one).high()).distinct().toArray(Long[]::new);
    Map<Long, List<String>> byHash = new HashMap<>();
    for (int from = 0; from < all.length; from += HASHES_AT_ONCE) {
      Long[] some = Arrays.copyOfRange(all, from, Math.min(all.length, from + HASHES_AT_ONCE));
      reads
          .withoutFlush()
          .read("cut identities", em -> withHashes(em, some))
          .forEach(
              row ->
                  byHash.computeIfAbsent(row.hash(), same -> new ArrayList<>()).add(row.block()));
    }
    Map<Hash, List<String>> found = new HashMap<>();
    for (Hash identity : identities) {
      List<String> its = byHash.get(ShortHash.of(identity).high());
      if (its != null) {
        found.put(identity, its);
      }
    }
    return found;
  }

  /**
   * All rows with these hashes. Without an order and a limit, PostgreSQL scans a table for which it
   * has no statistics yet. So the query has a limit, which grows until the result stays below it.
   */
  private static List<Row> withHashes(EntityManager em, Long[] hashes) {
    for (long limit = 2L * hashes.length; ; limit *= 4) {
      List<Row> rows =
          Statements.query(
              em,
              "select hash_high, block_name from parley_cut_identity"
                  + " where hash_high = any(?) order by hash_high fetch first ? rows only",
              row -> new Row(row.getLong(1), row.getString(2)),
              hashes,
              limit);
      if (rows.size() < limit) {
        return rows;
      }
    }
  }

  @Override
  public List<String> blocks(String after, String before, int max) {
    return reads.read(
        "cut blocks",
        em ->
            Statements.query(
                em,
                "select name from parley_cell where kind = ? and name > ? and name < ?"
                    + " and size_bytes is not null order by kind, name fetch first ? rows only",
                row -> row.getString(1),
                BLOCK_TAG,
                after,
                before,
                max));
  }

  @Override
  public List<UUID> sources(@Nullable UUID after, int max) {
    return reads.read("sources", em -> SourceRanges.sources(em, after, max));
  }

  @Override
  public SourceNumbers numbers(UUID source, long from, int max) {
    return new SourceNumbers(
        source,
        reads.read("a source", em -> SourceRanges.read(em, source, from, max)).stream()
            .map(range -> new SourceNumbers.Range(range.first(), range.last()))
            .toList());
  }
}
