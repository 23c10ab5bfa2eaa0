package io.parley.stock;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Properties;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Opens the connections of the pool that jboss-web.xml declares. Naming H2's own class there would
 * fail the deployment on a server without H2, even if it has a datasource.
 *
 * <p>The file and the login are the defaults of needed/30-datasource.cli, so the data stays when
 * that script is applied.
 */
public final class FallbackDataSource implements DataSource {
  /** The query cache stands in for the statement cache, which this kind of pool lacks. */
  private static final String OPTIONS =
      ";WRITE_DELAY=2147483647;DB_CLOSE_ON_EXIT=FALSE;QUERY_CACHE_SIZE=64";

  @Override
  public Connection getConnection() throws SQLException {
    return getConnection("sa", "sa");
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    Properties login = new Properties();
    login.setProperty("user", user);
    login.setProperty("password", password);
    String url = "jdbc:h2:file:" + FallbackActivator.directory("data").resolve("parley") + OPTIONS;
    return driver().connect(url, login);
  }

  private static Driver driver() throws SQLException {
    try {
      return Class.forName("org.h2.Driver").asSubclass(Driver.class).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new SQLException(
          "This server has neither the datasource java:/jdbc/parley nor the module"
              + " com.h2database.h2; see src/docs/guides/databases.md",
          e);
    }
  }

  @Override
  public @Nullable PrintWriter getLogWriter() {
    return null;
  }

  @Override
  public void setLogWriter(PrintWriter writer) {}

  @Override
  public int getLoginTimeout() {
    return 0;
  }

  @Override
  public void setLoginTimeout(int seconds) {}

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    throw new SQLFeatureNotSupportedException();
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    if (!isWrapperFor(type)) {
      throw new SQLException("Not a wrapper for " + type.getName());
    }
    return type.cast(this);
  }

  @Override
  public boolean isWrapperFor(Class<?> type) {
    return type.isInstance(this);
  }
}
