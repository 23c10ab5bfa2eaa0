package io.parley.app.load;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The node into which a file is loaded, with the routes that a load needs for one user and one
 * stream. The command implements it over HTTP, and the page's upload within the node. Each route
 * returns the response's body, or throws a {@link Failure}.
 */
public interface Target {
  /** An error response, or none. */
  final class Failure extends RuntimeException {
    /** It is 0 without a response. */
    public final int status;

    public Failure(int status, String detail, @Nullable Throwable cause) {
      super(detail, cause);
      this.status = status;
    }

    /** Makes calls that the load can do without. It is empty if one fails with such a status. */
    public static <T> Optional<T> ignoring(Set<Integer> statuses, Supplier<T> calls) {
      try {
        return Optional.of(calls.get());
      } catch (Failure e) {
        if (!statuses.contains(e.status)) {
          throw e;
        }
        return Optional.empty();
      }
    }

    /** The same failure in other words. */
    Failure saying(String detail) {
      return new Failure(status, detail, getCause());
    }

    /** Whether the request might succeed without one of its lines. */
    boolean isCausedByALine() {
      return status == 400 || status == 409 || status == 413;
    }

    /** Whether a write may be stored nonetheless, perhaps by an attempt before this one. */
    boolean mayHaveTakenEffect() {
      return status == 0 || (status >= 500 && status != 507);
    }

    /** The detail without the line's number within the request, which means nothing to the user. */
    String reason() {
      return String.valueOf(getMessage())
          .replaceFirst("^(line|event) [0-9]+(, column [0-9]+)?: ", "");
    }
  }

  /** The names of all registers that begin with the prefix. */
  List<String> registers(String prefix);

  Optional<JsonObject> register(String name);

  /** {@code GET /sources/{name}?stream=…}. */
  JsonObject source(String name);

  /** {@code POST /batch?atomic=true}. There is at least one line. */
  JsonObject batch(String lines);

  /** {@code POST /streams/{stream}/events}, with an array of CloudEvents. */
  JsonObject events(String array);

  /** {@code POST /streams/{stream}/corrections}, with one on each line. */
  JsonObject corrections(String lines, boolean dryRun);

  /**
   * {@code GET /log/entries?stream=…&order=desc&corrections=true}: a page of the stream, newest
   * first.
   *
   * @param after the {@code next} of the page before; null for the first one
   */
  JsonObject entries(@Nullable String after);

  /** Whether headquarters has entries that this site has lost in a restore. */
  default boolean hasLostEntries() {
    return false;
  }

  /** True only if nothing in the stream is erased or corrected. It saves asking about each row. */
  default boolean isUntouched() {
    return false;
  }

  /** May repeat the calls after a temporary failure. */
  default <T> T retrying(Supplier<T> calls) {
    return calls.get();
  }

  /** Whether writes wait for other nodes, so that a repeated load must write to wait too. */
  default boolean awaitsReplication() {
    return false;
  }

  /** A {@link #batch} that may have no lines. */
  default JsonObject write(String lines) {
    return lines.isEmpty() ? JsonValue.EMPTY_JSON_OBJECT : batch(lines);
  }

  /** Writes one register. */
  default JsonObject put(String name, JsonObject value) {
    return retrying(() -> batch(Bookmarks.line(name, value)));
  }

  /** Whether {@link #requireReplicated} would pass. */
  default boolean isReplicated() {
    return true;
  }

  /** Fails if the last write is stored, but fewer nodes have it than the user asked for. */
  default void requireReplicated() {}

  /**
   * Is called if the last rows were all known, and no write was possible. It fails if the user
   * asked to wait for other nodes, because only a write can confirm that they have those rows.
   */
  default void endedWithoutWrite() {}
}
