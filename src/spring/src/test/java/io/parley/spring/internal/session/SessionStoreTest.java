package io.parley.spring.internal.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.observation.ObservationRegistry;
import io.parley.client.Codec;
import io.parley.client.Versioned;
import io.parley.client.testing.InMemoryCluster;
import io.parley.spring.internal.bytes.Hashes;
import io.parley.spring.internal.bytes.Serialization;
import jakarta.servlet.http.Cookie;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.UuidSessionIdGenerator;
import org.springframework.session.web.http.DefaultCookieSerializer;

/** Two instances of an application, each at its own node. */
class SessionStoreTest {
  private static final String USER = FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;
  private static final Duration LIFETIME = Duration.ofDays(1);

  private final InMemoryCluster cluster = InMemoryCluster.start(2);
  private Instant now = Instant.parse("2030-01-01T00:00:00Z");
  private final SessionStore east = store("n1", List.of("io.parley.**"));
  private final SessionStore west = store("n2", List.of("io.parley.**"));

  record Basket(List<String> items) implements Serializable {}

  private SessionStore store(String node, List<String> allowed) {
    return new SessionStore(
        cluster.client(node),
        new SessionStore.Options("shop", Duration.ofMinutes(30), LIFETIME, Duration.ofSeconds(1)),
        new Serialization(allowed, null),
        UuidSessionIdGenerator.getInstance(),
        ObservationRegistry.NOOP,
        () -> now);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void pass(Duration time) {
    now = now.plus(time);
    cluster.advance(time);
  }

  private String logIn(String user) {
    LoadedSession session = east.createSession();
    session.setAttribute(USER, user);
    east.save(session);
    return session.getId();
  }

  private LoadedSession request(SessionStore at, String id, Consumer<Session> work) {
    LoadedSession session = at.findById(id);
    session.setLastAccessedTime(now);
    work.accept(session);
    at.save(session);
    return session;
  }

  private Map<String, Object> attributes(SessionStore at, String id) {
    Session session = at.findById(id);
    return session.getAttributeNames().stream()
        .collect(Collectors.toMap(name -> name, session::getAttribute));
  }

  private Map<String, Versioned<byte[]>> stored() {
    return cluster.client().map("shop.sessions", Codec.bytes()).entries();
  }

  private String version(String id) {
    return stored().get(Hashes.of(id)).version();
  }

  @Test
  void bothSidesOfASplitKeepTheirChanges() {
    String id = logIn("ann");
    request(east, id, session -> session.setAttribute("gone", 1));
    cluster.split();
    request(east, id, session -> session.setAttribute("currency", "EUR"));
    request(east, id, session -> session.removeAttribute("gone"));
    request(east, id, session -> session.setAttribute("theme", "light"));
    pass(Duration.ofMinutes(5));
    request(
        west, id, session -> session.setAttribute("theme", "dark" + session.getAttribute("gone")));
    cluster.heal();
    for (SessionStore at : List.of(east, west)) {
      assertEquals(Map.of(USER, "ann", "currency", "EUR", "theme", "dark1"), attributes(at, id));
      assertEquals(now, at.findById(id).getLastAccessedTime());
    }
  }

  @Test
  void manyConcurrentRequestsLoseNothing() {
    String id = logIn("ann");
    List<LoadedSession> open = IntStream.range(0, 100).mapToObj(_ -> east.findById(id)).toList();
    IntStream.range(0, open.size())
        .mapToObj(
            i ->
                CompletableFuture.runAsync(
                    () -> {
                      open.get(i).setAttribute("a" + i, i);
                      east.save(open.get(i));
                    },
                    work -> Thread.ofPlatform().start(work)))
        .toList()
        .forEach(CompletableFuture::join);
    assertEquals(open.size() + 1, attributes(west, id).size());
  }

  @Test
  void aLogoutWinsAgainstALateRequestAndASplitOfAnyLength() {
    String id = logIn("ann");
    LoadedSession late = east.findById(id);
    cluster.split();
    east.deleteById(id);
    late.setAttribute("late", true);
    east.save(late);
    late.changeSessionId();
    east.save(late);
    assertNull(east.findById(id));
    assertNull(east.findById(late.getId()));

    for (int i = 0; i < 70; i++) {
      pass(Duration.ofMinutes(20));
      request(west, id, _ -> {});
    }
    cluster.heal();
    assertNull(west.findById(id));
    assertEquals(Map.of(), west.findByPrincipalName("ann"));

    pass(Duration.ofHours(2));
    assertEquals(Map.of(), stored());
    assertEquals(List.of(), cluster.client().listSets(""));
  }

  @Test
  void aSessionEndsAfterItsTimeoutAndNeverBefore() {
    String id = logIn("ann");
    pass(Duration.ofSeconds(59));
    request(west, id, _ -> {});
    pass(Duration.ofMinutes(30).minusSeconds(1));
    assertNotNull(east.findById(id));
    assertEquals(1, east.findByPrincipalName("ann").size());
    pass(Duration.ofSeconds(61));
    assertNull(east.findById(id));
    assertEquals(Map.of(), stored());
  }

  @Test
  void aSessionWithoutATimeoutEndsWithItsLifetime() {
    String id = logIn("ann");
    request(east, id, session -> session.setMaxInactiveInterval(Duration.ofSeconds(-1)));
    pass(LIFETIME.minusMinutes(1));
    assertEquals(1, west.findByPrincipalName("ann").size());
    assertFalse(request(west, id, _ -> {}).isExpired());
    pass(Duration.ofMinutes(1));
    assertNull(west.findById(id));
  }

  @Test
  void aRequestThatChangesNothingWritesOnceAMinute() {
    String id = logIn("ann");
    Map<String, Integer> roomy = new HashMap<>(1000);
    roomy.put("tea", 1);
    request(east, id, session -> session.setAttribute("map", roomy));
    Set<String> versions = new HashSet<>();
    for (int i = 0; i < 17; i++) {
      pass(Duration.ofSeconds(10));
      request(
          i % 2 == 0 ? east : west,
          id,
          session -> session.setAttribute("map", session.getAttribute("map")));
      versions.add(version(id));
    }
    assertEquals(3, versions.size());
  }

  @Test
  void aChangeInPlaceIsSaved() {
    String id = logIn("ann");
    request(east, id, session -> session.setAttribute("basket", new Basket(new ArrayList<>())));
    request(west, id, session -> session.<Basket>getAttribute("basket").items().add("tea"));
    assertEquals(new Basket(List.of("tea")), east.findById(id).getAttribute("basket"));
  }

  @Test
  void aNewIdEndsTheOldOne() {
    String old = logIn("ann");
    LoadedSession racing = west.findById(old);
    LoadedSession twice = west.findById(old);
    String id = request(east, old, Session::changeSessionId).getId();
    racing.setAttribute("late", true);
    west.save(racing);
    twice.changeSessionId();
    west.save(twice);
    assertNull(west.findById(old));
    assertEquals(Map.of(USER, "ann"), attributes(west, id));
    assertEquals(Map.of(USER, "ann"), attributes(east, twice.getId()));
  }

  @Test
  void aSearchFindsAUsersSessionsButNoStoredNameOpensOne() {
    String id = logIn("ann");
    request(east, logIn("ann"), session -> session.setAttribute(USER, "bob"));
    String handle = List.copyOf(east.findByPrincipalName("ann").keySet()).getFirst();
    assertEquals(Set.of(handle), east.findByPrincipalName("ann").keySet());
    assertEquals(1, west.findByPrincipalName("bob").size());
    assertFalse((stored().keySet() + " " + cluster.client().listSets("")).contains(id));

    request(east, handle, session -> session.setAttribute("expired", true));
    assertEquals(true, west.findById(id).getAttribute("expired"));
    String key = Hashes.of(id);
    for (String forged : List.of(key, "~" + key + "~" + key, "~", "", handle)) {
      assertNull(west.findById(forged), forged);
    }
    west.deleteById(handle);
    assertNull(east.findById(id));
  }

  @Test
  void aSessionThatIsTooLargeIsRefusedOnceAndKeepsWhatItHad() {
    String id = logIn("ann");
    LoadedSession session = east.findById(id);
    session.setAttribute("picture", new byte[300_000]);
    String refusal =
        assertThrows(IllegalArgumentException.class, () -> east.save(session)).getMessage();
    assertTrue(refusal.matches(".*picture.*parley.max-value.*"), refusal);
    east.save(session);
    assertEquals(Map.of(USER, "ann"), attributes(west, id));
  }

  @Test
  void onlyAllowedClassesAreWrittenOrRead() {
    String id = logIn("ann");
    SessionStore strict = store("n2", List.of());
    Consumer<Session> fill = session -> session.setAttribute("basket", new Basket(List.of()));
    String refusal =
        assertThrows(IllegalArgumentException.class, () -> request(strict, id, fill)).getMessage();
    assertTrue(refusal.matches(".*\"basket\".*parley.allowed-classes.*Basket"), refusal);
    refusal =
        assertThrows(
                IllegalArgumentException.class,
                () -> request(east, id, session -> session.setAttribute("x", new Object())))
            .getMessage();
    assertTrue(refusal.contains("must implement Serializable"), refusal);
    request(east, id, fill);
    assertNull(strict.findById(id));
  }

  @Test
  void aRequestWaitsForTheCursorOfTheLastOneButNotForEver() throws Exception {
    DefaultCookieSerializer cookies = new DefaultCookieSerializer();
    cookies.setUseBase64Encoding(false);
    CursorFilter filter = new CursorFilter(cookies);
    String id = logIn("ann");
    cluster.split();
    MockHttpServletResponse first = new MockHttpServletResponse();
    filter.doFilter(
        new MockHttpServletRequest(),
        first,
        (_, _) -> request(east, id, session -> session.setAttribute("step", 1)));
    assertEquals(cluster.client("n1").cursor(), first.getCookie("SESSION").getValue());

    for (Cookie cookie : List.of(first.getCookie("SESSION"), new Cookie("SESSION", "no-cursor"))) {
      MockHttpServletRequest next = new MockHttpServletRequest();
      next.setCookies(cookie);
      filter.doFilter(
          next,
          new MockHttpServletResponse(),
          (_, _) -> assertEquals(Map.of(USER, "ann"), attributes(west, id)));
    }
  }
}
