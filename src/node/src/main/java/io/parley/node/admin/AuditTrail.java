package io.parley.node.admin;

import static io.parley.persistence.admin.StoredEvent.OTHERS;
import static io.parley.persistence.admin.StoredEvent.isStranger;

import io.parley.persistence.admin.StoredAudit;
import io.parley.persistence.admin.StoredEvent;
import io.parley.replica.StoreException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Records administrative calls and refused calls in the database, and in the log as one JSON line
 * each. Similar refusals within a second become one line with a count, so a flood of them fills
 * neither. Thread-safe.
 */
public final class AuditTrail {
  private static final System.Logger LOG = System.getLogger("io.parley.audit");

  /**
   * How many events are kept of each kind: changes, refusals of known users, and refusals of
   * unauthenticated callers (<b>strangers</b>). No kind evicts another.
   */
  static final int KEPT = 5_000;

  /**
   * The limit on buffered events of each kind in one second. Further refusals are counted together.
   */
  static final int MAX_AT_ONCE = 256;

  /** How many distinct refusals of one user are buffered with their paths; the rest are merged. */
  static final int MAX_PATHS = 16;

  /** Read-only methods. They are not stored, so polling the audit trail never evicts a change. */
  private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "OPTIONS", "POST", "PUT", "PATCH", "DELETE");

  /** What refusals must have in common to be counted as one event. */
  private record Key(String caller, String sender, String method, String path, int status) {}

  /** The first refusal of a {@link Key} since the last flush, and how many there were. */
  private record Refused(StoredEvent first, long times) {
    StoredEvent event() {
      return new StoredEvent(
          0,
          first.micros(),
          first.caller(),
          first.sender(),
          first.method(),
          first.path(),
          first.status(),
          times);
    }
  }

  private final StoredAudit stored;
  private final LongSupplier micros;
  private final Consumer<String> log;
  private volatile Runnable changed = () -> {};

  /** The changes that are in the log already, and wait to be stored. */
  private List<StoredEvent> done = new ArrayList<>();

  /** The refusals since the last flush, which are neither logged nor stored yet. */
  private Map<Key, Refused> refused = new LinkedHashMap<>();

  /** Writes to the log as well; {@code micros} is the time, since the epoch. */
  public AuditTrail(StoredAudit stored, LongSupplier micros) {
    this(stored, micros, line -> LOG.log(Level.INFO, line));
  }

  /** Writes to the given log instead. */
  public AuditTrail(StoredAudit stored, LongSupplier micros, Consumer<String> log) {
    this.stored = stored;
    this.micros = micros;
    this.log = log;
  }

  /**
   * Records an administrator's answered call. Reads go only to the log.
   *
   * @param sender where it came from
   */
  public void done(String caller, String sender, String method, String path, int status) {
    StoredEvent event =
        new StoredEvent(0, micros.getAsLong(), caller, sender, method, path, status, 1);
    // Log it at once, so that killing this process hides nothing.
    log.accept(line(event));
    if (READS.contains(method)) {
      return;
    }
    boolean full;
    synchronized (this) {
      done.add(event);
      full = done.size() >= MAX_AT_ONCE;
    }
    changed.run();
    if (full) {
      // The caller that fills the buffer flushes it, so no event is dropped.
      flush();
    }
  }

  /** Writes a call only to the log, because it is so frequent that it would evict the others. */
  public void logged(String caller, String sender, String method, String path, int status) {
    log.accept(
        line(new StoredEvent(0, micros.getAsLong(), caller, sender, method, path, status, 1)));
  }

  /**
   * Records a refused call.
   *
   * @param caller empty if unknown; starts with a question mark if the name was not authenticated
   */
  public void refused(String caller, String sender, String method, String path, int status) {
    StoredEvent event =
        new StoredEvent(0, micros.getAsLong(), caller, sender, method, path, status, 1);
    synchronized (this) {
      String known = METHODS.contains(method) ? method : OTHERS;
      // Record each path only for users. Strangers could vary paths to flood the audit trail.
      boolean stranger = isStranger(caller);
      Key key =
          new Key(event.caller(), event.sender(), known, stranger ? "" : event.path(), status);
      // Two limits bound the buffer. A user who has too many distinct refusals keeps only the name
      // and the status for further ones.
      if (!stranger && !refused.containsKey(key) && refusalsOf(event.caller()) >= MAX_PATHS) {
        key = new Key(event.caller(), OTHERS, OTHERS, OTHERS, status);
        event = new StoredEvent(0, event.micros(), caller, OTHERS, OTHERS, OTHERS, status, 1);
      }
      // Once all users or all strangers together have too many, only the status is kept.
      if (!refused.containsKey(key) && isFull(stranger)) {
        key = new Key(OTHERS, OTHERS, OTHERS, OTHERS, status);
        event = new StoredEvent(0, event.micros(), OTHERS, OTHERS, OTHERS, OTHERS, status, 1);
      }
      refused.merge(
          key, new Refused(event, 1), (was, is) -> new Refused(was.first(), was.times() + 1));
    }
  }

  private boolean isFull(boolean ofStrangers) {
    return refused.keySet().stream().filter(key -> isStranger(key.caller()) == ofStrangers).count()
        >= MAX_AT_ONCE;
  }

  private long refusalsOf(String caller) {
    return refused.keySet().stream().filter(key -> key.caller().equals(caller)).count();
  }

  /**
   * Events with a number below {@code before}, the newest first. Includes events that were still
   * buffered.
   */
  public List<StoredEvent> before(long before, int max) {
    flush();
    return stored.before(before, max);
  }

  /** Whether there is something that {@link #flush} would write. */
  public synchronized boolean isDue() {
    return !done.isEmpty() || !refused.isEmpty();
  }

  /** Writes the buffered events. Waits for those that another thread is writing. */
  public void flush() {
    // This lock orders the flushes. It is not this object's, so that callers can go on recording
    // while the database is written.
    synchronized (stored) {
      writeBuffered();
    }
  }

  private void writeBuffered() {
    List<StoredEvent> events;
    List<StoredEvent> refusals;
    synchronized (this) {
      events = done;
      refusals = refused.values().stream().map(Refused::event).toList();
      done = new ArrayList<>();
      refused = new LinkedHashMap<>();
    }
    refusals.forEach(event -> log.accept(line(event)));
    events.addAll(refusals);
    if (events.isEmpty()) {
      return;
    }
    events.sort(Comparator.comparingLong(StoredEvent::micros));
    write(events);
  }

  private void write(List<StoredEvent> events) {
    try {
      stored.add(events, KEPT);
    } catch (StoreException e) {
      LOG.log(
          Level.WARNING,
          "The audit of {0} calls is only in the log, because the database could not store it: {1}",
          events.size(),
          e);
    }
  }

  private static String line(StoredEvent event) {
    return "{\"audit\":{\"micros\":%s,\"caller\":%s,\"from\":%s,\"method\":%s,\"path\":%s,\"status\":%s,\"times\":%s}}"
        .formatted(
            event.micros(),
            quoted(event.caller()),
            quoted(event.sender()),
            quoted(event.method()),
            quoted(event.path()),
            event.status(),
            event.times());
  }

  /** Quotes text as JSON in printable ASCII, so a name cannot end a line or move the cursor. */
  private static String quoted(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    text.chars()
        .forEach(
            c -> {
              if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                quoted.append("\\u%04x".formatted(c));
              } else {
                quoted.append((char) c);
              }
            });
    return quoted.append('"').toString();
  }

  /**
   * Sets a listener that runs after each audited change, on the caller's thread. It must not block.
   */
  public void onChange(Runnable listener) {
    changed = listener;
  }
}
