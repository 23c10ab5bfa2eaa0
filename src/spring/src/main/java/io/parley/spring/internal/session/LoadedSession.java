package io.parley.spring.internal.session;

import io.parley.spring.internal.bytes.Hashes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.session.Session;

/** One request's copy of a session, which finds out what the request has changed. Thread-safe. */
public final class LoadedSession implements Session {
  /**
   * What a save must write.
   *
   * @param base the state that was last read or written
   * @param storedKey the key that has it; null for a new session
   * @param key the key that must have the session afterwards
   */
  record Changes(
      SessionState base,
      @Nullable String storedKey,
      String key,
      long access,
      Optional<Duration> timeout,
      Map<String, byte[]> attributes) {
    SessionState applyTo(SessionState state, long now) {
      return state.after(now, access, timeout, attributes);
    }

    /** Whether the request has done more than use the session. */
    boolean areVisible() {
      return !key.equals(storedKey) || timeout.isPresent() || !attributes.isEmpty();
    }
  }

  private final SessionStore store;
  private final Map<String, Object> values = new HashMap<>();

  /** The bytes of the values when they were last read or written. */
  private final Map<String, byte[]> saved = new HashMap<>();

  /** The attributes that the application has had, and so may have changed in place. */
  private final Set<String> used = new HashSet<>();

  private String id;
  private String key;
  private @Nullable String storedKey;
  private SessionState base;
  private Instant access;
  private Duration timeout;
  private Duration savedTimeout;

  LoadedSession(SessionStore store, String id, String key, SessionState state) {
    this.store = store;
    this.id = id;
    this.key = key;
    this.base = state;
    this.access = Instant.ofEpochMilli(state.accessed());
    this.timeout = Duration.ofMillis(state.timeout().value());
    this.savedTimeout = timeout;
  }

  /**
   * @throws IOException if an attribute cannot be read
   */
  static LoadedSession stored(SessionStore store, String id, String key, SessionState state)
      throws IOException {
    LoadedSession session = new LoadedSession(store, id, key, state);
    session.storedKey = key;
    for (var attribute : state.attributes().entrySet()) {
      byte[] bytes = attribute.getValue().value();
      if (bytes.length > 0) {
        session.values.put(attribute.getKey(), store.serialization.read(bytes));
        session.saved.put(attribute.getKey(), bytes);
      }
    }
    return session;
  }

  synchronized Changes changes() {
    Map<String, byte[]> changed = new HashMap<>();
    for (String name : used) {
      Object value = values.get(name);
      byte[] before = saved.getOrDefault(name, SessionState.REMOVED);
      byte[] bytes = value == null ? SessionState.REMOVED : write(name, value);
      if (!Arrays.equals(bytes, before) && (value == null || !isCopy(name, bytes, before))) {
        changed.put(name, bytes);
      }
    }
    return new Changes(
        base,
        storedKey,
        key,
        access.toEpochMilli(),
        Optional.of(timeout).filter(now -> !now.equals(savedTimeout)),
        changed);
  }

  /**
   * Gives up the changes of attributes, so that the page for the error does not fail on them too.
   */
  synchronized void discardChanges() {
    used.clear();
  }

  private byte[] write(String name, Object value) {
    return store.serialization.write(value, "The session's attribute \"" + name + "\"");
  }

  /** An unchanged copy may have other bytes than its original, as with the capacity of a map. */
  private boolean isCopy(String name, byte[] bytes, byte[] original) {
    try {
      return original.length > 0
          && Arrays.equals(bytes, write(name, store.serialization.read(original)));
    } catch (IOException e) {
      return false;
    }
  }

  synchronized void saved(Changes changes, SessionState state) {
    base = state;
    storedKey = changes.key();
    saved.putAll(changes.attributes());
    savedTimeout = changes.timeout().orElse(savedTimeout);
  }

  @Override
  public synchronized String getId() {
    return id;
  }

  @Override
  public synchronized String changeSessionId() {
    id = store.ids.generate();
    key = Hashes.of(id);
    return id;
  }

  @Override
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // Spring's signature.
  public synchronized <T> @Nullable T getAttribute(String name) {
    used.add(name);
    return (T) values.get(name);
  }

  @Override
  public synchronized Set<String> getAttributeNames() {
    return new HashSet<>(values.keySet());
  }

  @Override
  public synchronized void setAttribute(String name, @Nullable Object value) {
    used.add(name);
    values.compute(name, (_, _) -> value);
  }

  @Override
  public void removeAttribute(String name) {
    setAttribute(name, null);
  }

  @Override
  public synchronized Instant getCreationTime() {
    return Instant.ofEpochMilli(base.created());
  }

  @Override
  public synchronized void setLastAccessedTime(Instant time) {
    access = time;
  }

  @Override
  public synchronized Instant getLastAccessedTime() {
    return access;
  }

  @Override
  public synchronized void setMaxInactiveInterval(Duration interval) {
    timeout = interval;
  }

  @Override
  public synchronized Duration getMaxInactiveInterval() {
    return timeout;
  }

  @Override
  public synchronized boolean isExpired() {
    long now = store.now();
    return !base.after(
            now,
            access.toEpochMilli(),
            Optional.of(timeout).filter(one -> !one.equals(savedTimeout)),
            Map.of())
        .isLive(now);
  }
}
