package io.parley.bench;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;

/**
 * Prints what one append costs each part of a node. {@code src/jmh/profile.sh} runs it from its
 * source.
 *
 * <p>The flight recorder samples only Java code. So the system's count of each thread's time is the
 * total, and the samples divide it.
 */
public final class Breakdown {
  /** A sample belongs to the part of its innermost frame that has one. */
  private enum Part {
    SERVER("HTTP server", "io.undertow|org.xnio|org.jboss.(weld|threads)|org.wildfly.(ext|sec)"),
    API("Parley's API and login", "io.parley.(api|access|limit)"),
    SIGNING("Signing", "io.parley.(head|tlog)"),
    CORE("Writer, hashes and gossip", "io.parley.(node|replica|gossip|merkle|crdt|concurrent)"),
    REDO("Redo log", "io.parley.persistence.h2"),
    JPA(
        "Rows, Hibernate and JTA",
        "io.parley.persistence|org.hibernate|com.arjuna|org.jboss.jca|org.wildfly.transaction"),
    H2("H2", "org.h2"),
    NETWORK("Messages, Hazelcast and TLS", "io.parley.(wire|hazelcast)|com.hazelcast"),
    OTHER("Other Java code", "$");

    private final String label;
    private final Pattern packages;

    Part(String label, String packages) {
      this.label = label;
      this.packages = Pattern.compile(packages);
    }

    static Part of(RecordedEvent event) {
      if (event.getStackTrace() != null) {
        for (RecordedFrame frame : event.getStackTrace().getFrames()) {
          for (Part part : values()) {
            if (part.packages.matcher(frame.getMethod().getType().getName()).lookingAt()) {
              return part;
            }
          }
        }
      }
      return OTHER;
    }
  }

  /** One node under one load. */
  private record Column(
      String name, Properties counts, Map<Part, Long> samples, Map<Part, Long> bytes) {
    static Column read(String file) throws IOException {
      Column column =
          new Column(
              Path.of(file).getFileName().toString(),
              new Properties(),
              new EnumMap<>(Part.class),
              new EnumMap<>(Part.class));
      try (Reader reader = Files.newBufferedReader(Path.of(file + ".properties"))) {
        column.counts.load(reader);
      }
      for (RecordedEvent event : RecordingFile.readAllEvents(Path.of(file + ".jfr"))) {
        long time = event.getStartTime().toEpochMilli();
        if (time >= column.count("from") && time < column.count("to")) {
          column.add(event);
        }
      }
      return column;
    }

    private void add(RecordedEvent event) {
      String type = event.getEventType().getName();
      if (type.equals("jdk.ExecutionSample")) {
        samples.merge(Part.of(event), 1L, Long::sum);
      } else if (type.equals("jdk.ObjectAllocationSample")) {
        bytes.merge(Part.of(event), event.getLong("weight"), Long::sum);
      }
    }

    double count(String key) {
      return Double.parseDouble(counts.getProperty(key, "0"));
    }

    double micros(Part part) {
      return count("java") * samples.getOrDefault(part, 0L) / sum(samples);
    }

    double kibibytes(double allocated) {
      return allocated / count("appends") / 1024;
    }

    double micros() {
      return count("java") + count("kernel") + count("compiler") + count("collector");
    }
  }

  private Breakdown() {}

  /**
   * Prints a table.
   *
   * @param args for each column, the name of its recording and its counts, without the extensions
   */
  public static void main(String[] args) throws IOException {
    List<Column> all = new ArrayList<>();
    for (String file : args) {
      all.add(Column.read(file));
    }
    row("For each append", all, Column::name);
    row("---", all, column -> "---:");
    for (Part part : Part.values()) {
      row(
          part.label,
          all,
          one -> cost(one.micros(part), one.kibibytes(one.bytes().getOrDefault(part, 0L))));
    }
    row("Kernel", all, one -> format("%.0f µs", one.count("kernel")));
    row("JIT compiler", all, one -> format("%.0f µs", one.count("compiler")));
    row("Garbage collector", all, one -> format("%.0f µs", one.count("collector")));
    row("Total", all, one -> cost(one.micros(), one.kibibytes(sum(one.bytes()))));
    row("Thread hand-offs", all, one -> format("%.2f", one.count("waits")));
    row("SQL statements", all, one -> format("%.2f", one.count("statements")));
  }

  private static double sum(Map<Part, Long> values) {
    return values.values().stream().mapToLong(Long::longValue).sum();
  }

  private static String cost(double micros, double kibibytes) {
    return format("%.0f µs; ", micros) + format("%.1f KiB", kibibytes);
  }

  private static String format(String pattern, double value) {
    return String.format(Locale.ROOT, pattern, value);
  }

  private static void row(String label, List<Column> all, Function<Column, String> cell) {
    System.out.println(
        all.stream().map(cell).collect(Collectors.joining(" | ", "| " + label + " | ", " |")));
  }
}
