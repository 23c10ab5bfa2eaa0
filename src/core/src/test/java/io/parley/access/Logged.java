package io.parley.access;

import java.text.MessageFormat;
import java.util.List;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Captures all of Parley's log lines, at any level, until closed. */
public final class Logged implements AutoCloseable {
  private static final Set<Logged> OPEN = ConcurrentHashMap.newKeySet();

  private final List<String> lines = new CopyOnWriteArrayList<>();

  /** Begins to listen. */
  public Logged() {
    OPEN.add(this);
  }

  /** Returns the lines, each prefixed with its level. */
  public List<String> lines() {
    return lines;
  }

  @Override
  public void close() {
    OPEN.remove(this);
  }

  /**
   * Java picks this finder first. A server library on the test class path has another, which
   * buffers all lines for a server that never starts.
   */
  public static final class Finder extends System.LoggerFinder {
    @Override
    public System.Logger getLogger(String name, Module module) {
      return new Listened(name);
    }
  }

  private record Listened(String getName) implements System.Logger {
    @Override
    public boolean isLoggable(Level level) {
      return !OPEN.isEmpty() && getName.startsWith("io.parley.");
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String text, Throwable thrown) {
      add(level, text + " " + thrown);
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String format, Object... values) {
      add(level, values == null ? format : MessageFormat.format(format, values));
    }

    private void add(Level level, String line) {
      if (isLoggable(level)) {
        OPEN.forEach(open -> open.lines.add(level + " " + line));
      }
    }
  }
}
