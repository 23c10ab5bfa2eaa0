package io.parley.app.load;

import io.parley.app.load.Target.Failure;
import io.parley.app.load.option.JsonText;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The registers that say what a stream has of each input. {@code append/STREAM/ID} holds the {@link
 * Bookmark} of the source with that id. A file also has {@code append/STREAM/ID.fFINGERPRINT}, so
 * that the list of names shows which few bookmarks it needs to be compared with.
 *
 * <p>A file's <b>alias</b> is made from its name, as in {@code sales:march.csv}. The source of a
 * file without ids is named after its content instead (see {@link SourceNames}). The alias then has
 * registers of its own, which lead from the name to the source.
 */
final class Bookmarks {
  private static final int ID_CHARS = 32;

  /** The last part of the name of the register that holds the {@link RecentFiles}. */
  private static final String RECENT = "recent";

  /** A source as its register has it. */
  record Stored(String source, String alias, Bookmark bookmark, History history) {
    /** Whether the name is that of the source, of its alias, or the end of this path. */
    boolean isCalled(String name, String path) {
      return source.equals(name)
          || alias.equals(name)
          || ("/" + path).replace('\\', '/').endsWith("/" + name.replace('\\', '/'));
    }
  }

  private final Target target;
  private final String prefix;
  private final Map<String, Optional<Stored>> cache = new HashMap<>();

  Bookmarks(Target target, String stream) {
    this.target = target;
    this.prefix = "append/" + stream + "/";
  }

  static String id(String source) {
    return Bookmark.sha256(source).substring(0, ID_CHARS);
  }

  /** The id of each source, with its fingerprint if it has one. */
  Map<String, Optional<String>> list() {
    Map<String, Optional<String>> ids = new TreeMap<>();
    Map<String, String> fingerprints = new HashMap<>();
    for (String whole : permitted(() -> target.registers(prefix))) {
      String name = whole.substring(prefix.length());
      if (name.matches("[0-9a-f]{32}")) {
        ids.put(name, Optional.empty());
      } else if (name.matches("[0-9a-f]{32}\\.f[0-9a-f]*")) {
        fingerprints.put(name.substring(0, ID_CHARS), name.substring(ID_CHARS + 2));
      }
    }
    ids.replaceAll((id, none) -> Optional.ofNullable(fingerprints.get(id)));
    return ids;
  }

  /**
   * Returns all sources of the stream, possibly from the cache. The id of an alias leads to its
   * source too, and is left out so that each source comes once.
   */
  Stream<Stored> all() {
    return list().keySet().stream()
        .flatMap(id -> cached(id).filter(one -> id(one.source).equals(id)).stream());
  }

  boolean hasOtherThan(String source) {
    return list().keySet().stream()
        .anyMatch(id -> cached(id).filter(one -> !one.source.equals(source)).isPresent());
  }

  /** Reads a source at most once, and so may miss what another process has written since. */
  Optional<Stored> cached(String id) {
    return cache.computeIfAbsent(id, this::read);
  }

  /** Reads the source with this id, which may also be the id of its alias. */
  Optional<Stored> read(String id) {
    JsonObject value = permitted(() -> target.register(prefix + id)).orElse(null);
    if (value == null) {
      return Optional.empty();
    }
    String source = value.getString("source", "");
    String alias = value.getString("alias", source);
    return !alias.equals(source) && id(alias).equals(id)
        ? read(id(source))
        : Optional.of(new Stored(source, alias, Bookmark.of(value), History.of(value)));
  }

  /** The source of an alias. Any other name is its own source. */
  String resolve(String name) {
    return read(id(name)).map(Stored::source).orElse(name);
  }

  /**
   * Returns the lines of a batch that save a source. It is {@code recognisable} if it is a file
   * that is found by its content, and not an input that the user has named.
   */
  String save(Stored stored, boolean recognisable) {
    cache.values().removeIf(one -> one.isEmpty() || one.get().source.equals(stored.source));
    History history = stored.history;
    JsonObject value =
        JsonText.merged(
            stored.bookmark.json(stored.source, recognisable),
            JsonText.object("ids", history.ids(), "path", history.path(), "alias", stored.alias),
            history.details());
    JsonObject link = JsonText.object("source", stored.source, "alias", stored.alias);
    return line(prefix + id(stored.source), value)
        + (stored.alias.equals(stored.source) ? "" : line(prefix + id(stored.alias), link));
  }

  /** The same for a source whose history has changed. One with marks must stay recognisable. */
  String save(Stored old, Bookmark bookmark, History history) {
    return save(
        new Stored(old.source, old.alias, bookmark, history), !old.bookmark.marks().isEmpty());
  }

  /** The line of a batch that saves a file's fingerprint. */
  String index(String source, Bookmark end) {
    return line(prefix + id(source) + ".f" + end.fingerprint(), JsonValue.EMPTY_JSON_OBJECT);
  }

  /** The value that {@link RecentFiles} reads. */
  JsonObject recent() {
    return permitted(() -> target.register(prefix + RECENT)).orElse(JsonValue.EMPTY_JSON_OBJECT);
  }

  void saveRecent(JsonObject value) {
    // The value may be too large (413), or the node full (507). The load itself is stored by now,
    // so it does not fail for that.
    var _ = Failure.ignoring(Set.of(413, 507), () -> target.put(prefix + RECENT, value));
  }

  /**
   * Writes a register again with its old value, so that there is a write whose replication can be
   * awaited. Returns false if the user lacks the right (403), or the node is full (507).
   */
  boolean touch() {
    return Failure.ignoring(Set.of(403, 507), () -> target.put(prefix + RECENT, recent()))
        .isPresent();
  }

  /** Fails unless the user may write these registers. It changes none of their values. */
  void requireWritable() {
    try {
      saveRecent(recent());
    } catch (Target.Failure e) {
      throw e.status == 403
          ? e.saying(
              "nothing was changed, because the user needs the right to write names under \"%s\""
                  .formatted(prefix))
          : e;
    }
  }

  /** The line of a batch that writes a register. */
  static String line(String name, JsonObject value) {
    return JsonText.object("op", "put", "name", name, "json", value) + "\n";
  }

  /** Runs a read, and explains which rights are needed if it is forbidden. */
  private <T> T permitted(Supplier<T> read) {
    try {
      return read.get();
    } catch (Target.Failure e) {
      if (e.status != 403) {
        throw e;
      }
      throw e.saying(
          "to recognise a file, the user needs the rights to read and write names under \"%s\". Grant them, or add --unchecked"
              .formatted(prefix));
    }
  }
}
