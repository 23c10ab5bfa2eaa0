package io.parley.text.internal;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Names the members and keys that claims write for their own use. Sizes, and the client's lists and
 * watches, leave them out.
 */
public final class ClaimNames {
  private static final String PREFIX = "parley-claim:";
  private static final Pattern NAME = Pattern.compile(PREFIX + "[0-9a-f-]{36}");

  private ClaimNames() {}

  /**
   * The reservation of a key, on which the clients of all versions must agree. It is a hash,
   * because the key may have the greatest length already. Keys with equal hashes only take turns.
   */
  public static String reservation(String key) {
    return PREFIX + UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
  }

  public static String newTag() {
    return PREFIX + UUID.randomUUID();
  }

  public static boolean includes(String key) {
    return key.startsWith(PREFIX) && NAME.matcher(key).matches();
  }
}
