package io.parley.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Describes a node independently of its server product. Its directory holds {@code server}, {@code
 * log} and {@code data} (the database). Each start recreates {@code server} and keeps the other
 * two.
 *
 * @param id its name
 * @param directory where its files are
 * @param ports HTTP, management, Hazelcast
 * @param given additional or overriding settings, by name
 * @param administered whether the management port stays open to everybody, if that is the server's
 *     default
 */
public record NodeSpec(
    String id, Path directory, List<Port> ports, Map<String, String> given, boolean administered) {
  public NodeSpec {
    ports = List.copyOf(ports);
    given = Map.copyOf(given);
  }

  /** Where applications answer. */
  public Port http() {
    return ports.get(0);
  }

  /** Where the server is administered. */
  public Port management() {
    return ports.get(1);
  }

  /** The server's own files, recreated at each start. */
  public Path server() {
    return directory.resolve("server");
  }

  /** The directory of a file-based database. */
  public Path data() {
    return directory.resolve("data");
  }

  /** The URL of the server's default database, where client applications keep their cursors. */
  String defaultDatabase() {
    return "jdbc:h2:file:"
        + data().resolve("applications")
        + ";WRITE_DELAY=0;OPTIMIZE_REUSE_RESULTS=0;DB_CLOSE_ON_EXIT=FALSE";
  }

  /** The server's log file. */
  public Path log() {
    return directory.resolve("log").resolve("server.log");
  }

  /** What the process writes before the server has opened its log. */
  public Path console() {
    return directory.resolve("log").resolve("console.log");
  }

  /** All of Parley's settings, by name. */
  public SortedMap<String, String> settings() {
    SortedMap<String, String> settings = new TreeMap<>();
    settings.put("parley.node-id", id);
    settings.put("parley.hazelcast.bind", "127.0.0.1");
    settings.put("parley.hazelcast.port", Integer.toString(ports.get(2).number()));
    settings.put(
        "parley.db.url",
        "jdbc:h2:file:"
            + data().resolve("parley")
            + ";WRITE_DELAY=2147483647;DB_CLOSE_ON_EXIT=FALSE");
    settings.putAll(given);
    return Collections.unmodifiableSortedMap(settings);
  }

  /** Options of a node's JVM that do not depend on its server. */
  public static final class JvmOptions {
    /** As in standalone.conf, which says why. */
    public static final List<String> COMPILATION =
        List.of(
            "-XX:FreqInlineSize=50",
            "-XX:InlineSmallCode=500",
            "-XX:MaxInlineLevel=5",
            "-XX:LoopOptsCount=5",
            "-XX:CompileCommand=quiet",
            "-XX:CompileCommand=CompileThresholdScaling,com/sun/crypto/provider/*.*,0.05");

    /** As in standalone.conf, which says why. */
    public static final String H2 = "-Dh2.objectCache=false";

    private JvmOptions() {}

    /**
     * Chooses the heap and the collector. A load allocates so fast that the serial collector stops
     * a heap of 512 MB for a quarter of the time. So a node that has the machine to itself may take
     * a quarter of its memory, and collects on all processors.
     *
     * @param memory of the machine or container, in bytes; 0 if the launcher runs other nodes too
     * @param given the user's options, because a JVM with two collectors does not start
     */
    static List<String> heap(long memory, String given) {
      long mebibytes = Math.max(512, Math.min(4096, (memory / 4) >> 20));
      // The heap begins small, so that a quiet node takes little memory.
      List<String> options =
          new ArrayList<>(List.of("-XX:MetaspaceSize=256m", "-Xms512m", "-Xmx" + mebibytes + "m"));
      if (!given.matches("(?s).*-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah)GC.*")) {
        options.add(mebibytes > 768 ? "-XX:+UseParallelGC" : "-XX:+UseSerialGC");
      }
      return options;
    }
  }
}
