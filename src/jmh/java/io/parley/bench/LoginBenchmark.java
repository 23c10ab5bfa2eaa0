package io.parley.bench;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.parley.access.Authenticator;
import io.parley.access.Login;
import io.parley.access.PasswordHash;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.access.User;
import io.parley.access.Users;
import io.parley.bench.login.LocalTokens;
import io.parley.node.token.Tokens;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.runner.RunnerException;

/** Compares a repeated valid login with one SHA-256 over as many bytes, and with a token. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 2, time = 500, timeUnit = MILLISECONDS)
@Measurement(iterations = 5, time = 300, timeUnit = MILLISECONDS)
public class LoginBenchmark {
  private static final String PASSWORD = "a good password";
  private static final int ROUNDS = 5;
  private static final String GUESSES = "guesses";
  private static final String NONE = "0";
  private static final String MANY = "1000";

  private static final int GUESSING = 64;

  /** The number of guessers that wait for hashing. They make no guesses while they wait. */
  private static final int WAITING = 9;

  /** Wrong passwords per second. Each uses a different account and address. */
  @Param(NONE)
  public int guesses;

  private final ScheduledExecutorService others = Executors.newScheduledThreadPool(GUESSING);
  private final AtomicInteger guessed = new AtomicInteger();
  private List<String> authorization;
  private List<String> bearer;
  private Authenticator authenticator;

  /** Logs in once; then others begin to guess. */
  @Setup
  public void login() {
    User user = new User("ann", Set.of(Role.WRITER), PasswordHash.of(PASSWORD, new SecureRandom()));
    Users users =
        new Users() {
          @Override
          public Optional<User> find(String name) {
            return name.equals(user.name()) ? Optional.of(user) : Optional.empty();
          }

          @Override
          public List<User> all() {
            return List.of(user);
          }
        };
    authenticator =
        new Authenticator(users, Optional.empty(), InstantSource.system(), System::nanoTime);
    authorization = basic(user.name(), PASSWORD);
    Tokens tokens = LocalTokens.of(users);
    authenticator.checkIssuedWith(tokens::check);
    var caller = ((Login.Accepted) again()).caller();
    bearer =
        List.of(
            "Bearer "
                + tokens
                    .create(caller, "gateway", user.roles(), Rights.ALL, Duration.ofDays(1))
                    .token());
    token();
    for (int i = 0; i < GUESSING && guesses > 0; i++) {
      long period = 1000L * (GUESSING - WAITING) / guesses;
      var unused = others.scheduleAtFixedRate(this::guess, 0, period, MILLISECONDS);
    }
  }

  /** Ends the guessing. */
  @TearDown
  public void stop() {
    others.shutdownNow();
  }

  private void guess() {
    int number = guessed.incrementAndGet();
    String address = "10.%d.%d.%d".formatted(number >> 16 & 255, number >> 8 & 255, number & 255);
    if (authenticator.login(basic("user" + number, "a guess"), address) instanceof Login.Accepted) {
      throw new AssertionError("login: accepted, want it refused");
    }
  }

  private static List<String> basic(String name, String password) {
    byte[] both = (name + ":" + password).getBytes(StandardCharsets.UTF_8);
    return List.of("Basic " + Base64.getEncoder().encodeToString(both));
  }

  /** The baseline. */
  @Benchmark
  public byte[] sha256() throws NoSuchAlgorithmException {
    return MessageDigest.getInstance("SHA-256")
        .digest(authorization.get(0).getBytes(StandardCharsets.UTF_8));
  }

  /** Logs in a known user again. */
  @Benchmark
  public Login again() {
    return accepted(authorization);
  }

  /** Logs in with a known API token again. */
  @Benchmark
  public Login token() {
    return accepted(bearer);
  }

  private Login accepted(List<String> header) {
    Login login = authenticator.login(header, "127.0.0.1");
    if (!(login instanceof Login.Accepted)) {
      throw new AssertionError("login: got " + login + ", want it accepted");
    }
    return login;
  }

  static List<Row> measure(Path folder) throws RunnerException {
    var baseline = Rounds.Case.of(LoginBenchmark.class, "sha256");
    var again = Rounds.Case.of(LoginBenchmark.class, "again");
    var beside = new Rounds.Case(LoginBenchmark.class, "again", GUESSES, MANY);
    var token = Rounds.Case.of(LoginBenchmark.class, "token");
    Rounds rounds = Rounds.run(ROUNDS, List.of(baseline, again, beside, token));
    return List.of(
        Row.atMost(
            "Name and password that were right before, beside 1,000 wrong ones a second / alone",
            Row.number(rounds.median(beside)) + " µs",
            Row.number(rounds.median(again)) + " µs",
            rounds.ratio(beside, again),
            2),
        Row.atMost(
            "A cached API token / a cached password",
            Row.number(rounds.median(token)) + " µs",
            Row.number(rounds.median(again)) + " µs",
            rounds.ratio(token, again),
            1),
        Row.toCompare(
            "Name and password that were right before / one SHA-256 over them",
            Row.number(rounds.median(again)) + " µs",
            Row.number(rounds.median(baseline)) + " µs",
            Row.number(rounds.ratio(again, baseline))));
  }
}
