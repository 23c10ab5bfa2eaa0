package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Json;
import io.parley.cli.support.UserFiles;
import io.parley.merkle.Hash;
import io.parley.text.Utf8;
import io.parley.tlog.Tile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file in which audits remember each log's signed heads, so that the next {@link Audit} can
 * prove that the log has only grown. One audit at a time may use it. Each archive has a section of
 * its own, because it lags the nodes and may lack whole logs.
 */
final class AuditState implements AutoCloseable {
  private static final String FORMAT = "parley-audit-1";

  /**
   * The least time between two saves by {@link #update}. Saving after each of thousands of small
   * logs would take longer than auditing them.
   */
  private static final long SAVE_NANOS = 1_000_000_000;

  private final Path file;
  private final FileChannel lock;

  /** The section for the logs that were read from nodes, or from anything else but an archive. */
  private final Map<String, KnownLog> served = new TreeMap<>();

  private final Map<String, Map<String, KnownLog>> archives = new TreeMap<>();

  /** The section of this audit. */
  private final Map<String, KnownLog> logs;

  private boolean changed;
  private long saved = System.nanoTime();

  private record Stored(
      @Nullable String format,
      @Nullable Map<String, StoredLog> logs,
      @Nullable Map<String, Map<String, StoredLog>> archives) {}

  /**
   * A {@link KnownLog} as JSON, with each head as the text of its signed note.
   *
   * @param subtrees each head's {@link SignedHead#subtrees} in base64, by the head's size and root
   */
  private record StoredLog(
      @Nullable String location,
      long audited,
      @Nullable List<String> heads,
      @Nullable List<String> unlinked,
      @Nullable Map<String, String> subtrees,
      @Nullable String evidence) {}

  private AuditState(Path file, FileChannel lock, @Nullable String archive) {
    this.file = file;
    this.lock = lock;
    this.logs = archive == null ? served : section(archive);
  }

  private Map<String, KnownLog> section(String archive) {
    return archives.computeIfAbsent(archive, _ -> new TreeMap<>());
  }

  private Stream<Map<String, KnownLog>> sections() {
    return Stream.concat(Stream.of(served), archives.values().stream());
  }

  /** A missing file is an empty state. An unreadable one is an error, and stays as it is. */
  static AuditState open(Path path, @Nullable String archive) {
    if (Files.exists(path) && !Files.isRegularFile(path)) {
      throw CommandException.usage(path + ": the state must be a regular file");
    }
    try {
      Path file = Files.exists(path) ? path.toRealPath() : path.toAbsolutePath();
      // The state itself cannot carry the lock, because saving replaces it.
      FileChannel lock =
          FileChannel.open(
              Path.of(file + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      try {
        if (!acquire(lock)) {
          throw new IOException(
              "another audit is using this file; wait for it to end, or choose another --state");
        }
        AuditState state = new AuditState(file, lock, archive);
        // Unlike exists(), this is also true if access is denied, so that load() reports the error.
        if (!Files.notExists(file)) {
          state.load();
        }
        return state;
      } catch (IOException | RuntimeException e) {
        lock.close();
        throw e;
      }
    } catch (IOException e) {
      throw CommandException.file(path, e);
    }
  }

  private static boolean acquire(FileChannel lock) throws IOException {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  private void load() throws IOException {
    try {
      Stored stored = Json.read(Utf8.decode(Files.readAllBytes(file)), Stored.class);
      if (!FORMAT.equals(stored.format())) {
        throw new IllegalArgumentException(
            "format: got %s, want %s".formatted(stored.format(), FORMAT));
      }
      loadSection(Json.required(stored.logs(), "logs"), served);
      if (stored.archives() != null) {
        stored
            .archives()
            .forEach((archive, its) -> loadSection(Json.required(its, archive), section(archive)));
      }
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "not the state of an audit (%s); restore it, or choose another --state"
              .formatted(e.getMessage()),
          e);
    }
  }

  private static void loadSection(Map<String, StoredLog> stored, Map<String, KnownLog> section) {
    stored.forEach((name, log) -> section.put(name, known(name, Json.required(log, name))));
  }

  private static KnownLog known(String name, StoredLog stored) {
    Map<String, String> subtrees = Objects.requireNonNullElse(stored.subtrees(), Map.of());
    List<SignedHead> heads = heads(Json.required(stored.heads(), "heads"), subtrees);
    KnownLog log =
        new KnownLog(
            Json.required(stored.location(), "location"),
            stored.audited(),
            heads,
            heads(Objects.requireNonNullElse(stored.unlinked(), List.of()), subtrees),
            stored.evidence());
    if (log.audited() < 0
        || log.audited() > log.size()
        || log.allHeads().stream().anyMatch(head -> !head.name().equals(name))) {
      throw new IllegalArgumentException(name + " does not fit its heads");
    }
    return log;
  }

  private static List<SignedHead> heads(List<String> notes, Map<String, String> subtrees) {
    List<SignedHead> heads = new ArrayList<>();
    for (String note : notes) {
      SignedHead head = SignedHead.parse(Json.required(note, "a head"));
      String roots = Objects.requireNonNullElse(subtrees.get(key(head)), "");
      heads.add(head.with(Tile.decode(Base64.getDecoder().decode(roots))));
    }
    return heads;
  }

  private static Map<String, StoredLog> stored(Map<String, KnownLog> section) {
    Map<String, StoredLog> stored = new TreeMap<>();
    section.forEach((name, log) -> stored.put(name, stored(log)));
    return stored;
  }

  private static StoredLog stored(KnownLog log) {
    Map<String, String> subtrees = new TreeMap<>();
    for (SignedHead head : log.allHeads()) {
      if (!head.subtrees().isEmpty()) {
        subtrees.put(key(head), Base64.getEncoder().encodeToString(Tile.encode(head.subtrees())));
      }
    }
    return new StoredLog(
        log.location(),
        log.audited(),
        notes(log.heads()),
        notes(log.unlinked()),
        subtrees,
        log.evidence());
  }

  private static List<String> notes(List<SignedHead> heads) {
    return heads.stream().map(head -> head.note().toString()).toList();
  }

  private static String key(SignedHead head) {
    return head.size() + " " + head.tree().root().hex();
  }

  Map<String, KnownLog> logs() {
    return Collections.unmodifiableMap(logs);
  }

  /** What each section remembers of a log. */
  Stream<KnownLog> everywhere(String name) {
    return sections().flatMap(section -> Stream.ofNullable(section.get(name)));
  }

  void update(String name, UnaryOperator<KnownLog> change) {
    KnownLog next = change.apply(logs.getOrDefault(name, KnownLog.NEW));
    // put() stores the new value, and returns the old one for the comparison.
    changed |= !next.equals(logs.put(name, next));
    if (System.nanoTime() - saved > SAVE_NANOS) {
      save();
    }
  }

  void forget(List<String> names) {
    for (String name : names) {
      if (everywhere(name).findAny().isEmpty()) {
        throw CommandException.usage("--forget: %s has no log named %s".formatted(file, name));
      }
    }
    sections().forEach(section -> changed |= section.keySet().removeAll(names));
  }

  /** Writes both notes to a file of their own, which outlasts {@link #forget}. */
  Path keepEvidence(SignedHead earlier, SignedHead later) {
    String text = earlier.note() + "\n" + later.note();
    Path evidence =
        Path.of(file + ".evidence-" + Hash.sha256(text.getBytes(UTF_8)).hex().substring(0, 16));
    UserFiles.replace(evidence, text);
    update(later.name(), log -> log.contradicted(evidence));
    save();
    return evidence;
  }

  private void save() {
    if (changed) {
      Map<String, Map<String, StoredLog>> archived = new TreeMap<>();
      archives.forEach((archive, section) -> archived.put(archive, stored(section)));
      UserFiles.replace(
          file,
          Json.write(new Stored(FORMAT, stored(served), archived.isEmpty() ? null : archived)));
      changed = false;
      saved = System.nanoTime();
    }
  }

  @Override
  public void close() {
    try (lock) {
      save();
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
  }
}
