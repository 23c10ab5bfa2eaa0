package io.parley.spring.internal.session;

import io.parley.spring.internal.bytes.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Stands in for the ids of sessions that a search finds, because only their hashes are stored. A
 * handle has the key and this process's signature, so that nobody can log in with a key that they
 * have seen in Parley. Thread-safe.
 */
final class Handles {
  private static final String MARK = "~";
  private static final String ALGORITHM = "HmacSHA256";

  private final SecretKeySpec secret;

  Handles() {
    byte[] bytes = new byte[32];
    new SecureRandom().nextBytes(bytes);
    secret = new SecretKeySpec(bytes, ALGORITHM);
  }

  String of(String key) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(secret);
      return MARK + key + MARK + Hashes.text(mac.doFinal(key.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new LinkageError("Every JDK has " + ALGORITHM, e);
    }
  }

  /** The key that an id or any process's handle names. */
  static String keyOf(String id) {
    return isHandle(id) ? id.substring(1, id.lastIndexOf(MARK)) : Hashes.of(id);
  }

  /** Whether the holder of an id or handle may use the session. */
  boolean opens(String id) {
    return !isHandle(id)
        || MessageDigest.isEqual(
            id.getBytes(StandardCharsets.UTF_8), of(keyOf(id)).getBytes(StandardCharsets.UTF_8));
  }

  private static boolean isHandle(String id) {
    return id.startsWith(MARK) && id.matches("~[\\w-]{43}~[\\w-]{43}");
  }
}
