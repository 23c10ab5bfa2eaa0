package io.parley.app.sink.service.sql;

import java.sql.Types;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A column that a sink fills.
 *
 * @param value gives the column's value for a row: null, or an object of the class that the type
 *     names
 */
record Column(String name, Type type, Function<Rows.Source, @Nullable Object> value) {
  enum Type {
    /** A string that must fit, because it identifies a row. */
    NAME("VARCHAR(128)", Types.VARCHAR),
    TEXT("VARCHAR", Types.VARCHAR),
    /** A {@link Long}. */
    INTEGER("BIGINT", Types.BIGINT),
    /** A {@link BigDecimal}. */
    DECIMAL("NUMERIC", Types.NUMERIC),
    /** An {@link OffsetDateTime}. */
    TIME("TIMESTAMP(6) WITH TIME ZONE", Types.TIMESTAMP_WITH_TIMEZONE),
    BYTES("BYTEA", Types.VARBINARY);

    private final String declaration;
    final int jdbc;

    Type(String declaration, int jdbc) {
      this.declaration = declaration;
      this.jdbc = jdbc;
    }

    String declaration(boolean h2) {
      // H2's NUMERIC has no decimal places unless it is given a fixed number of them.
      return h2 && this == DECIMAL ? "DECFLOAT" : declaration;
    }
  }
}
