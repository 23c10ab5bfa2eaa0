package io.parley.bench.metering;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.parley.bench.metering.UsageEvents.Total;
import io.parley.postgres.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** The baseline: one table in a PostgreSQL server that syncs every commit. */
final class PlainTable implements Target, AutoCloseable {
  private static final String CREATE =
      """
      create table events (source text, id text, customer text not null, time timestamptz not null,
        event jsonb not null, primary key (source, id));
      create index on events (customer, time)
      """;
  private static final String INSERT =
      """
      insert into events
      select e->>'source', e->>'id', e->>'partitionkey', (e->>'time')::timestamptz, e
      from jsonb_array_elements(?::jsonb) e
      on conflict do nothing
      """;
  private static final String TOTALS =
      """
      select customer, count(*), sum((event->'data'->>'tokens')::numeric),
        count(distinct event->'data'->>'user')
      from events group by date_trunc('month', time, 'UTC'), customer
      """;

  private final List<Connection> connections = new ArrayList<>();
  private final AtomicLong inserted = new AtomicLong();

  PlainTable(PostgresServer server) throws SQLException {
    String url = server.url(server.createDatabase());
    for (int i = 0; i < Load.CONNECTIONS; i++) {
      connections.add(DriverManager.getConnection(url, server.user(), server.password()));
    }
    execute(CREATE);
  }

  @Override
  public int send(int connection, byte[] batch) throws SQLException {
    try (PreparedStatement insert = connections.get(connection).prepareStatement(INSERT)) {
      insert.setString(1, new String(batch, US_ASCII));
      int rows = insert.executeUpdate();
      inserted.addAndGet(rows);
      return rows;
    }
  }

  @Override
  public long counted() {
    return inserted.get();
  }

  /** Does what autovacuum would soon do, so that the first query has a good plan. */
  void vacuum() throws SQLException {
    execute("vacuum analyze events");
  }

  void execute(String sql) throws SQLException {
    try (Statement statement = connections.get(0).createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public Map<String, Total> totals() throws SQLException {
    Map<String, Total> totals = new HashMap<>();
    try (Statement statement = connections.get(0).createStatement();
        ResultSet row = statement.executeQuery(TOTALS)) {
      while (row.next()) {
        totals.put(row.getString(1), new Total(row.getLong(2), row.getLong(3), row.getLong(4)));
      }
    }
    return totals;
  }

  /** The rows of a query with two columns, each as one text. */
  List<String> pairs(String sql) throws SQLException {
    List<String> pairs = new ArrayList<>();
    try (Statement statement = connections.get(0).createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      while (row.next()) {
        pairs.add(row.getString(1) + " " + row.getString(2));
      }
    }
    return pairs;
  }

  @Override
  public long bytes() throws SQLException {
    return bytesOfTables(connections.get(0));
  }

  /** The files of all tables and their indexes, without the write-ahead log. */
  static long bytesOfTables(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "select sum(pg_total_relation_size(relid)) from pg_stat_user_tables")) {
      row.next();
      return row.getLong(1);
    }
  }

  @Override
  public void close() throws SQLException {
    for (Connection connection : connections) {
      connection.close();
    }
  }
}
