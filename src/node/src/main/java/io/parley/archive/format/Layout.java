package io.parley.archive.format;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.tlog.Tile;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys of the archive's objects. Below its origin, each log has the paths of C2SP tlog-tiles.
 */
public final class Layout {
  /** A larger payload gets its own object, so that a block's object stays small. */
  private static final int SHARED_BYTES = 8192;

  private static final int BLOCK_DIGITS = 10;
  private static final int INDEX_DIGITS = 3;

  /** The hexadecimal digits of the hash in a {@link #caseMark}. */
  private static final int CASE_DIGITS = 16;

  private static final int SPARE_DIGITS = 16;

  /** Finds a stream in a key. The groups are the folder, the stream, and its {@link #caseMark}. */
  private static final Pattern BODIES =
      Pattern.compile("/(bodies|spares)/([\\w.-]+)(~\\p{XDigit}+)?");

  /**
   * Matches the key of a spare. The groups are the origin, and the stream with the object's name.
   */
  private static final Pattern SPARE =
      Pattern.compile("([^/]+)/spares/([^/]+/[0-9-]+)\\.\\p{XDigit}+");

  private Layout() {}

  /** The signed head. */
  public static String checkpoint(Origin origin) {
    return origin + "/checkpoint";
  }

  /**
   * The number of expired entries whose headers are deleted, as a line of text. Absent if there are
   * none.
   */
  public static String start(Origin origin) {
    return origin + "/start";
  }

  public static String tile(Origin origin, Tile tile) {
    return origin + "/" + tile.path();
  }

  /** The headers whose hashes are in a tile of level 0. */
  public static String bundle(Origin origin, Tile tile) {
    return origin + "/" + tile.bundlePath();
  }

  /** The prefix of a stream's {@link BodyObject}s, whose keys ascend with their blocks. */
  public static String bodies(Origin origin, String stream) {
    return origin + "/bodies/" + stream + caseMark(stream) + "/";
  }

  /** A message about objects, with {@code *} in place of each stream that is not visible. */
  public static String hidingStreams(String message, Predicate<String> visible) {
    return BODIES
        .matcher(message)
        .replaceAll(key -> visible.test(key.group(2)) ? key.group() : "/$1/*");
  }

  /**
   * Returns a suffix that distinguishes stream names that differ only in case. On a file system
   * that ignores case, one stream's expiry would otherwise delete another's bodies.
   */
  private static String caseMark(String stream) {
    return stream.equals(stream.toLowerCase(Locale.ROOT))
        ? ""
        : "~"
            + Hash.sha256(stream.getBytes(StandardCharsets.US_ASCII))
                .hex()
                .substring(0, CASE_DIGITS);
  }

  /** The {@link BodyObject} of an entry. */
  public static String body(Entry entry) {
    return bodies(entry.origin(), entry.stream())
        + padded(entry.sequence() / Tile.WIDTH, BLOCK_DIGITS)
        + (isShared(entry) ? "" : "-" + padded(entry.sequence() % Tile.WIDTH, INDEX_DIGITS));
  }

  /** The prefix of a log's spares. A spare holds an object's new content during a rewrite. */
  public static String spares(Origin origin) {
    return origin + "/spares/";
  }

  /** The spare for the rewrite of a {@link BodyObject} that has this content now. */
  public static String spare(String body, byte[] replaced) {
    return body.replaceFirst("/bodies/", "/spares/")
        + "."
        + Hash.sha256(replaced).hex().substring(0, SPARE_DIGITS);
  }

  /** The {@link BodyObject} to which a spare belongs; empty for any other key. */
  public static Optional<String> bodyOf(String spare) {
    Matcher key = SPARE.matcher(spare);
    return key.matches() ? Optional.of(key.group(1) + "/bodies/" + key.group(2)) : Optional.empty();
  }

  /** Whether the body is in the object of its whole block. */
  public static boolean isShared(Entry entry) {
    return entry.header().size() <= SHARED_BYTES;
  }

  private static String padded(long number, int digits) {
    String text = Long.toString(number);
    return "0".repeat(digits - text.length()) + text;
  }
}
