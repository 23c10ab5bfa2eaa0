package io.parley.spring.internal.session;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.parley.client.AtomicBatch;
import io.parley.client.NotReplicatedException;
import io.parley.client.Parley;
import io.parley.client.ParleyException;
import io.parley.client.ParleyMap;
import io.parley.client.ParleySet;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.Versioned;
import io.parley.spring.internal.bytes.Hashes;
import io.parley.spring.internal.bytes.Serialization;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.PrincipalNameIndexResolver;
import org.springframework.session.Session;
import org.springframework.session.SessionIdGenerator;

/**
 * Keeps each session under the hash of its id in one map, and each user's keys in a set.
 * Thread-safe.
 *
 * <p>A save reads the key again, applies only what its request has changed, and replaces only the
 * values that it has read. So a concurrent write stays as a rival, and the next read merges both. A
 * logout is such a value too. No save ever replaces it, it wins each merge, and it outlives the
 * session's lifetime, after which no rival counts.
 */
public final class SessionStore implements FindByIndexNameSessionRepository<LoadedSession> {
  private static final System.Logger LOG = System.getLogger(SessionStore.class.getName());

  private static final PrincipalNameIndexResolver<Session> USER =
      new PrincipalNameIndexResolver<>();

  /** The attributes that name the user. */
  private static final Set<String> LOGIN =
      Set.of(PRINCIPAL_NAME_INDEX_NAME, "SPRING_SECURITY_CONTEXT");

  /** A logout is kept this much longer, for instances whose clocks are behind. */
  private static final Duration CLOCK_MARGIN = Duration.ofHours(1);

  private static final int TOO_LARGE = 413;

  /** A key takes 16 rivals, so this many rounds serve more requests than a server has threads. */
  private static final int ATTEMPTS = 64;

  /**
   * The settings of the sessions.
   *
   * @param timeout of a new session
   * @param maxWait for a cursor, or for a majority
   */
  public record Options(String namespace, Duration timeout, Duration lifetime, Duration maxWait) {
    public Options {
      if (!lifetime.isPositive() || lifetime.compareTo(timeout) < 0) {
        throw new IllegalArgumentException(
            "parley.session.max-lifetime: got %s, want more than 0, and at least the sessions' timeout of %s"
                .formatted(lifetime, timeout));
      }
    }
  }

  final Serialization serialization;
  final SessionIdGenerator ids;
  private final Parley parley;
  private final Options options;
  private final ReplicationLevel majority;
  private final ObservationRegistry observations;
  private final InstantSource clock;
  private final Handles handles = new Handles();

  public SessionStore(
      Parley parley,
      Options options,
      Serialization serialization,
      SessionIdGenerator ids,
      ObservationRegistry observations,
      InstantSource clock) {
    this.parley = parley;
    this.options = options;
    try {
      this.majority = ReplicationLevel.MAJORITY.within(options.maxWait());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("parley.session.max-wait: " + e.getMessage(), e);
    }
    this.serialization = serialization;
    this.ids = ids;
    this.observations = observations;
    this.clock = clock;
  }

  long now() {
    return clock.millis();
  }

  private ParleyMap<SessionState> sessions(Parley client) {
    return client
        .map(options.namespace() + ".sessions", SessionState.CODEC)
        .merging(SessionState::merge);
  }

  private ParleySet keysOf(String user) {
    return parley.set(options.namespace() + ".sessions." + Hashes.of(user));
  }

  private Observation observation(String operation) {
    return Observation.createNotStarted("parley.session", observations)
        .lowCardinalityKeyValue("operation", operation);
  }

  @Override
  public LoadedSession createSession() {
    String id = ids.generate();
    return new LoadedSession(
        this, id, Hashes.of(id), SessionState.begun(now(), options.lifetime(), options.timeout()));
  }

  @Override
  public @Nullable LoadedSession findById(String id) {
    if (!handles.opens(id)) {
      return null;
    }
    String key = Handles.keyOf(id);
    CursorFilter.current().ifPresent(visit -> visit.ids.putIfAbsent(key, id));
    return observation("read")
        .observe(() -> afterLastRequest(key))
        .flatMap(read -> load(id, key, read.value()))
        .orElse(null);
  }

  private Optional<Versioned<SessionState>> afterLastRequest(String key) {
    Optional<String> cursor = CursorFilter.current().flatMap(CursorFilter.Visit::takeCursor);
    if (cursor.isPresent()) {
      try {
        return sessions(parley.after(cursor.get()).withTimeout(options.maxWait())).get(key);
      } catch (IllegalArgumentException | ParleyException e) {
        // In a split, each side goes on with what it has. A browser may also send any text.
        LOG.log(System.Logger.Level.DEBUG, "A session is read without its cursor", e);
      }
    }
    return sessions(parley).get(key);
  }

  private Optional<LoadedSession> load(String id, String key, SessionState state) {
    try {
      return state.isLive(now())
          ? Optional.of(LoadedSession.stored(this, id, key, state))
          : Optional.empty();
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "A session counts as absent, because it cannot be read: {0}",
          e.toString());
      return Optional.empty();
    }
  }

  @Override
  public void save(LoadedSession session) {
    try {
      save(session, session.changes());
    } catch (IllegalArgumentException e) {
      session.discardChanges();
      throw e;
    }
  }

  private void save(LoadedSession session, LoadedSession.Changes changes) {
    if (changes.areVisible() || !changes.applyTo(changes.base(), now()).equals(changes.base())) {
      observation("write").observe(() -> write(session, changes));
      if (changes.areVisible()) {
        sendCursor();
      }
    }
  }

  private void write(LoadedSession session, LoadedSession.Changes changes) {
    for (int attempt = 1; ; attempt++) {
      try {
        attempt(session, changes);
        return;
      } catch (RefusedException e) {
        if (e.status() == TOO_LARGE) {
          throw new IllegalArgumentException(
              "The session is too large after the change of %s: %s"
                  .formatted(changes.attributes().keySet(), e.detail()),
              e);
        }
        // Other requests have left too many rivals, or a value has come where there was none.
        if (attempt == ATTEMPTS
            || !(e.type().endsWith("merge-conflict") || e.type().endsWith("precondition-failed"))) {
          throw e;
        }
      }
    }
  }

  private void attempt(LoadedSession session, LoadedSession.Changes changes) {
    String old = changes.storedKey();
    boolean stays = changes.key().equals(old);
    Optional<Versioned<SessionState>> read =
        old == null ? Optional.empty() : sessions(parley).get(old);
    SessionState present =
        read.map(one -> one.value().merge(changes.base())).orElse(changes.base());
    if (present.status() == SessionState.Status.MOVED && !stays) {
      // A form was sent twice, and the browser may keep either of the new ids.
      present = changes.base();
    }
    long now = now();
    SessionState next = changes.applyTo(present, now);
    if (present.status() != SessionState.Status.LIVE) {
      return;
    }
    if (!changes.areVisible() && next.equals(present)) {
      // Another request has written the time of access.
      session.saved(changes, next);
      return;
    }

    Duration left = Duration.ofMillis(Math.max(1, next.expires() - now));
    ParleyMap<SessionState> expiring = sessions(parley).expiringAfter(left);
    AtomicBatch batch = parley.batch();
    if (!stays) {
      batch.put(expiring, changes.key(), next);
    } else if (read.isPresent()) {
      batch.put(expiring, changes.key(), next, read.get().version());
    } else {
      batch.create(expiring, changes.key(), next);
    }
    boolean moves = !stays && old != null;
    if (!stays && old != null) {
      end(batch, old, present.ended(SessionState.Status.MOVED), read);
    }
    boolean logsIn = LOGIN.stream().anyMatch(changes.attributes()::containsKey);
    if (logsIn || moves || next.expires() != present.expires()) {
      Optional.ofNullable(USER.resolveIndexValueFor(session))
          .ifPresent(user -> batch.add(keysOf(user).expiringAfter(left), changes.key()));
    }
    if (logsIn || moves) {
      commitWidely(batch);
    } else {
      batch.commit();
    }
    session.saved(changes, next);
    CursorFilter.current().ifPresent(visit -> visit.ids.put(changes.key(), session.getId()));
  }

  private void end(
      AtomicBatch batch, String key, SessionState ended, Optional<Versioned<SessionState>> read) {
    ParleyMap<SessionState> lasting =
        sessions(parley)
            .expiringAfter(Duration.ofMillis(Math.max(0, ended.end() - now())).plus(CLOCK_MARGIN));
    if (read.isPresent()) {
      batch.put(lasting, key, ended, read.get().version());
    } else {
      batch.put(lasting, key, ended);
    }
  }

  /** A login or logout should outlast its node, but must also work in a split. */
  private void commitWidely(AtomicBatch batch) {
    try {
      batch.level(majority).commit();
    } catch (NotReplicatedException e) {
      LOG.log(System.Logger.Level.DEBUG, "A session has not reached a majority yet", e);
    }
  }

  @Override
  public void deleteById(String id) {
    String key = Handles.keyOf(id);
    observation("delete")
        .observe(
            () -> {
              // The session may be at other nodes only.
              SessionState state =
                  sessions(parley)
                      .get(key)
                      .map(Versioned::value)
                      .orElseGet(
                          () -> SessionState.begun(now(), options.lifetime(), Duration.ZERO));
              AtomicBatch batch = parley.batch();
              end(batch, key, state.ended(SessionState.Status.LOGGED_OUT), Optional.empty());
              commitWidely(batch);
            });
    sendCursor();
  }

  private void sendCursor() {
    CursorFilter.current().ifPresent(visit -> visit.sendCursor(parley.cursor()));
  }

  /** A key stays in a user's set until it expires, so each session is checked. */
  @Override
  public Map<String, LoadedSession> findByIndexNameAndIndexValue(String index, String user) {
    Map<String, LoadedSession> found = new LinkedHashMap<>();
    if (index.equals(PRINCIPAL_NAME_INDEX_NAME)) {
      Map<String, String> known = CursorFilter.current().map(visit -> visit.ids).orElse(Map.of());
      observation("search")
          .observe(() -> sessions(parley).getAll(keysOf(user).members()))
          .forEach(
              (key, read) ->
                  load(known.getOrDefault(key, handles.of(key)), key, read.value())
                      .filter(session -> user.equals(USER.resolveIndexValueFor(session)))
                      .ifPresent(session -> found.put(session.getId(), session)));
    }
    return found;
  }
}
