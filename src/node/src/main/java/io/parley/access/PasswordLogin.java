package io.parley.access;

import io.parley.limit.FairShares;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Checks user names and passwords. Hashing takes some tenths of a second on purpose, so valid
 * credentials stay in the {@link LoginCache} while they are in use. A changed user is checked
 * again. Thread-safe.
 *
 * <p>A login that is not cached passes these limits in order, which keep guessers from occupying
 * the server:
 *
 * <ol>
 *   <li>The {@link LoginThrottle} refuses it while earlier failures impose a wait.
 *   <li>A <b>suspect</b>, which is an address with recent failures, needs one of a few slots.
 *   <li>If the same credentials from the same network are being checked, it shares that result.
 *   <li>Otherwise it needs a slot of its network, a slot to wait in, and then a processor.
 * </ol>
 *
 * <p>A login that gets no slot is {@link Login.Busy}. While nobody is guessing, it is retried here.
 */
final class PasswordLogin {

  /** Half of the cores are left for calls with cached credentials. */
  private static final int MAX_HASHING =
      Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

  /** Each waiting call holds a server thread. A server with two cores has 16. */
  private static final int MAX_WAITING = 8;

  /**
   * Concurrent checks of different credentials per address, so that one address cannot block
   * others.
   */
  private static final int MAX_PER_NETWORK = 3;

  /**
   * Concurrent checks from all addresses with recent failures. The other slots stay free, so that
   * distributed guessing cannot lock out other callers.
   */
  private static final int MAX_SUSPECTS = MAX_WAITING / 2;

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * After this long without a wrong password, calls beyond the limits wait instead of failing. So a
   * guesser holds further threads only until the first guess is refused.
   */
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(10);

  private static final Duration POLL = Duration.ofMillis(20);

  /**
   * Identifies a running check. Only calls from one network share a check, because a guesser
   * elsewhere could otherwise test passwords by joining it.
   */
  private record Attempt(ByteBuffer fingerprint, String network) {}

  private final Users users;
  private final LongSupplier nanos;
  private final LoginThrottle throttle = new LoginThrottle();
  private final PasswordHash dummyHash;
  private final Mac fingerprints;
  private final Semaphore processorSlots = new Semaphore(MAX_HASHING, true);
  private final Semaphore suspectSlots = new Semaphore(MAX_SUSPECTS);

  /**
   * Limits the calls that wait for another call's check, so that they leave room for other users.
   */
  private final Semaphore sharingSlots = new Semaphore(MAX_WAITING / 2);

  /** Limits the server threads in a check, whether they hash or wait. */
  private final Semaphore threadSlots = new Semaphore(MAX_HASHING + MAX_WAITING);

  private final ConcurrentMap<Attempt, CompletableFuture<Login>> running =
      new ConcurrentHashMap<>();
  private final FairShares networkSlots = new FairShares(Long.MAX_VALUE, MAX_PER_NETWORK);
  private final LoginCache cache = new LoginCache();

  /** When a password was last wrong, by {@link #nanos}. It begins one quiet period in the past. */
  private volatile long lastFailure;

  PasswordLogin(Users users, SecureRandom random, LongSupplier nanos) {
    this.users = users;
    this.nanos = nanos;
    this.lastFailure = nanos.getAsLong() - QUIET_PERIOD.toNanos();
    this.dummyHash = PasswordHash.none(random);
    byte[] key = new byte[32];
    random.nextBytes(key);
    try {
      fingerprints = Mac.getInstance("HmacSHA256");
      fingerprints.init(new SecretKeySpec(key, "HmacSHA256"));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("No HmacSHA256 in this JVM", e);
    }
  }

  /**
   * Whether it is the user's password.
   *
   * @param address where the call comes from
   */
  Login check(String name, String password, String address) {
    Login login = attempt(name, password, address);
    if (login instanceof Login.Busy) {
      long deadline = System.nanoTime() + TIMEOUT.toNanos();
      while (login instanceof Login.Busy && mayWait(deadline)) {
        LockSupport.parkNanos(POLL.toNanos());
        login = attempt(name, password, address);
      }
    }
    return login;
  }

  private boolean mayWait(long deadline) {
    return nanos.getAsLong() - lastFailure >= QUIET_PERIOD.toNanos()
        && System.nanoTime() - deadline < 0
        && !Thread.currentThread().isInterrupted();
  }

  private Login attempt(String name, String password, String address) {
    ByteBuffer fingerprint = fingerprint(name, password);
    Optional<User> user = users.find(name);
    String network = LoginThrottle.network(address);
    LoginCache.Match match =
        user.map(one -> cache.match(one, fingerprint, network, nanos.getAsLong()))
            .orElse(LoginCache.Match.UNKNOWN);
    if (match == LoginCache.Match.FRESH) {
      return accepted(user.orElseThrow());
    }
    // A password that was right from this network long ago is hashed again, but it is no guess,
    // so it skips the throttle.
    boolean known = match == LoginCache.Match.STALE;
    if (!known) {
      Duration wait = throttle.wait(name, address, nanos.getAsLong());
      if (!wait.isZero()) {
        return new Login.TooMany(wait);
      }
    }
    boolean suspect = !known && !throttle.isBlameless(address, nanos.getAsLong());
    if (suspect && !suspectSlots.tryAcquire()) {
      return busy();
    }
    try {
      return checkOrJoin(fingerprint, name, user, password, address);
    } finally {
      if (suspect) {
        suspectSlots.release();
      }
    }
  }

  private Login checkOrJoin(
      ByteBuffer fingerprint, String name, Optional<User> user, String password, String address) {
    String network = LoginThrottle.network(address);
    CompletableFuture<Login> other = running.get(new Attempt(fingerprint, network));
    if (other != null) {
      return awaitSharedCheck(other, name, address);
    }
    if (!networkSlots.tryTake(network, 1)) {
      return busy();
    }
    try {
      return whileWaiting(() -> runCheck(fingerprint, name, user, password, address));
    } finally {
      networkSlots.release(network, 1);
    }
  }

  private Login runCheck(
      ByteBuffer fingerprint, String name, Optional<User> user, String password, String address)
      throws InterruptedException, ExecutionException, TimeoutException {
    CompletableFuture<Login> mine = new CompletableFuture<>();
    Attempt attempt = new Attempt(fingerprint, LoginThrottle.network(address));
    CompletableFuture<Login> other = running.putIfAbsent(attempt, mine);
    if (other != null) {
      // Another call has begun the same check since checkOrJoin looked.
      return other.get(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    }
    try {
      mine.complete(hash(fingerprint, name, user, password, address));
    } finally {
      running.remove(attempt);
      // This has an effect only if hash() threw, and then releases the calls that share the check.
      mine.complete(busy());
    }
    return mine.get();
  }

  /** Waits for another call's check of the same credentials. */
  private Login awaitSharedCheck(CompletableFuture<Login> other, String name, String address) {
    if (!sharingSlots.tryAcquire()) {
      return busy();
    }
    try {
      Login login = whileWaiting(() -> other.get(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS));
      // Each call counts as a failure of its own. A success is void if the user has changed since.
      if (login instanceof Login.Refused) {
        throttle.failed(name, address, nanos.getAsLong());
      } else if (login instanceof Login.Accepted accepted && !accepted.caller().isCurrent()) {
        return wrong();
      }
      return login;
    } finally {
      sharingSlots.release();
    }
  }

  /** Runs a check, unless too many calls are already waiting. Each wait is short. */
  private Login whileWaiting(Callable<Login> check) {
    if (!threadSlots.tryAcquire()) {
      return busy();
    }
    try {
      return check.call();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return busy();
    } catch (TimeoutException | ExecutionException e) {
      return busy();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    } finally {
      threadSlots.release();
    }
  }

  private Login hash(
      ByteBuffer fingerprint, String name, Optional<User> user, String password, String address)
      throws InterruptedException {
    if (!processorSlots.tryAcquire(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
      return new Login.Busy(
          "The password check waited %d s for a processor. Try again in a moment."
              .formatted(TIMEOUT.toSeconds()));
    }
    boolean right;
    try {
      // A password that the user has just used from any network needs no hashing. An unknown
      // name is checked against a dummy hash, so that the time does not reveal which names exist.
      right =
          user.filter(one -> cache.isInUse(one, fingerprint, nanos.getAsLong())).isPresent()
              || (user.map(User::password).orElse(dummyHash).matches(password) && user.isPresent());
    } finally {
      processorSlots.release();
    }
    // Refuse a user who was changed or removed during the check.
    if (!right || users.find(name).filter(now -> now == user.get()).isEmpty()) {
      lastFailure = nanos.getAsLong();
      throttle.failed(name, address, nanos.getAsLong());
      return wrong();
    }
    throttle.succeeded(name, address);
    cache.put(user.get(), fingerprint, LoginThrottle.network(address), nanos.getAsLong());
    return accepted(user.get());
  }

  private Login accepted(User user) {
    return new Login.Accepted(
        new Caller(
            user.name(),
            user.roles(),
            user.rights(),
            () -> users.find(user.name()).filter(now -> now == user).isPresent(),
            null,
            new Caller.Password(user)));
  }

  private static Login wrong() {
    return new Login.Refused("user name or password: wrong");
  }

  private static Login busy() {
    return new Login.Busy("Too many passwords are being checked. Try again in a moment.");
  }

  /**
   * Returns an HMAC of name and password, under a key that exists only in memory. The zero byte
   * separates the two, and the clone is needed because a {@link Mac} is not thread-safe.
   */
  private ByteBuffer fingerprint(String name, String password) {
    try {
      Mac mac = (Mac) fingerprints.clone();
      mac.update(name.getBytes(StandardCharsets.UTF_8));
      mac.update((byte) 0);
      return ByteBuffer.wrap(mac.doFinal(password.getBytes(StandardCharsets.UTF_8)));
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("This JVM cannot clone HmacSHA256", e);
    }
  }
}
