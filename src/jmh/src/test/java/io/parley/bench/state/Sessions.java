package io.parley.bench.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;

/** Makes the calls that Spring Session's filter makes for a request which changes its session. */
final class Sessions<S extends Session> {
  private static final int COUNT = 1000;

  private final SessionRepository<S> store;
  private final Supplier<String> cookie;
  private final List<String> ids = new ArrayList<>();

  /**
   * Stores the sessions.
   *
   * @param cookie what the product adds to a response after a change
   */
  Sessions(SessionRepository<S> store, Supplier<String> cookie) {
    this.store = store;
    this.cookie = cookie;
    while (ids.size() < COUNT) {
      S session = store.createSession();
      session.setAttribute("profile", "p".repeat(200));
      store.save(session);
      ids.add(session.getId());
    }
  }

  void request(int random) {
    S session = Objects.requireNonNull(store.findById(ids.get(random % COUNT)));
    session.setLastAccessedTime(Instant.now());
    session.setAttribute("cart", "item-" + random);
    store.save(session);
    Objects.requireNonNull(cookie.get());
  }
}
