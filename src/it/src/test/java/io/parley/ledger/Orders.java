package io.parley.ledger;

import io.parley.client.Codec;
import io.parley.client.Entry;
import io.parley.client.EventLog;
import io.parley.client.NotReplicatedException;
import io.parley.client.Outbox;
import io.parley.client.ReplicationLevel;
import io.parley.client.cdi.Changed;
import io.parley.client.cdi.Consumes;
import io.parley.client.cdi.Key;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import javax.naming.InitialContext;
import javax.sql.DataSource;

/** Takes orders in one transaction, and bills each in another. */
@Path("orders")
@ApplicationScoped
public class Orders {
  static final String DATABASE = "java:app/jdbc/ledger";

  private static final List<String> TABLES =
      List.of("CREATE TABLE taken (name VARCHAR(100))", "CREATE TABLE bill (name VARCHAR(100))");

  @Resource(lookup = DATABASE)
  private DataSource database;

  @Resource private UserTransaction transaction;

  @Resource private ManagedThreadFactory threads;

  @Inject private EventLog log;

  private final Map<String, String> seen = new ConcurrentSkipListMap<>();

  private Outbox outbox;

  /** Uses its own threads, because the server's shared pool may be busy. */
  @PostConstruct
  void begin() {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      for (String table : TABLES) {
        statement.execute(table);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    outbox = log.outbox(database).strict();
    threads.newThread(outbox).start();
  }

  @PreDestroy
  void end() {
    outbox.close();
  }

  /** Bills what was ordered. */
  @Consumes(group = "billing", dataSource = DATABASE)
  public void bill(List<Entry> entries) {
    entries.stream()
        .map(entry -> entry.as(Codec.text()))
        .filter(text -> text.startsWith("order of "))
        .forEach(text -> insert("bill", text));
  }

  void offered(@ObservesAsync @Key("ledger.offer") Changed<String> offer) {
    seen.put("offer", offer.value().orElse("none"));
  }

  void counted(@ObservesAsync @Key("ledger.orders") Changed<BigInteger> orders) {
    seen.put("orders", orders.value().orElseThrow().toString());
  }

  /** Returns the changes made by other applications. */
  @GET
  @Path("seen")
  public String seen() {
    return seen.toString();
  }

  /** Commits one order and rolls back another. */
  @POST
  @Path("{name}")
  public void take(@PathParam("name") String name) throws Exception {
    transaction.begin();
    insert("taken", name);
    outbox.append("order of " + name, Codec.text());
    transaction.commit();
    transaction.begin();
    insert("taken", name);
    outbox.append("order of nobody", Codec.text());
    transaction.rollback();
  }

  /** Appends with a level that one node cannot reach. Returns the outcome. */
  @POST
  @Path("levels/two")
  public String atTwoNodes() {
    try {
      log.withLevel(ReplicationLevel.of(2).within(Duration.ofSeconds(1)))
          .append("note", Codec.text());
      return "reached";
    } catch (NotReplicatedException e) {
      return "only at " + e.nodes();
    }
  }

  private void insert(String table, String name) {
    try (Connection connection = database.getConnection();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO " + table + " VALUES (?)")) {
      insert.setString(1, name);
      insert.executeUpdate();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the number of orders and the bills. */
  @GET
  public String all() throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT (SELECT count(*) FROM taken), (SELECT listagg(name, ', ') WITHIN GROUP (ORDER BY name) FROM bill)")) {
      row.next();
      return row.getInt(1) + " taken; " + row.getString(2);
    }
  }

  /** Calls Parley's EJB without the client. Returns the response status. */
  @POST
  @Path("directly/{origin}")
  @SuppressWarnings("BanJNDI") // The name is a constant, and local.
  public String directly(@PathParam("origin") String origin, String authorization)
      throws Exception {
    Object bean = InitialContext.doLookup("java:global/parley/LocalBatches");
    String body = "{\"op\":\"increment\",\"name\":\"direct\"}";
    Object call =
        Map.of("origin", origin, "authorization", authorization, "body", body, "atomic", "false");
    Map<?, ?> answer = (Map<?, ?>) bean.getClass().getMethod("write", Map.class).invoke(bean, call);
    return answer.isEmpty() ? "declined" : answer.get("status").toString();
  }
}
