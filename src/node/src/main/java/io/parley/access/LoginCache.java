package io.parley.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Remembers verified passwords by user and client network, so that a request need not hash its
 * password again. It stores only a <b>fingerprint</b>, which is an HMAC of name and password.
 *
 * <p>A cached login skips the {@link LoginThrottle}, so the cache would tell a guesser which
 * password is right. It therefore answers only for a network from which the user has logged in.
 * Even there, after {@link #GUESSES_A_MINUTE} different wrong passwords it reports {@link
 * Match#UNKNOWN} for the rest of the minute. A client that repeats one outdated password counts
 * once. Bounded and thread-safe.
 */
final class LoginCache {
  static final int GUESSES_A_MINUTE = 32;

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long FRESH = Duration.ofMinutes(10).toNanos();
  private static final int KEPT = 8192;

  /** Stands for the network from which the user called last. */
  private static final String ANYWHERE = "*";

  /** What the cache knows of some credentials. */
  enum Match {
    /** Right, and in use. */
    FRESH,
    /** Right when they were last used, which is long ago. */
    STALE,
    UNKNOWN
  }

  private record Key(String name, String network) {}

  private record Verified(User user, ByteBuffer fingerprint, long usedAt) {
    Match match(User current, ByteBuffer offered, long nanos) {
      // Users are compared by identity. A changed user is a new object, so a change invalidates its
      // cached logins.
      if (user != current || !fingerprint.equals(offered)) {
        return Match.UNKNOWN;
      }
      return nanos - usedAt < FRESH ? Match.FRESH : Match.STALE;
    }
  }

  /** A login, and the wrong passwords that it was compared with in the current minute. */
  private static final class Slot {
    final Set<Integer> guesses = new HashSet<>();
    long since;
    Verified verified;

    Slot(Verified verified) {
      this.verified = verified;
      this.since = verified.usedAt();
    }
  }

  private final Cache<Key, Slot> slots =
      Caffeine.newBuilder().maximumSize(KEPT).executor(Runnable::run).build();

  /** Compares credentials with those that this user has used from this network. */
  synchronized Match match(User user, ByteBuffer fingerprint, String network, long nanos) {
    Slot slot = slots.getIfPresent(new Key(user.name(), network));
    if (slot == null) {
      return Match.UNKNOWN;
    }
    if (nanos - slot.since >= MINUTE) {
      slot.since = nanos;
      slot.guesses.clear();
    }
    if (slot.guesses.size() >= GUESSES_A_MINUTE) {
      return Match.UNKNOWN;
    }
    Match match = slot.verified.match(user, fingerprint, nanos);
    if (match == Match.UNKNOWN) {
      // The first four bytes of the HMAC are enough to tell wrong passwords apart.
      slot.guesses.add(fingerprint.getInt(0));
    } else if (match == Match.FRESH) {
      put(user, fingerprint, network, nanos);
    }
    return match;
  }

  /**
   * Whether the user's latest login, from any network, was recent and used these credentials. This
   * check has no limit on guesses, so the caller must report a wrong password to the throttle.
   */
  synchronized boolean isInUse(User user, ByteBuffer fingerprint, long nanos) {
    Slot slot = slots.getIfPresent(new Key(user.name(), ANYWHERE));
    return slot != null && slot.verified.match(user, fingerprint, nanos) == Match.FRESH;
  }

  /** Remembers right credentials. The guesses of this minute stay counted. */
  synchronized void put(User user, ByteBuffer fingerprint, String network, long nanos) {
    Verified verified = new Verified(user, fingerprint, nanos);
    for (String where : List.of(network, ANYWHERE)) {
      slots.get(new Key(user.name(), where), key -> new Slot(verified)).verified = verified;
    }
  }
}
