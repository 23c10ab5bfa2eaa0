package io.parley.client;

import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory database like an application's on a server. A thread's work within a transaction is
 * atomic.
 */
final class ApplicationDatabase implements AutoCloseable {
  private final JdbcConnectionPool pool;

  /** Keyed by the thread that began the transaction. */
  private final Map<Thread, Connection> current = new ConcurrentHashMap<>();

  ApplicationDatabase(String name, String... tables) throws SQLException {
    pool = JdbcConnectionPool.create("jdbc:h2:mem:" + name, "sa", "");
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      for (String table : tables) {
        statement.execute(table);
      }
    }
  }

  DataSource source() {
    return proxy(
        DataSource.class,
        (method, arguments) -> {
          Connection open = current.get(Thread.currentThread());
          return open == null ? pool.getConnection() : notClosed(open);
        });
  }

  /** The application closes its connection, but the transaction continues. */
  private static Connection notClosed(Connection open) {
    return proxy(
        Connection.class,
        (method, arguments) ->
            method.getName().equals("close") ? null : method.invoke(open, arguments));
  }

  UserTransaction transaction() {
    return proxy(UserTransaction.class, (method, arguments) -> transaction(method.getName()));
  }

  private interface Call {
    @Nullable Object of(Method method, Object @Nullable [] arguments) throws Exception;
  }

  private static <T> T proxy(Class<T> type, Call call) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> {
              try {
                return call.of(method, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }

  private @Nullable Object transaction(String method) throws SQLException {
    Connection open = current.get(Thread.currentThread());
    switch (method) {
      case "getStatus" -> {
        return open == null ? Status.STATUS_NO_TRANSACTION : Status.STATUS_ACTIVE;
      }
      case "begin" -> {
        Connection begun = pool.getConnection();
        begun.setAutoCommit(false);
        current.put(Thread.currentThread(), begun);
      }
      case "commit", "rollback" -> {
        current.remove(Thread.currentThread());
        try (open) {
          if (method.equals("commit")) {
            open.commit();
          } else {
            open.rollback();
          }
          open.setAutoCommit(true);
        }
      }
      default -> throw new UnsupportedOperationException(method);
    }
    return null;
  }

  long number(String select) {
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(select)) {
      row.next();
      return row.getLong(1);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    pool.dispose();
  }
}
