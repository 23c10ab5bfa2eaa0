package io.parley.persistence.transaction;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/** The latest finding on each subject about a database. Logs each one once. Thread-safe. */
public final class DatabaseHealth {
  private static final System.Logger LOG = System.getLogger(DatabaseHealth.class.getName());
  private static final String RESTORED = "restored";

  private final Map<String, String> problems = new ConcurrentSkipListMap<>();
  private final Map<String, String> warnings = new ConcurrentSkipListMap<>();
  private final AtomicLong losses = new AtomicLong();

  /** Makes the node not ready until the subject is {@link #solved}. */
  public void problem(String subject, String text) {
    report(problems, Level.ERROR, subject, text);
  }

  public boolean hasProblem(String subject) {
    return problems.containsKey(subject);
  }

  public void solved(String subject) {
    problems.remove(subject);
  }

  /** Adds a warning, which stays until the node stops. */
  public void warn(String subject, String text) {
    report(warnings, Level.WARNING, subject, text);
  }

  /** Warns of lost commits, and counts the loss. */
  public void lost(String text) {
    losses.incrementAndGet();
    warn("loss", text);
  }

  /** Like {@link #lost}, for a database that was restored. */
  public void restored(String text) {
    losses.incrementAndGet();
    warn(RESTORED, text);
  }

  /** Ends the warning of {@link #restored}, and no other. */
  public void confirmRestore() {
    warnings.remove(RESTORED);
  }

  private static void report(Map<String, String> all, Level level, String subject, String text) {
    String finding = "database: " + text;
    if (!finding.equals(all.put(subject, finding))) {
      LOG.log(level, finding);
    }
  }

  /** Why the node must not count as ready. */
  public List<String> problems() {
    return List.copyOf(problems.values());
  }

  /** What an operator should know about a database that works. */
  public List<String> warnings() {
    return List.copyOf(warnings.values());
  }

  /** How often lost commits have ended an incarnation since the database was opened. */
  public long losses() {
    return losses.get();
  }
}
