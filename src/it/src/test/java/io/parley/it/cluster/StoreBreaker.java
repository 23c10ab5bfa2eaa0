package io.parley.it.cluster;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/**
 * Runs beside Parley on the same server and takes its database away: {@code POST /lock} locks the
 * rows that every write changes, {@code POST /exclusive} shuts all other connections out, {@code
 * DELETE} gives it back. {@code PUT} closes it without storing, as H2 does when it cannot write.
 */
@WebServlet("/*")
public class StoreBreaker extends HttpServlet {
  private transient volatile Connection held;
  private String release;

  @Override
  protected synchronized void doPost(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    boolean exclusive = request.getPathInfo().equals("/exclusive");
    release = exclusive ? "SET EXCLUSIVE 0" : "ROLLBACK";
    FutureTask<Void> taking =
        new FutureTask<>(
            () -> {
              held = dataSource().getConnection();
              held.setAutoCommit(false);
              run(exclusive ? "SET EXCLUSIVE 2" : "SELECT origin_no FROM parley_origin FOR UPDATE");
              return null;
            });
    // Use another thread: a server may take connections back when the request has ended.
    new Thread(taking).start();
    try {
      taking.get();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  @Override
  protected void doPut(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    try (Connection connection = dataSource().getConnection()) {
      // WildFly shows H2's connection here. Payara shows its wrapper again.
      Object found = connection.getMetaData().getConnection();
      if (!found.getClass().getName().startsWith("org.h2.")) {
        found = call(connection, "getConnection");
      }
      // The statement "shutdown" would also end all connections, and a failure does not.
      for (String method : List.of("getSession", "getDatabase", "getStore", "getMvStore")) {
        found = call(found, method);
      }
      call(found, "closeImmediately");
    } catch (ReflectiveOperationException | NamingException e) {
      throw new IOException(e);
    } catch (SQLException e) {
      // Giving the connection back may fail, because its database is closed.
      log("While the database was closed", e);
    }
  }

  private static Object call(Object on, String method) throws ReflectiveOperationException {
    return on.getClass().getMethod(method).invoke(on);
  }

  @Override
  protected synchronized void doDelete(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (held == null) {
      return;
    }
    try {
      run(release);
      held.close();
      held = null;
    } catch (SQLException e) {
      throw new IOException(e);
    }
  }

  /** Each server uses a different name for the data source. Both names are constants. */
  @SuppressWarnings("BanJNDI")
  private static DataSource dataSource() throws NamingException {
    InitialContext names = new InitialContext();
    try {
      return (DataSource) names.lookup("java:/jdbc/parley");
    } catch (NamingException e) {
      return (DataSource) names.lookup("jdbc/parley");
    }
  }

  private void run(String sql) throws SQLException {
    try (Statement statement = held.createStatement()) {
      statement.execute(sql);
    }
  }
}
