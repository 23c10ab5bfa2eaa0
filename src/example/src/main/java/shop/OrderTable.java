package shop;

import jakarta.annotation.Resource;
import jakarta.annotation.sql.DataSourceDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * The orders that this server took. The outbox shares their database, so it must last: WildFly's
 * default one is in memory, and without {@code WRITE_DELAY=0} a kill loses H2's last commits. This
 * URL is for Payara, and jboss-web.xml has the one for WildFly.
 */
@DataSourceDefinition(
    name = "java:app/jdbc/shop",
    className = "org.h2.jdbcx.JdbcDataSource",
    url = "jdbc:h2:file:${com.sun.aas.instanceRoot}/data/shop;WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE",
    user = "shop",
    password = "shop",
    minPoolSize = 1,
    maxPoolSize = 20)
@ApplicationScoped
public class OrderTable {
  @Resource(lookup = "java:app/jdbc/shop")
  private DataSource database;

  void create(@Observes @Initialized(ApplicationScoped.class) Object event) throws SQLException {
    execute(
        "CREATE TABLE IF NOT EXISTS orders (id VARCHAR(36) PRIMARY KEY,"
            + " customer VARCHAR NOT NULL, cents BIGINT NOT NULL CHECK (cents > 0))");
  }

  public void save(String id, Order order) throws SQLException {
    execute("MERGE INTO orders VALUES (?, ?, ?)", id, order.customer(), order.cents());
  }

  /** Reads an order, and locks it until the transaction ends. */
  public Optional<Order> lock(String id) throws SQLException {
    String sql = "SELECT customer, cents FROM orders WHERE id = ? FOR UPDATE";
    try (Connection connection = database.getConnection();
        PreparedStatement query = connection.prepareStatement(sql)) {
      query.setString(1, id);
      ResultSet row = query.executeQuery();
      return Optional.ofNullable(row.next() ? new Order(row.getString(1), row.getLong(2)) : null);
    }
  }

  public long sum() throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement query = connection.prepareStatement("SELECT SUM(cents) FROM orders");
        ResultSet row = query.executeQuery()) {
      return row.next() ? row.getLong(1) : 0;
    }
  }

  private void execute(String sql, Object... values) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      statement.execute();
    }
  }
}
