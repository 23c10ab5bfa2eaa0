package io.parley.app.sink.service.sql;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds out whether a range of the primary key has all ids with one beginning. That depends on the
 * collation: Danish sorts "aa" after "z", and a numeric one sorts "10" after "9".
 */
final class IdOrder {
  /** The hexadecimal digits, and "g", which ends the range in {@link Table#idBeginsWith}. */
  private static final List<String> LETTERS = List.of("0123456789abcdefg".split("", 17));

  /** In binary order. Two letters are enough to show contractions and numbers. */
  private static final List<String> SAMPLES =
      LETTERS.stream()
          .flatMap(first -> Stream.concat(Stream.of(first), LETTERS.stream().map(first::concat)))
          .toList();

  private IdOrder() {}

  /** Whether the table sorts hexadecimal ids digit by digit. */
  static boolean isBinary(Session session, String table) throws SQLException {
    // In PostgreSQL a column can have its own collation, which the union gives to the samples.
    String samples =
        session.postgres
            ? "(SELECT %s FROM %s WHERE FALSE UNION ALL SELECT UNNEST(?))"
                .formatted(Session.quoted(Rows.ID), session.qualified(table))
            : "UNNEST(CAST(? AS VARCHAR ARRAY))";
    return session
        .query(
            "SELECT _sample FROM %s s(_sample) ORDER BY _sample".formatted(samples),
            row -> row.getString(1),
            session.texts(SAMPLES))
        .equals(SAMPLES);
  }
}
