package io.parley.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/**
 * Slows down password guessing: per account and address, per address, and per account. After a few
 * failures, each further failure doubles the wait, up to a minute. No lockout is permanent. Memory
 * is bounded: the least recently used record is evicted first. Thread-safe.
 */
final class LoginThrottle {
  private static final int MAX_RECORDS = 16_384;
  private static final Duration FIRST_WAIT = Duration.ofSeconds(1);
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);
  private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(15);

  /** Failures that cost nothing: a person mistypes, a misconfigured client repeats. */
  private static final int FREE_PER_ACCOUNT_AND_ADDRESS = 5;

  private static final int FREE_PER_ADDRESS = 50;
  private static final int FREE_PER_ACCOUNT = 100;

  /** No user has a longer name. */
  private static final int MAX_CHARS = 64;

  /** Reduces an IPv6 address to its /64 network, because one client controls all of it. */
  static String network(String address) {
    // An address with a dot is IPv4, perhaps mapped into IPv6, and stays whole.
    if (address.indexOf(':') < 0 || address.indexOf('.') >= 0) {
      return address;
    }
    try {
      byte[] bytes = InetAddress.getByName(address).getAddress();
      return bytes.length == 16 ? HexFormat.of().formatHex(bytes, 0, 8) : address;
    } catch (UnknownHostException e) {
      return address;
    }
  }

  /**
   * Names a counter of failures.
   *
   * @param account empty in the counter for all accounts
   * @param address empty in the counter for all addresses
   * @param free how many failures cause no wait
   */
  private record Key(String account, String address, int free) {}

  /** A count of failures, with the time of the last one and the end of the wait in nanoseconds. */
  private record Failures(int count, long last, long until) {}

  private final Cache<Key, Failures> failures =
      Caffeine.newBuilder().maximumSize(MAX_RECORDS).executor(Runnable::run).build();

  /** The three counters of a login, in this order: account and address, address, account. */
  private static List<Key> keys(String name, String from) {
    String account = name.length() <= MAX_CHARS ? name : "";
    String address = network(from);
    return List.of(
        new Key(account, address, FREE_PER_ACCOUNT_AND_ADDRESS),
        new Key("", address, FREE_PER_ADDRESS),
        new Key(account, "", FREE_PER_ACCOUNT));
  }

  /** How long to wait before the next try; zero: none. */
  synchronized Duration wait(String account, String address, long nanos) {
    List<Key> keys = keys(account, address);
    // Guesses from elsewhere must not lock out an address that has no failures.
    if (isBlameless(keys.get(1), nanos)) {
      return Duration.ZERO;
    }
    long max = 0;
    for (Key key : keys) {
      Failures some = failures.getIfPresent(key);
      if (some != null) {
        max = Math.max(max, some.until() - nanos);
      }
    }
    return Duration.ofNanos(max);
  }

  /** Whether the address has had no recent failed login. */
  synchronized boolean isBlameless(String address, long nanos) {
    return isBlameless(keys("", address).get(1), nanos);
  }

  private boolean isBlameless(Key address, long nanos) {
    Failures own = failures.getIfPresent(address);
    return own == null || nanos - own.last() > FORGOTTEN_AFTER.toNanos();
  }

  synchronized void failed(String account, String address, long nanos) {
    for (Key key : keys(account, address)) {
      Failures before = failures.getIfPresent(key);
      boolean recent = before != null && nanos - before.last() <= FORGOTTEN_AFTER.toNanos();
      int count = before != null && recent ? before.count() + 1 : 1;
      failures.put(key, new Failures(count, nanos, nanos + waitAfter(count - key.free())));
    }
  }

  /**
   * Returns the wait in nanoseconds after this many failures beyond the free ones: 1, 2, 4 …
   * seconds. The shift is capped so that it cannot overflow.
   */
  private static long waitAfter(int beyond) {
    return beyond <= 0
        ? 0
        : Math.min(LONGEST_WAIT.toNanos(), FIRST_WAIT.toNanos() << Math.min(beyond - 1, 16));
  }

  /** Clears the failures of this account from this address. */
  synchronized void succeeded(String account, String address) {
    failures.invalidate(keys(account, address).get(0));
  }

  synchronized int size() {
    return failures.asMap().size();
  }
}
