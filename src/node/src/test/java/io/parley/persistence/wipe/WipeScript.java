package io.parley.persistence.wipe;

import io.parley.persistence.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Runs the scripts of {@code server-config/postgresql} as psql does, which the tests lack. */
public final class WipeScript {
  private WipeScript() {}

  public static List<String> statements(String script) throws IOException {
    List<String> all = new ArrayList<>();
    String open = "";
    for (String line : Files.readAllLines(Path.of("server-config", "postgresql", script))) {
      open += line.strip().startsWith("--") ? "" : line + "\n";
      if (open.endsWith(";\n") && open.split("\\$\\$", -1).length % 2 == 1) {
        all.add(open.strip());
        open = "";
      }
    }
    return all;
  }

  public static void run(Address address, List<String> statements) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(address.url(), address.user(), address.password());
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }
}
