package io.parley.archive;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An archive in memory. Thread-safe; hooks run outside its lock and may use it. */
public final class MemoryObjects implements ObjectStore {
  /** A method of the store. */
  public enum Call {
    CHECK,
    GET,
    PUT,
    DELETE,
    LIST
  }

  private static final Pattern KEY = Pattern.compile("[\\w.~-]+(/[\\w.~-]+)*");

  private final ConcurrentSkipListMap<String, Stored> objects = new ConcurrentSkipListMap<>();
  private final Map<Call, Long> calls = new ConcurrentHashMap<>();

  /** Every call fails. */
  public volatile boolean down;

  /** Every upload fails. */
  public volatile boolean full;

  /** Gets each call and its key or prefix. If it throws, the call has no effect. */
  public volatile BiConsumer<Call, String> before = (call, key) -> {};

  /** If it throws, the call has had its effect and the response is lost. */
  public volatile BiConsumer<Call, String> after = (call, key) -> {};

  /** Returns what is stored for an upload. It may change the array. */
  public volatile BiFunction<String, byte[], byte[]> upload = (key, bytes) -> bytes;

  @Override
  public String name() {
    return "memory";
  }

  @Override
  public void check() {
    call(Call.CHECK, "", () -> true);
  }

  @Override
  public Optional<Stored> get(String key) {
    return call(
        Call.GET,
        key,
        () ->
            Optional.ofNullable(objects.get(key))
                .map(one -> new Stored(one.bytes().clone(), one.tag())));
  }

  @Override
  public boolean put(String key, byte[] bytes, @Nullable String tag) {
    if (!KEY.matcher(key).matches() || bytes.length > MAX_BYTES) {
      throw new AssertionError("no store takes " + bytes.length + " bytes as " + key);
    }
    return call(
        Call.PUT,
        key,
        () -> {
          if (full) {
            throw unavailable("it is full");
          }
          return replace(key, upload.apply(key, bytes.clone()), tag);
        });
  }

  private synchronized boolean replace(String key, byte[] bytes, @Nullable String tag) {
    Stored old = objects.get(key);
    if (!Objects.equals(tag, old == null ? null : old.tag())) {
      return false;
    }
    set(key, bytes);
    return true;
  }

  @Override
  public void delete(String key) {
    call(Call.DELETE, key, () -> remove(key));
  }

  @Override
  public List<String> list(String prefix, String afterKey, int max) {
    return call(
        Call.LIST,
        prefix,
        () ->
            objects.tailMap(prefix).keySet().stream()
                .takeWhile(key -> key.startsWith(prefix))
                .filter(key -> key.compareTo(afterKey) > 0)
                .limit(max)
                .toList());
  }

  private <T> T call(Call call, String key, Supplier<T> effect) {
    calls.merge(call, 1L, Long::sum);
    before.accept(call, key);
    if (down) {
      throw unavailable("it is down");
    }
    T result = effect.get();
    after.accept(call, key);
    return result;
  }

  /** For hooks to throw. */
  public ArchiveException unavailable(String problem) {
    return new ArchiveException(ArchiveException.Kind.UNAVAILABLE, name(), problem, null);
  }

  /** Failed calls count too. */
  public long calls(Call call) {
    return calls.getOrDefault(call, 0L);
  }

  // ---- past the faults and hooks ----

  /** A live view. Do not change the arrays. */
  public NavigableMap<String, Stored> contents() {
    return Collections.unmodifiableNavigableMap(objects);
  }

  /** Equal contents have equal tags, as in S3. */
  public synchronized void set(String key, byte[] bytes) {
    objects.put(key, new Stored(bytes.clone(), UUID.nameUUIDFromBytes(bytes).toString()));
  }

  public synchronized boolean remove(String key) {
    return objects.remove(key) != null;
  }
}
