package io.parley.run.shell;

import io.parley.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Runs one SQL statement, because the PostgreSQL that Maven supplies comes without psql. */
public final class Sql {
  private Sql() {}

  /** Takes the JDBC URL, the user, the file with the password, and the statement. */
  public static void main(String[] arguments) throws IOException {
    if (arguments.length != 4) {
      System.err.println("Usage: sql 'STATEMENT'");
      System.exit(2);
    }
    try {
      System.out.print(run(arguments[0], arguments[1], Path.of(arguments[2]), arguments[3]));
    } catch (SQLException e) {
      System.err.println(e.getMessage());
      System.exit(1);
    }
  }

  /** Returns the result as a table. */
  public static String run(String url, String user, Path password, String sql)
      throws IOException, SQLException {
    try (Connection connection = DriverManager.getConnection(url, user, TextFile.read(password));
        Statement statement = connection.createStatement()) {
      return statement.execute(sql)
          ? table(rows(statement.getResultSet()))
          : "Rows changed: " + statement.getUpdateCount() + "\n";
    }
  }

  private static List<String[]> rows(ResultSet result) throws SQLException {
    String[] header = new String[result.getMetaData().getColumnCount()];
    for (int i = 0; i < header.length; i++) {
      header[i] = result.getMetaData().getColumnLabel(i + 1);
    }
    List<String[]> rows = new ArrayList<>();
    rows.add(header);
    while (result.next()) {
      String[] row = new String[header.length];
      for (int i = 0; i < row.length; i++) {
        row[i] = Objects.requireNonNullElse(result.getString(i + 1), "NULL");
      }
      rows.add(row);
    }
    return rows;
  }

  private static String table(List<String[]> rows) {
    int[] widths = new int[rows.get(0).length];
    for (String[] row : rows) {
      for (int i = 0; i < row.length; i++) {
        widths[i] = Math.max(widths[i], row[i].length());
      }
    }
    StringBuilder table = new StringBuilder();
    for (String[] row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < row.length; i++) {
        line.append(row[i]).append(" ".repeat(widths[i] - row[i].length() + 2));
      }
      table.append(line.toString().stripTrailing()).append('\n');
    }
    return table.toString();
  }
}
