package io.parley.app.sink.service;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.UUID;
import javax.sql.DataSource;

/** A sink's database, whose connections and commits can fail. */
final class Warehouse implements AutoCloseable {
  interface Fault {
    /** Runs at "connect", "commit" and "committed". */
    void at(String point) throws SQLException;
  }

  private final HikariDataSource pool;
  final DataSource source;
  Fault fault = point -> {};

  /** The name that the database reports; null for its own. */
  String product;

  /** Begins the statements that a sink may not run; null if it may run all. */
  String refused;

  Warehouse(Address address) {
    this.pool = Database.pool(address);
    this.source =
        proxy(
            DataSource.class,
            (proxy, method, arguments) -> {
              fault.at("connect");
              Connection real = pool.getConnection();
              return proxy(Connection.class, (same, called, with) -> call(real, called, with));
            });
  }

  static Warehouse inMemory() {
    return new Warehouse(new Address("jdbc:h2:mem:" + UUID.randomUUID(), "sa", ""));
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(Warehouse.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private Object call(Connection real, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("commit")) {
      fault.at("commit");
      real.commit();
      fault.at("committed");
      return null;
    }
    if (refused != null
        && method.getName().equals("prepareStatement")
        && arguments[0].toString().startsWith(refused)) {
      throw new SQLException("permission denied", "42501");
    }
    if (product != null && method.getName().equals("getMetaData")) {
      return proxy(
          DatabaseMetaData.class,
          (same, called, with) ->
              called.getName().equals("getDatabaseProductName")
                  ? product
                  : called.invoke(real.getMetaData(), with));
    }
    try {
      return method.invoke(real, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  /** Each row's values, between blanks. A backtick stands for a double quote. */
  List<String> sql(String sql) {
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      List<String> rows = new ArrayList<>();
      if (statement.execute(sql.replace('`', '"'))) {
        try (ResultSet result = statement.getResultSet()) {
          while (result.next()) {
            StringJoiner row = new StringJoiner(" ");
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
              row.add(text(result.getObject(i)));
            }
            rows.add(row.toString());
          }
        }
      }
      return rows;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String text(Object value) {
    if (value instanceof byte[] bytes) {
      return HexFormat.of().formatHex(bytes);
    }
    return value instanceof BigDecimal number
        ? number.stripTrailingZeros().toPlainString()
        : String.valueOf(value);
  }

  @Override
  public void close() {
    pool.close();
  }
}
