package io.parley.persistence.wipe;

import io.parley.merkle.Hash;
import java.util.regex.Pattern;

/**
 * Says where a response is in the row of an idempotency key or a lane, and keeps the ids and
 * sources of entries out of it.
 */
public final class StoredResponses {
  /** Begins the name of a lane's row. A key that a client sends has no space. */
  public static final String LANE_PREFIX = "lane ";

  /**
   * Matches the problem that a batch's response reports when an id or sequence number was used for
   * other content. It quotes that identity, but does not name the earlier entry. The problem of an
   * atomic group begins with the place of the refused line.
   */
  private static final Pattern CONFLICT =
      Pattern.compile(
          "\"detail\":\"((?:(?:line|item) \\d+: )?(?:id|sequence)): got (?:[^\"\\\\]++|\\\\.)*+\"");

  private static final String UNQUOTED =
      "\"detail\":\"$1: got one that was used for other content, want the first content again\"";

  private StoredResponses() {}

  public static boolean isLane(String name) {
    return name.startsWith(LANE_PREFIX);
  }

  /** Where a row's response begins: after the request's hash, and after its number in a lane. */
  public static int offset(String name) {
    return Hash.SIZE + (isLane(name) ? Long.BYTES : 0);
  }

  /** The JSON of a response without the identities that its problems quote. */
  public static String withoutIdentities(String json) {
    return json.contains("\"detail\":") ? CONFLICT.matcher(json).replaceAll(UNQUOTED) : json;
  }

  /** Whether the request had an identity of an entry that the response does not name. */
  static boolean hasConflict(String json) {
    return CONFLICT.matcher(json).find();
  }
}
