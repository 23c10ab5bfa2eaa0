package io.parley.run;

import io.parley.text.internal.DurationText;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the run command takes as system properties, {@code parley.run.*}.
 *
 * @param server the product that the nodes run on, one of {@link ServerProduct#NAMES}
 * @param database what each node stores its data in
 * @param nodes how many servers, 1 to {@value #MAX_NODES}
 * @param sites how many shops of one node are linked to those servers
 * @param link whether the command links the shops itself
 * @param httpPort the HTTP port of the first node
 * @param managementPort the management port of the first node
 * @param portStep from one node's HTTP and management ports to the next one's
 * @param hazelcastPort the Hazelcast port of the first node; the next ones count up from it
 * @param deadline how long the nodes may take until all are ready
 * @param demo whether to write sample data continuously
 * @param dwh the database for sinks: {@value #NO_DWH}, {@value #LOCAL_DWH} or a JDBC URL
 * @param passedOn Parley's own settings, {@code parley.*}, that every node gets as they are
 */
record RunSettings(
    String server,
    Database database,
    int nodes,
    int sites,
    boolean link,
    int httpPort,
    int managementPort,
    int portStep,
    int hazelcastPort,
    Duration deadline,
    boolean demo,
    String dwh,
    SortedMap<String, String> passedOn) {

  static final String SERVER = "parley.run.server";
  static final String DATABASE = "parley.run.database";
  static final String NODES = "parley.run.nodes";
  static final String SITES = "parley.run.sites";
  static final String LINK = "parley.run.link";
  static final String HTTP_PORT = "parley.run.http.port";
  static final String MANAGEMENT_PORT = "parley.run.management.port";
  static final String PORT_STEP = "parley.run.port.step";
  static final String HAZELCAST_PORT = "parley.run.hazelcast.port";
  static final String DEADLINE = "parley.run.deadline";
  static final String DEMO = "parley.run.demo";
  static final String DWH = "parley.run.dwh";

  static final String LINK_URL = "parley.link.url";
  static final String TOKEN_FILE = "parley.link.token-file";
  static final String USERS_FILE = "parley.users-file";

  static final String NO_DWH = "none";
  static final String LOCAL_DWH = "postgresql";

  /** A node takes up to 1 GiB: more of them on one machine show nothing new. */
  static final int MAX_NODES = 9;

  private static final List<String> SHOPS =
      List.of("berlin", "paris", "rome", "madrid", "vienna", "oslo", "lisbon", "prague");

  private static final int MAX_PORT = 65_535;
  private static final Duration MIN_DEADLINE = Duration.ofSeconds(10);
  private static final Duration MAX_DEADLINE = Duration.ofHours(1);

  private static final List<String> KNOWN =
      List.of(
          SERVER,
          DATABASE,
          NODES,
          SITES,
          LINK,
          HTTP_PORT,
          MANAGEMENT_PORT,
          PORT_STEP,
          HAZELCAST_PORT,
          DEADLINE,
          DEMO,
          DWH);

  /** The settings that differ between nodes and so cannot be set for all at once. */
  private static final List<String> PER_NODE =
      List.of(
          "parley.node-id",
          "parley.hazelcast.port",
          "parley.hazelcast.members",
          "parley.hazelcast.bind",
          "parley.tlog.key-file",
          "parley.db.url");

  RunSettings {
    if (!ServerProduct.NAMES.contains(server)) {
      throw new IllegalArgumentException(
          SERVER
              + ": got \""
              + server
              + "\", want one of "
              + String.join(", ", ServerProduct.NAMES));
    }
    for (String name : List.of("parley.db.url", "parley.db.user", "parley.db.password")) {
      if (database == Database.POSTGRESQL && passedOn.containsKey(name)) {
        throw new IllegalArgumentException(
            name + ": the run command sets it for PostgreSQL, want it left out");
      }
    }
    if (!dwh.equals(NO_DWH) && !dwh.equals(LOCAL_DWH) && !dwh.startsWith("jdbc:postgresql:")) {
      // The rest of a URL may hold a password.
      String shown = dwh.replaceFirst("(?s)^((?:jdbc:)?[^:]*:).+", "$1...");
      throw new IllegalArgumentException(
          "%s: got \"%s\", want %s, %s or a URL that begins with jdbc:postgresql:"
              .formatted(DWH, shown, NO_DWH, LOCAL_DWH));
    }
    inRange(NODES, nodes, 1, MAX_NODES);
    inRange(SITES, sites, 0, SHOPS.size());
    for (String name : List.of(LINK_URL, TOKEN_FILE)) {
      if (sites > 0 && passedOn.containsKey(name)) {
        throw new IllegalArgumentException(
            name + ": the run command sets it for each shop, want it left out");
      }
    }
    if (sites > 0 && passedOn.containsKey(USERS_FILE)) {
      throw new IllegalArgumentException(
          USERS_FILE + ": the run command creates the sites as admin, want it left out");
    }
    inRange(HTTP_PORT, httpPort, 1, MAX_PORT);
    inRange(MANAGEMENT_PORT, managementPort, 1, MAX_PORT);
    inRange(PORT_STEP, portStep, 1, MAX_PORT);
    inRange(HAZELCAST_PORT, hazelcastPort, 1, MAX_PORT);
    if (deadline.compareTo(MIN_DEADLINE) < 0 || deadline.compareTo(MAX_DEADLINE) > 0) {
      throw new IllegalArgumentException(
          DEADLINE + ": got " + deadline + ", want " + MIN_DEADLINE + " to " + MAX_DEADLINE);
    }
  }

  /**
   * Reads the settings; missing ones take their defaults.
   *
   * @throws IllegalArgumentException for a bad value or an unknown {@code parley.run} name; it
   *     names the setting, the value and what is allowed
   */
  static RunSettings from(Properties properties) {
    int sites = number(properties, SITES, 0);
    int nodes = number(properties, NODES, sites > 0 ? 1 : 3);
    SortedMap<String, String> passedOn = new TreeMap<>();
    for (String name : new TreeSet<>(properties.stringPropertyNames())) {
      if (name.startsWith("parley.run.") && !KNOWN.contains(name)) {
        throw new IllegalArgumentException(
            name + ": unknown, want one of " + String.join(", ", KNOWN));
      }
      if (name.equals("parley.cluster.secret")) {
        throw new IllegalArgumentException(
            name
                + ": is on the command line, where every user of this machine sees it; want"
                + " parley.cluster.secret-file, or neither: then one is made");
      }
      if (PER_NODE.contains(name) && nodes + sites > 1) {
        throw new IllegalArgumentException(
            name + ": the run command sets it for each node, want it left out");
      }
      if (name.startsWith("parley.")
          && !name.startsWith("parley.run.")
          && !name.startsWith("parley.sim.")) {
        passedOn.put(name, properties.getProperty(name));
      }
    }
    return new RunSettings(
        properties.getProperty(SERVER, "wildfly").strip(),
        database(properties),
        nodes,
        sites,
        flag(properties, LINK, true),
        number(properties, HTTP_PORT, 8080),
        number(properties, MANAGEMENT_PORT, 9990),
        number(properties, PORT_STEP, 100),
        number(properties, "parley.hazelcast.port", number(properties, HAZELCAST_PORT, 5701)),
        duration(properties, DEADLINE, Duration.ofMinutes(10)),
        flag(properties, DEMO, false),
        properties.getProperty(DWH, NO_DWH).strip(),
        passedOn);
  }

  /** Differs from {@link #database} if a single node has the URL of the user's own PostgreSQL. */
  Database databaseInUse() {
    boolean own = passedOn.getOrDefault("parley.db.url", "").startsWith("jdbc:postgresql:");
    return own ? Database.POSTGRESQL : database;
  }

  boolean hasDwh() {
    return !dwh.equals(NO_DWH);
  }

  List<String> shops() {
    return SHOPS.subList(0, sites);
  }

  /** The name of node {@code index}, counted from 0. The shops follow the main cluster's nodes. */
  String name(int index) {
    return index < nodes ? "n" + (index + 1) : SHOPS.get(index - nodes);
  }

  /** The root URL of each node and shop, by its name. */
  Map<String, String> addresses() {
    Map<String, String> addresses = new TreeMap<>();
    for (int index = 0; index < nodes + sites; index++) {
      addresses.put(name(index), address(index));
    }
    return addresses;
  }

  /** The root URL of node {@code index}. */
  String address(int index) {
    return "http://127.0.0.1:" + ports(index).get(0).number();
  }

  /**
   * The ports of node {@code index}, counted from 0: HTTP, management, Hazelcast.
   *
   * @throws IllegalArgumentException if one of them is beyond 65535
   */
  List<Port> ports(int index) {
    String node = name(index);
    long offset = (long) index * portStep;
    return List.of(
        port(httpPort + offset, "HTTP of " + node, HTTP_PORT),
        port(managementPort + offset, "management of " + node, MANAGEMENT_PORT),
        port((long) hazelcastPort + index, "Hazelcast of " + node, HAZELCAST_PORT));
  }

  /**
   * Checks that every node gets ports of its own and that nothing listens on them.
   *
   * @throws IllegalArgumentException naming each port that is taken or wanted twice, and its
   *     setting
   */
  void checkPorts() {
    Map<Integer, Port> wanted = new HashMap<>();
    List<String> faults = new ArrayList<>();
    for (int index = 0; index < nodes + sites; index++) {
      for (Port port : ports(index)) {
        Port other = wanted.putIfAbsent(port.number(), port);
        if (other != null) {
          faults.add(
              "port %d is wanted twice, as %s (%s) and as %s (%s)"
                  .formatted(
                      port.number(),
                      other.purpose(),
                      other.setting(),
                      port.purpose(),
                      port.setting()));
        } else if (!port.isFree()) {
          faults.add(
              "port %d (%s) is taken; free it, or move it with -D%s=<first port>"
                  .formatted(port.number(), port.purpose(), port.setting()));
        }
      }
    }
    if (!faults.isEmpty()) {
      throw new IllegalArgumentException(String.join(System.lineSeparator(), faults));
    }
  }

  private static Port port(long number, String purpose, String setting) {
    return new Port((int) Math.min(number, Integer.MAX_VALUE), purpose, setting);
  }

  private static Database database(Properties properties) {
    String id = properties.getProperty(DATABASE, Database.H2.id());
    for (Database database : Database.values()) {
      if (database.id().equals(id)) {
        return database;
      }
    }
    throw new IllegalArgumentException(DATABASE + ": got \"" + id + "\", want h2 or postgresql");
  }

  private static int number(Properties properties, String name, int byDefault) {
    String text = properties.getProperty(name);
    if (text == null) {
      return byDefault;
    }
    try {
      return Integer.parseInt(text.strip());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          name + ": got \"" + text + "\", want a whole number, such as " + byDefault, e);
    }
  }

  private static Duration duration(Properties properties, String name, Duration byDefault) {
    String text = properties.getProperty(name);
    if (text == null) {
      return byDefault;
    }
    try {
      return DurationText.parse(text, DurationText.TIMEOUT).longest();
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
  }

  private static boolean flag(Properties properties, String name, boolean byDefault) {
    String text = properties.getProperty(name, Boolean.toString(byDefault));
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "true", "" -> true;
      case "false" -> false;
      default ->
          throw new IllegalArgumentException(
              name + ": got \"" + properties.getProperty(name) + "\", want true or false");
    };
  }

  private static void inRange(String name, int value, int min, int max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(name + ": got " + value + ", want " + min + " to " + max);
    }
  }
}
