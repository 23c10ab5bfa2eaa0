package io.parley.neighbour;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.RequestScoped;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/** Counts visits in the server's default database. */
@Path("visits/{name}")
@RequestScoped
public class Visits {
  private static final CountDownLatch DISPERSED = new CountDownLatch(1);

  @Resource private DataSource database;

  @Resource private UserTransaction transaction;

  @Resource private ManagedExecutorService executor;

  /** Commits one visit and rolls back another. Returns the visitor and the visit count. */
  @POST
  public String visit(@PathParam("name") String name) throws Exception {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE IF NOT EXISTS visit (name VARCHAR(100))");
    }
    transaction.begin();
    insert(name);
    transaction.commit();
    transaction.begin();
    insert(name);
    transaction.rollback();
    return name + " " + count(name);
  }

  private void insert(String name) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement insert = connection.prepareStatement("INSERT INTO visit VALUES (?)")) {
      insert.setString(1, name);
      insert.executeUpdate();
    }
  }

  private int count(String name) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement select =
            connection.prepareStatement("SELECT count(*) FROM visit WHERE name = ?")) {
      select.setString(1, name);
      try (ResultSet rows = select.executeQuery()) {
        rows.next();
        return rows.getInt(1);
      }
    }
  }

  /** Occupies all threads that the server has for application tasks. */
  @POST
  @Path("crowd")
  public void crowd() {
    for (int i = 0; i < 1000; i++) {
      executor.execute(Visits::loiter);
    }
  }

  /** Frees those threads. */
  @POST
  @Path("disperse")
  public void disperse() {
    DISPERSED.countDown();
  }

  private static void loiter() {
    try {
      var _ = DISPERSED.await(1, TimeUnit.MINUTES);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
