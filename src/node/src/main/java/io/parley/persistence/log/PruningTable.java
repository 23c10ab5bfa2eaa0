package io.parley.persistence.log;

import io.parley.persistence.transaction.Statements;
import io.parley.replica.Pruning;
import jakarta.persistence.EntityManager;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reads and writes the table {@code parley_pruning}. It holds each origin's {@link Pruning}: the
 * part of its state that says which entries and tombstones this node has deleted.
 */
public final class PruningTable {
  private PruningTable() {}

  /** All but {@link Pruning#NONE}, by the origin's number. */
  static Map<Integer, Pruning> read(EntityManager em, int after, int upTo) {
    return Statements.query(
            em,
            "select origin_no, content from parley_pruning where origin_no > ? and origin_no <= ?",
            row -> Map.entry(row.getInt(1), Pruning.decode(row.getBytes(2))),
            after,
            upTo)
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  public static void write(EntityManager em, int originNo, Pruning pruning) {
    if (pruning.equals(Pruning.NONE)) {
      Statements.update(em, "delete from parley_pruning where origin_no = ?", originNo);
    } else if (Statements.update(
            em,
            "update parley_pruning set content = ? where origin_no = ?",
            pruning.encode(),
            originNo)
        == 0) {
      Statements.update(
          em,
          "insert into parley_pruning (content, origin_no) values (?, ?)",
          pruning.encode(),
          originNo);
    }
  }
}
