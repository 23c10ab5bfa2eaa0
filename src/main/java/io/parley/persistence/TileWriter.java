package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import jakarta.persistence.EntityManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Writes the tiles of one log, each once, in the transaction that completes it. */
final class TileWriter {
  /** Enough for the longest log. */
  private static final int LEVELS = 5;

  private final EntityManager em;
  private final int originNo;
  private final Origin origin;

  TileWriter(EntityManager em, int originNo, Origin origin) {
    this.em = em;
    this.originNo = originNo;
    this.origin = origin;
  }

  /** Writes a lowest-level tile whose entries are all stored. */
  void completed(long index) {
    write(0, index, leaves(index * TileRow.WIDTH));
  }

  /** Writes a lowest-level tile with these leaves. */
  void completed(long index, List<Hash> leaves) {
    write(0, index, leaves);
  }

  /** Rewrites the tiles for the entries from {@code first} on. */
  void changed(long first, long size) {
    long index = first / TileRow.WIDTH;
    for (int level = 0; level < LEVELS; level++) {
      em.createQuery("delete from TileRow t where t.id >= :from and t.id < :to")
          .setParameter("from", TileRow.id(originNo, level, index))
          .setParameter("to", TileRow.id(originNo, level + 1, 0))
          .executeUpdate();
      index /= TileRow.WIDTH;
    }
    for (long tile = first / TileRow.WIDTH; tile < size / TileRow.WIDTH; tile++) {
      completed(tile);
      em.clear();
    }
  }

  private void write(int level, long index, List<Hash> hashes) {
    long id = TileRow.id(originNo, level, index);
    Statements.update(em, TileRow.INSERT, id, TileRow.encode(id, hashes));
    if ((index + 1) % TileRow.WIDTH == 0) {
      write(level + 1, index / TileRow.WIDTH, roots(level, index + 1 - TileRow.WIDTH));
    }
  }

  private List<Hash> leaves(long from) {
    return Statements.query(
        em,
        "select id, version, stamp, media_type, size_bytes, digest"
            + " from parley_entry where id >= ? and id < ? order by id",
        this::leaf,
        OriginKey.of(originNo, from),
        OriginKey.of(originNo, from + TileRow.WIDTH));
  }

  private Hash leaf(ResultSet row) throws SQLException {
    return MerkleTree.leafHash(
        Entry.canonical(
            new Stamp(origin, row.getLong(2), row.getLong(3)),
            OriginKey.number(row.getLong(1)),
            row.getString(4),
            row.getInt(5),
            Hash.of(row.getBytes(6))));
  }

  private List<Hash> roots(int level, long from) {
    return em
        .createQuery(
            "select t from TileRow t where t.id >= :from and t.id < :to order by t.id",
            TileRow.class)
        .setParameter("from", TileRow.id(originNo, level, from))
        .setParameter("to", TileRow.id(originNo, level, from + TileRow.WIDTH))
        .getResultList()
        .stream()
        .map(tile -> MerkleTree.root(tile.hashes()))
        .toList();
  }
}
