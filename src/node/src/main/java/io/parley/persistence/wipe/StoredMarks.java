package io.parley.persistence.wipe;

import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.Statements;
import io.parley.persistence.transaction.Transactions;

/** Marks in the table of local records, where {@code wipe.sql} finds them too. For one thread. */
public record StoredMarks(Reads reads, Transactions transactions) implements Marks {
  private static final String PREFIX = "erasure/";

  @Override
  public long get(String name) {
    String query = "select content from parley_local_record where name = ?";
    return reads
        .read(
            "the progress of erasures",
            em -> Statements.query(em, query, row -> row.getString(1), PREFIX + name))
        .stream()
        .mapToLong(Long::parseLong)
        .findFirst()
        .orElse(0);
  }

  @Override
  public void put(String name, long mark) {
    transactions.write(
        "store the progress of erasures",
        em -> {
          Statements.update(em, "delete from parley_local_record where name = ?", PREFIX + name);
          Statements.update(
              em,
              "insert into parley_local_record (name, content) values (?, ?)",
              PREFIX + name,
              Long.toString(mark));
        });
  }
}
