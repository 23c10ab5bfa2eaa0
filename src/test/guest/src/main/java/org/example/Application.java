package org.example;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.parley.embedded.ParleyNode;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Persistence;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.nio.file.Path;
import java.security.Security;
import java.sql.DriverManager;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.flywaydb.core.Flyway;

/** Uses its own libraries before, beside and after two nodes, and fails if either side notices. */
public final class Application {
  private static final String URL = "jdbc:h2:mem:notes;DB_CLOSE_DELAY=-1";

  public record Order(String item, int count) {}

  private Application() {}

  /** Takes the first of three free ports. */
  public static void main(String[] arguments) throws Exception {
    int port = Integer.parseInt(arguments[0]);
    // These are meant for the application's libraries.
    System.setProperty("hibernate.default_schema", "PUBLIC");
    System.setProperty("hibernate.hbm2ddl.auto", "validate");
    System.setProperty("hibernate.jdbc.time_zone", "Asia/Tokyo");
    System.setProperty("hz.cluster-name", "notes");
    System.setProperty("hz.network.port.port", Integer.toString(port + 2));
    System.setProperty("hazelcast.phone.home.enabled", "false");
    System.setProperty("hazelcast.logging.type", "none");
    System.setProperty("parley.node-id", "ignored");

    useDatabase(1);
    Set<Thread> threads = Thread.getAllStackTraces().keySet();
    Map<String, Object> before = shared();
    try (ParleyNode east = node("east", port, port).start();
        ParleyNode west = node("west", port + 1, port).start()) {
      exchange(east, west, 1);
      require(before, shared());
      useDatabase(2);
    }
    require(
        List.of(),
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> !threads.contains(thread) && !isOfTheJdk(thread))
            .toList());

    HazelcastInstance own = hazelcast();
    try (ParleyNode east = node("north", port, port).start();
        ParleyNode west = node("south", port + 1, port).start()) {
      exchange(east, west, 1);
      own.getMap("notes").put(1, "one");
      require(Set.of(own), Hazelcast.getAllHazelcastInstances());
      require(1, own.getCluster().getMembers().size());
      require("5.5.0", own.getCluster().getLocalMember().getVersion().toString());
      Hazelcast.shutdownAll();
      exchange(east, west, 2);
    }
    useDatabase(3);
    IO.println("Nobody was disturbed");
  }

  private static ParleyNode.Builder node(String id, int port, int first) {
    return ParleyNode.builder(Path.of("target", id))
        .temporary()
        .set("parley.node-id", id)
        .set("parley.hazelcast.port", Integer.toString(port))
        .set("parley.hazelcast.members", "127.0.0.1:%d,127.0.0.1:%d".formatted(first, first + 1))
        .set("parley.cluster.secret", "the-secret-of-one-cluster-in-a-test");
  }

  private static void exchange(ParleyNode east, ParleyNode west, int round) {
    east.client().map("orders", Order.class).put("last", new Order("tea", round));
    east.client().counter("rounds").add(1);
    var later = west.client().after(east.client().cursor());
    require(round, later.counter("rounds").value().intValue());
    require(Map.of("last", new Order("tea", round)), later.map("orders", Order.class).toMap());
  }

  private static void useDatabase(int notes) throws Exception {
    Flyway flyway = Flyway.configure().dataSource(URL, "", "").load();
    flyway.migrate();
    require(1, flyway.info().all().length);
    try (EntityManagerFactory unit = Persistence.createEntityManagerFactory("notes")) {
      Note note = new Note();
      note.id = notes;
      unit.runInTransaction(session -> session.persist(note));
      require(1, unit.getMetamodel().getEntities().size());
    }
    try (var connection = DriverManager.getConnection(URL);
        var rows =
            connection
                .createStatement()
                .executeQuery("SELECT COUNT(*), H2VERSION() FROM \"Note\"")) {
      rows.next();
      require(List.of(notes, "2.5.252"), List.of(rows.getInt(1), rows.getString(2)));
    }
  }

  private static HazelcastInstance hazelcast() {
    Config config = Config.load().setProperty("hazelcast.socket.bind.any", "false");
    var network = config.getNetworkConfig();
    network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
    network.getJoin().getAutoDetectionConfig().setEnabled(false);
    network.getJoin().getMulticastConfig().setEnabled(false);
    return Hazelcast.newHazelcastInstance(config);
  }

  /** What all libraries of a JVM share. */
  private static Map<String, Object> shared() {
    Map<String, Object> all = new TreeMap<>();
    System.getProperties().forEach((name, value) -> all.put("property " + name, value));
    for (String name : Collections.list(LogManager.getLogManager().getLoggerNames())) {
      Logger logger = LogManager.getLogManager().getLogger(name);
      if (logger != null
          && !name.startsWith("io.parley")
          && (logger.getLevel() != null
              || logger.getFilter() != null
              || logger.getHandlers().length > 0)) {
        all.put("logger " + name, logger.getLevel() + " " + List.of(logger.getHandlers()));
      }
    }
    all.put("drivers", DriverManager.drivers().toList());
    all.put("providers", List.of(Security.getProviders()));
    all.put(
        "beans",
        ManagementFactory.getPlatformMBeanServer().queryNames(null, null).stream()
            .map(Object::toString)
            .collect(Collectors.toSet()));
    return all;
  }

  /** The JDK starts these on demand, and keeps them for all its users. */
  private static boolean isOfTheJdk(Thread thread) {
    return thread.getName().matches("ForkJoinPool.*|VirtualThread-.*|Cleaner-.*|process reaper");
  }

  private static void require(Object wanted, Object got) {
    if (!Objects.equals(wanted, got)) {
      // The application's Hazelcast would keep the JVM alive.
      new AssertionError("got " + got + ", want " + wanted).printStackTrace();
      System.exit(1);
    }
  }
}
