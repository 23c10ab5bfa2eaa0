package io.parley.access;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.SecurityContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The signing keys of the outside issuer of JWTs, read from a file or URL and cached. Thread-safe.
 *
 * <p>Only {@link #MAX_LOOKUPS} threads may read the source at once, so a source that hangs cannot
 * occupy the server. Known keys from a URL stay valid for an hour while the URL cannot be read.
 */
final class IssuerKeys {
  private static final System.Logger LOG = System.getLogger(IssuerKeys.class.getName());

  /** How long keys are cached here. The source caches them for the same time again. */
  static final Duration FRESH = Duration.ofSeconds(15);

  private static final Duration OUTAGE = Duration.ofHours(1);
  private static final JWKSelector ALL = new JWKSelector(new JWKMatcher.Builder().build());
  private static final int MAX_LOOKUPS = 4;

  /** How long a caller waits for its turn if its key is unknown or the source is down. */
  private static final Duration LOOKUP_TIMEOUT = Duration.ofMillis(200);

  /**
   * How long a read of the source may take, and how long a caller without usable keys waits for its
   * turn.
   */
  private static final int TIMEOUT_MILLIS = 5_000;

  /**
   * @param read when the source returned the keys
   * @param attempted when the source was last asked
   */
  private record CachedKeys(JWKSet keys, Instant read, Instant attempted) {}

  private final InstantSource clock;
  private final Duration maxStaleness;
  private final JWKSource<SecurityContext> source;
  private final Semaphore lookups = new Semaphore(MAX_LOOKUPS);
  private volatile @Nullable CachedKeys known;

  /** Whether the last attempt to read the source has failed. */
  private volatile boolean unreadable;

  IssuerKeys(TokenSettings settings, InstantSource clock) {
    this.clock = clock;
    this.maxStaleness = settings.isUrl() ? OUTAGE : FRESH.multipliedBy(2);
    this.source = source(settings);
  }

  /**
   * Creates a source that reloads the keys when a key id is unknown. Its rate limit, in
   * milliseconds, keeps made-up ids from causing a read each. The second argument of {@code cache}
   * is how long a thread waits for another one's reload. For a URL, it covers the three timeouts of
   * {@link KeyUrl}.
   */
  private static JWKSource<SecurityContext> source(TokenSettings settings) {
    if (!settings.isUrl()) {
      return JWKSourceBuilder.create(new KeyFile(settings.file()))
          .refreshAheadCache(false)
          .cache(FRESH.toMillis(), TIMEOUT_MILLIS)
          .rateLimited(1_000)
          .build();
    }
    return JWKSourceBuilder.create(new KeyUrl(settings.url(), Duration.ofMillis(TIMEOUT_MILLIS)))
        .refreshAheadCache(false)
        .cache(FRESH.toMillis(), 3L * TIMEOUT_MILLIS)
        .rateLimited(10_000)
        .build();
  }

  /**
   * The issuer's keys that may have signed a token; empty if none matches.
   *
   * @throws KeySourceException if the source cannot be read and no usable key is cached
   */
  List<JWK> matching(JWKSelector wanted) throws KeySourceException {
    CachedKeys before = known;
    List<JWK> found = before == null ? List.of() : wanted.select(before.keys());
    if (before == null) {
      return lookUp(wanted, timeoutWithoutKeys());
    }
    if (found.isEmpty()) {
      return lookUp(wanted, LOOKUP_TIMEOUT);
    }
    Instant now = clock.instant();
    if (now.isBefore(before.attempted().plus(FRESH))) {
      return found;
    }
    boolean usable = now.isBefore(before.read().plus(maxStaleness));
    if (usable) {
      // One thread reloads the keys; the others use the cached ones.
      known = new CachedKeys(before.keys(), before.read(), now);
    }
    try {
      return lookUp(wanted, usable ? Duration.ZERO : timeoutWithoutKeys());
    } catch (KeySourceException e) {
      if (usable) {
        return found;
      }
      throw e;
    }
  }

  /**
   * Returns how long a caller without usable keys waits for its turn: as long as a read may take,
   * but only briefly if the last read has failed.
   */
  private Duration timeoutWithoutKeys() {
    return unreadable ? LOOKUP_TIMEOUT : Duration.ofMillis(TIMEOUT_MILLIS);
  }

  /** All keys that the source has just read. */
  private JWKSet all(List<JWK> found) throws KeySourceException {
    try {
      return new JWKSet(source.get(ALL, null));
    } catch (RateLimitReachedException e) {
      if (found.isEmpty()) {
        // An empty key set makes the source try to reload at each call, which hits its rate limit.
        // So this means that the issuer has no keys.
        return new JWKSet();
      }
      throw e;
    }
  }

  private List<JWK> lookUp(JWKSelector wanted, Duration timeout) throws KeySourceException {
    try {
      if (!lookups.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new KeySourceException("too many requests are waiting for the issuer's keys");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new KeySourceException("interrupted", e);
    }
    try {
      List<JWK> found = source.get(wanted, null);
      Instant now = clock.instant();
      known = new CachedKeys(all(found), now, now);
      unreadable = false;
      return found;
    } catch (RateLimitReachedException e) {
      // Failed reads also use up the rate limit. After one, do not report the key as unknown.
      throw unreadable ? new KeySourceException("the last attempt to read the keys failed", e) : e;
    } catch (KeySourceException e) {
      if (!unreadable) {
        LOG.log(
            System.Logger.Level.WARNING,
            "Tokens may soon be refused, because their issuer's keys cannot be read. Check parley.jwt.keys, and that this node can reach it. Cause: "
                + e.getMessage());
      }
      unreadable = true;
      throw e;
    } finally {
      lookups.release();
    }
  }
}
