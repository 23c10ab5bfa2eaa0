package io.parley.access;

import static io.parley.text.Utf8.BOM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jwt.JWTClaimsSet;
import com.sun.net.httpserver.HttpServer;
import io.parley.it.support.Eventually;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = Eventually.DEADLINE_MINUTES, unit = TimeUnit.MINUTES)
class TokenLoginTest {
  private static final TestKeys KEYS = new TestKeys("k");
  private static final TestKeys OTHER = new TestKeys("k");
  private static final TestKeys LATER = new TestKeys("later");

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir private Path directory;
  private Path file;
  private Authenticator authenticator;

  @BeforeEach
  void setUp() throws Exception {
    file = directory.resolve("keys.json");
    Files.writeString(file, KEYS.publicSet());
    authenticator = authenticator("roles");
  }

  private Authenticator authenticator(String... rolesClaim) {
    return authenticatorWith(file.toString(), rolesClaim);
  }

  private Authenticator authenticatorWith(String keys, String... rolesClaim) {
    return new Authenticator(
        new NoUsers(),
        Optional.of(
            new TokenSettings(
                "https://issuer", "parley", keys, List.of(rolesClaim), List.of("app", "rights"))),
        new InstantSource() {
          @Override
          public Instant instant() {
            return now;
          }
        },
        System::nanoTime);
  }

  private JWTClaimsSet.Builder claims() {
    return new JWTClaimsSet.Builder()
        .issuer("https://issuer")
        .audience(List.of("other", "parley"))
        .subject("ann")
        .expirationTime(Date.from(now.plusSeconds(300)))
        .claim("roles", List.of("parley-writer", "something-else"));
  }

  private Login login(String token) {
    return authenticator.login(List.of("Bearer " + token), "a");
  }

  @Test
  void whatTheIssuerHasSignedIsTakenWithAnyOfTheThreeAlgorithms() {
    for (JWSAlgorithm algorithm : TestKeys.ALGORITHMS) {
      String token = KEYS.sign(algorithm, claims().build());
      Caller caller = assertInstanceOf(Login.Accepted.class, login(token), token).caller();
      assertEquals("token:ann", caller.name());
      assertEquals(Set.of(Role.WRITER), caller.roles());
      assertEquals(
          login(token), assertInstanceOf(Login.Accepted.class, login(token)), "remembered");
    }
    String access =
        KEYS.sign(JWSAlgorithm.RS256, h -> h.type(new JOSEObjectType("at+jwt")), claims().build());
    assertInstanceOf(Login.Accepted.class, login(access));
  }

  private Login loginWith(Object rights, Role role) {
    return login(
        KEYS.sign(
            JWSAlgorithm.ES256,
            claims().claim("roles", role.label()).claim("app", Map.of("rights", rights)).build()));
  }

  @Test
  void rightsAreAnObjectATextOrAListOfWords() {
    String text = "readStreams=a.* readNames=b";
    for (Object claim :
        List.of(
            text,
            List.of(text.split(" ", -1)),
            Map.of("readStreams", List.of("a.*"), "readNames", List.of("b")))) {
      Login login = loginWith(claim, Role.READER);
      assertEquals(
          RightsFormat.parse(text),
          assertInstanceOf(Login.Accepted.class, login).caller().rights());
      assertInstanceOf(Login.Refused.class, loginWith(claim, Role.ADMIN));
    }
  }

  @Test
  void malformedRightsRefuseTheToken() {
    for (Object claim :
        List.of(
            "",
            7,
            false,
            List.of(),
            List.of("orders.*"),
            Map.of("read", List.of("a")),
            Map.of("readNames", "a"),
            Map.of("readNames", List.of(1)))) {
      String why = assertInstanceOf(Login.Refused.class, loginWith(claim, Role.READER)).why();
      assertTrue(why.matches("token: (rights|readNames): .*"), why);
    }
  }

  @Test
  void aTimeThatOverflowsInMillisecondsIsRefused() {
    // In milliseconds the first is just before 1970, and the second is far in the future.
    Map.of("nbf", Long.MAX_VALUE, "exp", -10_000_000_000_000_000L)
        .forEach(
            (name, seconds) -> {
              String token = KEYS.sign(JWSAlgorithm.RS256, claims().claim(name, seconds).build());
              String reason = assertInstanceOf(Login.Refused.class, login(token)).why();
              assertTrue(reason.startsWith("token: " + name + ": got " + seconds), reason);
            });
  }

  @Test
  void everythingElseIsRefused() {
    Map<String, String> bad = new LinkedHashMap<>();
    Map<String, UnaryOperator<JWTClaimsSet.Builder>> wrong =
        Map.of(
            "expired", c -> c.expirationTime(Date.from(now.minusSeconds(31))),
            "not yet valid", c -> c.notBeforeTime(Date.from(now.plusSeconds(31))),
            "without expiry", c -> c.expirationTime(null),
            "without subject", c -> c.subject(null),
            "empty subject", c -> c.subject(""),
            "wrong audience", c -> c.audience("other"),
            "without audience", c -> c.audience((String) null),
            "wrong issuer", c -> c.issuer("https://issuer/"),
            "without issuer", c -> c.issuer(null));
    for (JWSAlgorithm algorithm : TestKeys.ALGORITHMS) {
      wrong.forEach(
          (what, change) ->
              bad.put(what + algorithm, KEYS.sign(algorithm, change.apply(claims()).build())));
      bad.put("other key" + algorithm, OTHER.sign(algorithm, claims().build()));
      bad.put("unknown key id" + algorithm, LATER.sign(algorithm, claims().build()));
      String good = KEYS.sign(algorithm, claims().build());
      bad.put("without signature" + algorithm, good.substring(0, good.lastIndexOf('.') + 1));
      bad.put("with a longer signature" + algorithm, good + "A");
      bad.put("bent" + algorithm, TestKeys.bent(good));
      bad.put("with more than its characters" + algorithm, good + "=");
      bad.put(
          "critical" + algorithm,
          KEYS.sign(
              algorithm, h -> h.criticalParams(Set.of("x")).customParam("x", 1), claims().build()));
      bad.put(
          "type" + algorithm,
          KEYS.sign(algorithm, h -> h.type(new JOSEObjectType("dpop+jwt")), claims().build()));
    }
    bad.put("alg none", KEYS.unsigned(claims().build()));
    bad.put("HS256 with the public key", KEYS.confused(claims().build()));
    bad.put("another algorithm", KEYS.sign(JWSAlgorithm.RS512, claims().build()));
    bad.put("empty", "");
    bad.put("no token", "a.b.c");
    bad.put("a header that is null", "bnVsbA.e30.AA");
    bad.put("long", "a".repeat(20_000));
    bad.forEach(
        (what, token) -> {
          Login login = login(token);
          assertInstanceOf(Login.Refused.class, login, what);
          assertFalse(((Login.Refused) login).why().contains(token) && !token.isEmpty(), what);
        });
  }

  @Test
  void aTokenEndsWithItsExpiryAlsoWhereItIsRemembered() {
    String token = KEYS.sign(JWSAlgorithm.ES256, claims().build());
    Caller caller = assertInstanceOf(Login.Accepted.class, login(token)).caller();
    now = now.plus(Duration.ofSeconds(310));
    assertTrue(caller.isCurrent());
    now = now.plus(Duration.ofSeconds(30));
    assertFalse(caller.isCurrent());
    assertInstanceOf(Login.Refused.class, login(token));
  }

  @Test
  void aNewKeyIsLookedUpWhenATokenNamesIt() throws Exception {
    assertInstanceOf(Login.Accepted.class, login(KEYS.sign(JWSAlgorithm.RS256, claims().build())));
    Files.writeString(file, LATER.publicSet());
    String token = LATER.sign(JWSAlgorithm.EdDSA, claims().build());
    assertInstanceOf(Login.Accepted.class, login(token));
  }

  @Test
  void aTypeMayBeAFullMediaType() {
    Map.of(
            "application/at+jwt",
            true,
            "Application/JWT",
            true,
            "at+JWT",
            true,
            "application/logout+jwt",
            false,
            "text/jwt",
            false)
        .forEach(
            (type, accepted) -> {
              String token =
                  KEYS.sign(
                      JWSAlgorithm.RS256, h -> h.type(new JOSEObjectType(type)), claims().build());
              assertEquals(accepted, login(token) instanceof Login.Accepted, type);
            });
  }

  @Test
  void aKeySetSavedOnWindowsIsRead() throws Exception {
    Files.writeString(file, BOM + KEYS.publicSet() + "\r\n");
    assertEquals(Set.of(Role.WRITER), rolesAt("roles", claims()));
    Files.writeString(
        file, "{\"by\":\"José\"," + KEYS.publicSet().substring(1), StandardCharsets.ISO_8859_1);
    assertEquals(Set.of(Role.WRITER), rolesAt("roles", claims()));
  }

  @Test
  void claimNamesMayContainDots() {
    List<String> admin = List.of("parley-admin");
    Map<String, ?> reader = Map.of("roles", List.of("parley-reader"));
    String auth0 = "https://example.com/roles";
    assertEquals(Set.of(Role.ADMIN), rolesAt(auth0, claims().claim(auth0, admin)));
    Map<String, ?> clients = Map.of("shop", Map.of("roles", admin), "shop.example", reader);
    assertEquals(
        Set.of(Role.READER),
        rolesAt("resource_access.shop.example.roles", claims().claim("resource_access", clients)));
    assertEquals(
        Set.of(Role.READER),
        rolesAt("a.roles", claims().claim("a", reader).claim("a.roles", admin)));
  }

  private Set<Role> rolesAt(String path, JWTClaimsSet.Builder claims) {
    authenticator = authenticator(path.split("\\.", -1));
    return assertInstanceOf(
            Login.Accepted.class, login(KEYS.sign(JWSAlgorithm.ES256, claims.build())))
        .caller()
        .roles();
  }

  @Test
  void rolesAreFoundWhereTheSettingSays() {
    authenticator = authenticator("realm_access", "roles");
    String nested =
        KEYS.sign(
            JWSAlgorithm.ES256,
            claims().claim("realm_access", Map.of("roles", List.of("parley-admin"))).build());
    assertEquals(
        Set.of(Role.ADMIN), assertInstanceOf(Login.Accepted.class, login(nested)).caller().roles());
    authenticator = authenticator("scope");
    String scope =
        KEYS.sign(JWSAlgorithm.ES256, claims().claim("scope", "openid parley-reader").build());
    assertEquals(
        Set.of(Role.READER), assertInstanceOf(Login.Accepted.class, login(scope)).caller().roles());
    String none = KEYS.sign(JWSAlgorithm.ES256, claims().claim("scope", 7).build());
    assertEquals(Set.of(), assertInstanceOf(Login.Accepted.class, login(none)).caller().roles());
  }

  @Test
  void whoTakesAllKeysAwayIsObeyed() throws Exception {
    AtomicReference<String> keys = new AtomicReference<>(KEYS.publicSet());
    HttpServer issuer =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    issuer.createContext(
        "/",
        exchange -> {
          byte[] answer = keys.get().getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
    issuer.start();
    try {
      authenticator =
          authenticatorWith("http://127.0.0.1:" + issuer.getAddress().getPort() + "/", "roles");
      assertInstanceOf(
          Login.Accepted.class, login(KEYS.sign(JWSAlgorithm.ES256, claims().build())));
      keys.set("{\"keys\":[]}");
      // An unknown key makes the node reload its keys before they are stale.
      assertInstanceOf(
          Login.Refused.class, login(LATER.sign(JWSAlgorithm.ES256, claims().build())));
      now = now.plusSeconds(60);
      assertInstanceOf(Login.Refused.class, login(KEYS.sign(JWSAlgorithm.ES256, claims().build())));
    } finally {
      issuer.stop(0);
    }
  }

  @Test
  void theFirstCallsAllWaitForASlowIssuer() throws Exception {
    HttpServer issuer =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    ScheduledExecutorService threads = Executors.newScheduledThreadPool(13);
    byte[] keys = KEYS.publicSet().getBytes(StandardCharsets.UTF_8);
    issuer.createContext(
        "/",
        exchange -> {
          Callable<Integer> respond =
              () -> {
                try (exchange) {
                  exchange.sendResponseHeaders(200, keys.length);
                  exchange.getResponseBody().write(keys);
                  return keys.length;
                }
              };
          var _ = threads.schedule(respond, 500, TimeUnit.MILLISECONDS);
        });
    issuer.start();
    try {
      authenticator =
          authenticatorWith("http://127.0.0.1:" + issuer.getAddress().getPort() + "/", "roles");
      String token = KEYS.sign(JWSAlgorithm.ES256, claims().build());
      List<Callable<Login>> calls = Collections.nCopies(12, () -> login(token));
      for (Future<Login> login : threads.invokeAll(calls)) {
        assertInstanceOf(Login.Accepted.class, login.get());
      }
    } finally {
      threads.shutdownNow();
      issuer.stop(0);
    }
  }

  @Test
  void anIssuerThatHangsKeepsOutNobodyWhoseKeyIsKnown() throws Exception {
    CountDownLatch asked = new CountDownLatch(2);
    CountDownLatch ended = new CountDownLatch(1);
    HttpServer issuer =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    issuer.setExecutor(Executors.newCachedThreadPool());
    issuer.createContext(
        "/",
        exchange -> {
          asked.countDown();
          if (asked.getCount() == 0) {
            awaitQuietly(ended);
          }
          byte[] keys = KEYS.publicSet().getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, keys.length);
          exchange.getResponseBody().write(keys);
          exchange.close();
        });
    issuer.start();
    ExecutorService strangers = Executors.newCachedThreadPool();
    try {
      authenticator =
          authenticatorWith("http://127.0.0.1:" + issuer.getAddress().getPort() + "/", "roles");
      String token = KEYS.sign(JWSAlgorithm.ES256, claims().build());
      assertInstanceOf(Login.Accepted.class, login(token));
      for (int i = 0; i < 9; i++) {
        String unknown = LATER.sign(JWSAlgorithm.ES256, claims().subject("s" + i).build());
        strangers.execute(() -> login(unknown));
      }
      asked.await();
      for (int minute = 1; minute < 4; minute++) {
        now = now.plusSeconds(60);
        String next = KEYS.sign(JWSAlgorithm.ES256, claims().build());
        assertInstanceOf(Login.Accepted.class, login(next), "minute " + minute);
      }
    } finally {
      ended.countDown();
      strangers.shutdown();
      issuer.stop(0);
      ((ExecutorService) issuer.getExecutor()).shutdown();
    }
  }

  @Test
  void anAnswerOfTheIssuerThatNeverEndsIsGivenUp() throws Exception {
    ScheduledExecutorService beat = Executors.newSingleThreadScheduledExecutor();
    try (ServerSocket issuer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Callable<Void> drip =
          () -> {
            PrintStream out =
                new PrintStream(issuer.accept().getOutputStream(), true, StandardCharsets.US_ASCII);
            out.print("HTTP/1.0 200 OK\r\n\r\n");
            var _ = beat.scheduleAtFixedRate(() -> out.print(' '), 0, 10, TimeUnit.MILLISECONDS);
            return null;
          };
      var _ = beat.submit(drip);
      KeyUrl keys =
          new KeyUrl(
              URI.create("http://127.0.0.1:" + issuer.getLocalPort()).toURL(),
              Duration.ofSeconds(2));
      String why =
          assertThrows(KeySourceException.class, () -> keys.getJWKSet(null, 0, null)).getMessage();
      assertTrue(why.contains("and no end"), why);
    } finally {
      beat.shutdownNow();
    }
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void withoutKeysThatCanBeReadNobodyIsRefusedForGood() throws Exception {
    Files.delete(file);
    String token = KEYS.sign(JWSAlgorithm.RS256, claims().build());
    for (int call = 0; call < 10; call++) {
      assertInstanceOf(Login.Busy.class, login(token), "call " + call);
    }
  }

  private static final class NoUsers implements Users {
    @Override
    public Optional<User> find(String name) {
      return Optional.empty();
    }

    @Override
    public List<User> all() {
      return List.of();
    }
  }
}
