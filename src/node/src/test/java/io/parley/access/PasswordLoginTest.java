package io.parley.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.support.Eventually;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PasswordLoginTest {
  private static final String RIGHT = "correct horse";
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Made by Python's hashlib, with the fewest iterations. */
  private static final PasswordHash HASH =
      PasswordHash.parse(
          "pbkdf2-sha256$100000$MDEyMzQ1Njc4OWFiY2RlZg==$WYEVV1ul0qBt7iGnOFpq5RmH0aOFvmOKTlUAgn9mWYM=");

  private final Map<String, User> users = new ConcurrentSkipListMap<>();
  private final AtomicLong finds = new AtomicLong();
  private final AtomicLong nanos = new AtomicLong();
  private final Authenticator authenticator =
      new Authenticator(
          new Users() {
            @Override
            public Optional<User> find(String name) {
              finds.incrementAndGet();
              return Optional.ofNullable(users.get(name));
            }

            @Override
            public List<User> all() {
              return List.copyOf(users.values());
            }
          },
          Optional.empty(),
          InstantSource.system(),
          nanos::get);

  private static String basic(String name, String password) {
    return "Basic "
        + Base64.getEncoder()
            .encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8));
  }

  private Login login(String name, String password, String address) {
    return authenticator.login(List.of(basic(name, password)), address);
  }

  private void user(String name, Role... roles) {
    users.put(name, new User(name, Set.of(roles), HASH));
  }

  @Test
  void whoKnowsThePasswordIsLetInUntilTheUserIsChangedOrRemoved() {
    user("ann", Role.READER);
    Caller caller = assertInstanceOf(Login.Accepted.class, login("ann", RIGHT, "a")).caller();
    assertEquals("ann", caller.name());
    assertTrue(caller.may(Role.MONITOR));
    assertFalse(caller.may(Role.WRITER));
    assertTrue(caller.isCurrent());
    users.put("ann", new User("ann", Set.of(Role.WRITER), PasswordHash.of(RIGHT + "2", RANDOM)));
    assertFalse(caller.isCurrent());
    assertInstanceOf(Login.Refused.class, login("ann", RIGHT, "a"));
    Caller again = assertInstanceOf(Login.Accepted.class, login("ann", RIGHT + "2", "a")).caller();
    assertTrue(again.may(Role.WRITER));
    users.clear();
    assertFalse(again.isCurrent());
    assertInstanceOf(Login.Refused.class, login("ann", RIGHT + "2", "a"));
  }

  @Test
  void theAnswerDoesNotSayWhetherThereIsSuchAUser() {
    user("ann", Role.READER);
    assertEquals(login("ann", "wrong password", "a"), login("bob", "wrong password", "a"));
  }

  @Test
  void guessesWaitLongerAndLongerAndNobodyElseDoes() {
    user("ann", Role.READER);
    assertInstanceOf(Login.Accepted.class, login("ann", RIGHT, "home"));
    for (int i = 0; i < 6; i++) {
      assertInstanceOf(Login.Refused.class, login("ann", "guess " + i, "evil"));
    }
    Login.TooMany first = assertInstanceOf(Login.TooMany.class, login("ann", "guess", "evil"));
    assertEquals(Duration.ofSeconds(1), first.pause());
    assertEquals(first, login("ann", RIGHT, "evil"), "the answer must not tell right from wrong");
    assertInstanceOf(Login.Accepted.class, login("ann", RIGHT, "home"));
    nanos.addAndGet(first.pause().toNanos());
    assertInstanceOf(Login.Refused.class, login("ann", "guess", "evil"));
    Login.TooMany second = assertInstanceOf(Login.TooMany.class, login("ann", "guess", "evil"));
    assertEquals(Duration.ofSeconds(2), second.pause());
    nanos.addAndGet(second.pause().toNanos());
    assertInstanceOf(Login.Accepted.class, login("ann", RIGHT, "evil"));
    assertInstanceOf(Login.Refused.class, login("ann", "mistyped", "evil"));
  }

  @Test
  void whoHasBeenRightBeforeDoesNotWaitForThoseWhoGuessAtTheSameAddress() {
    user("ann", Role.READER);
    assertInstanceOf(Login.Accepted.class, login("ann", RIGHT, "proxy"));
    nanos.addAndGet(Duration.ofHours(1).toNanos());
    for (int i = 0; i < 6; i++) {
      login("ann", "guess " + i, "proxy");
    }
    assertInstanceOf(Login.TooMany.class, login("ann", "guess", "proxy"));
    assertInstanceOf(Login.Accepted.class, login("ann", RIGHT, "proxy"));
  }

  @Test
  void theCacheChecksOnlyAFewGuessesFromTheUsersOwnAddress() {
    user("ann", Role.READER);
    user("bob", Role.READER);
    login("ann", RIGHT, "proxy");
    login("bob", RIGHT, "proxy");
    for (int i = 0; i < 1000; i++) {
      login("ann", "last year's password", "proxy");
    }
    assertInstanceOf(Login.Accepted.class, login("ann", RIGHT, "proxy"));
    for (int i = 0; i < LoginCache.GUESSES_A_MINUTE; i++) {
      login("ann", "guess " + i, "proxy");
    }
    assertEquals(login("ann", "guess", "proxy"), login("ann", RIGHT, "proxy"));
    assertInstanceOf(Login.Accepted.class, login("bob", RIGHT, "proxy"));
    assertInstanceOf(Login.Accepted.class, login("ann", RIGHT, "home"));
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    assertInstanceOf(Login.Accepted.class, login("ann", RIGHT, "proxy"));
  }

  @Test
  void manyFirstLoginsAtOnceAreAllAccepted() throws Exception {
    List<Callable<Login>> calls = new ArrayList<>();
    for (String name : List.of("ann", "bob", "cy", "di", "ed")) {
      user(name, Role.READER);
      calls.addAll(Collections.nCopies(12, () -> login(name, RIGHT, "a")));
    }
    assertEquals(Set.of(Login.Accepted.class), outcomes(calls));
  }

  @Test
  void afterAWrongPasswordMoreThanMayWaitAreSentAway() throws Exception {
    user("ann", Role.READER);
    assertInstanceOf(Login.Refused.class, login("ann", "guess", "evil"));
    // An unknown name has the slowest hash.
    Set<Class<?>> outcomes = outcomes(Collections.nCopies(64, () -> login("bob", "guess", "a")));
    assertTrue(outcomes.contains(Login.Busy.class), outcomes::toString);
    assertInstanceOf(Login.Accepted.class, login("ann", RIGHT, "home"));
  }

  private static Set<Class<?>> outcomes(List<Callable<Login>> calls) throws Exception {
    ExecutorService clients = Executors.newFixedThreadPool(calls.size());
    try {
      Set<Class<?>> outcomes = new HashSet<>();
      for (Future<Login> login : clients.invokeAll(calls)) {
        outcomes.add(login.get().getClass());
      }
      return outcomes;
    } finally {
      clients.shutdownNow();
    }
  }

  @Test
  @Tag(Tier.FULL)
  void whoGuessesFromOneAddressDoesNotKeepOthersFromBeingChecked() throws Exception {
    user("ann", Role.READER);
    AtomicLong guesses = new AtomicLong();
    ExecutorService guessers = Executors.newFixedThreadPool(8);
    try {
      for (int i = 0; i < 8; i++) {
        guessers.execute(
            () -> {
              while (!Thread.interrupted()) {
                login("user" + guesses.incrementAndGet(), "guess", "evil");
                // Guess much faster than checks finish, but leave them CPU time.
                LockSupport.parkNanos(1_000_000);
              }
            });
      }
      Eventually.eventually("they guess", () -> guesses.get(), n -> n > 1000);
      // A check may time out on a busy machine, but the slots never stay full for long.
      AtomicLong tries = new AtomicLong();
      Eventually.eventually(
          "ann is checked",
          () -> {
            tries.incrementAndGet();
            return login("ann", RIGHT, "home");
          },
          Login.Accepted.class::isInstance);
      assertTrue(tries.get() <= 10, "tries: " + tries);
    } finally {
      guessers.shutdownNow();
    }
  }

  /** Without their own slots, most callers from elsewhere would be refused. */
  @Test
  @Tag(Tier.FULL)
  void whoGuessFromManyAddressesLeavePlacesForThoseFromElsewhere() throws Exception {
    int addresses = 8;
    // The hashes of these users take a sixth of the time of an unknown name's.
    for (int i = 0; i < addresses; i++) {
      user("bob" + i, Role.READER);
      assertInstanceOf(Login.Refused.class, login("bob" + i, "guess", "evil" + i));
    }
    AtomicLong guesses = new AtomicLong();
    ExecutorService guessers = Executors.newFixedThreadPool(2 * addresses);
    try {
      for (int i = 0; i < 2 * addresses; i++) {
        String address = "evil" + i % addresses;
        guessers.execute(
            () -> {
              while (!Thread.interrupted()) {
                String name = "user" + guesses.incrementAndGet();
                user(name, Role.READER);
                login(name, "guess", address);
                // Guess much faster than checks finish, but leave them CPU time.
                LockSupport.parkNanos(1_000_000);
              }
            });
      }
      Eventually.eventually("they guess", guesses::get, n -> n > 1000);
      for (int i = 0; i < 5; i++) {
        String name = "ann" + i;
        user(name, Role.READER);
        // On a busy machine a check may get a slot and still wait too long.
        Login login =
            Eventually.eventually(
                "the check has begun in time",
                () -> login(name, RIGHT, "home of " + name),
                answer -> !(answer instanceof Login.Busy busy && busy.why().contains("waited")));
        assertInstanceOf(Login.Accepted.class, login);
      }
    } finally {
      guessers.shutdownNow();
    }
  }

  @Test
  void whatIsNoAuthorizationIsRefusedWithoutLookingForAUser() {
    assertInstanceOf(Login.Missing.class, authenticator.login(List.of(), "a"));
    String utf8 = Base64.getEncoder().encodeToString(new byte[] {(byte) 0xff, ':', 'x'});
    for (String header :
        List.of(
            "",
            "Basic",
            "Basic ",
            "Basic !!!",
            "Basic "
                + Base64.getEncoder().encodeToString("no colon".getBytes(StandardCharsets.UTF_8)),
            "Basic " + utf8,
            "Basic " + "QTpB".repeat(2000),
            "Bearer abc",
            "Digest x",
            "Negotiate abc")) {
      assertInstanceOf(Login.Refused.class, authenticator.login(List.of(header), "a"), header);
    }
    assertInstanceOf(
        Login.Refused.class, authenticator.login(List.of(basic("a", "b"), basic("a", "b")), "a"));
    assertEquals(0, finds.get());
  }

  @Test
  void emptyAndLongPasswordsAreJustWrong() {
    user("ann", Role.READER);
    assertInstanceOf(Login.Refused.class, login("ann", "", "a"));
    assertInstanceOf(Login.Refused.class, login("ann", "x".repeat(2000), "a"));
    assertInstanceOf(Login.Refused.class, login("", "", "a"));
  }

  @Test
  void whatIsRememberedOfGuessesIsBounded() {
    LoginThrottle guesses = new LoginThrottle();
    for (int i = 0; i < 100_000; i++) {
      guesses.failed("user" + i, "10.0." + (i >> 8) + "." + (i & 255), 0);
    }
    assertEquals(16_384, guesses.size());
    for (int i = 0; i < 1000; i++) {
      guesses.failed("ann", "a", 0);
    }
    assertEquals(Duration.ofMinutes(1), guesses.wait("ann", "a", 0));
  }

  @Test
  void aHashIsReadBackAndShowsNothing() {
    PasswordHash read = PasswordHash.parse(HASH.encoded());
    assertTrue(read.matches(RIGHT));
    assertFalse(read.matches(RIGHT + " "));
    assertFalse(HASH.toString().contains("$"));
    for (String bad :
        List.of("", RIGHT, "pbkdf2-sha256$1$AAAA$AAAA", HASH.encoded() + "x", "md5$1$a$b")) {
      IllegalArgumentException e =
          assertThrows(IllegalArgumentException.class, () -> PasswordHash.parse(bad));
      assertFalse(!bad.isEmpty() && e.getMessage().contains(bad));
    }
    assertThrows(IllegalArgumentException.class, () -> PasswordHash.of("short", RANDOM));
    assertThrows(IllegalArgumentException.class, () -> PasswordHash.of("x".repeat(257), RANDOM));
    assertThrows(IllegalArgumentException.class, () -> PasswordHash.of(RIGHT + "\0", RANDOM));
    assertThrows(IllegalArgumentException.class, () -> PasswordHash.of(RIGHT + "\ud800", RANDOM));
  }

  @Test
  void aPasswordIsItsCharactersHoweverTheyAreWritten() {
    PasswordHash hash = PasswordHash.of("caf\u00e9 au lait", RANDOM);
    assertTrue(hash.matches("cafe\u0301 au lait"));
    assertFalse(hash.matches("caf\u00e9 au lait\0"));
  }

  @Test
  void aHashIsWhatOthersMakeOfThePassword() {
    // hashlib.pbkdf2_hmac('sha256', 'Pässword 123'.encode(), b'0123456789abcdef', 100000)
    String hash =
        "pbkdf2-sha256$100000$MDEyMzQ1Njc4OWFiY2RlZg==$rqWIW7nC4ZBxb4Osaf4bYoQLQTSkeP8YgZupUHrJ/rk=";
    assertTrue(PasswordHash.parse(hash).matches("Pässword 123"));
  }
}
