package io.parley.persistence.wipe;

import java.util.regex.Pattern;

/** Keeps the ids and sources of entries out of the responses that idempotency keys remember. */
public final class StoredResponses {
  /**
   * Matches the problem that a batch's response reports when an id or sequence number was used for
   * other content. It quotes that identity, but does not name the earlier entry.
   */
  private static final Pattern CONFLICT =
      Pattern.compile("\"detail\":\"(id|sequence): got (?:[^\"\\\\]++|\\\\.)*+\"");

  private static final String UNQUOTED =
      "\"detail\":\"$1: got one that was used for other content, want the first content again\"";

  private StoredResponses() {}

  /** The JSON of a response without the identities that its problems quote. */
  public static String withoutIdentities(String json) {
    return json.contains("\"detail\":") ? CONFLICT.matcher(json).replaceAll(UNQUOTED) : json;
  }

  /** Whether the request had an identity of an entry that the response does not name. */
  static boolean hasConflict(String json) {
    return CONFLICT.matcher(json).find();
  }
}
