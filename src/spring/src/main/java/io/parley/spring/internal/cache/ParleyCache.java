package io.parley.spring.internal.cache;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.parley.client.Codec;
import io.parley.client.ParleyMap;
import io.parley.client.RefusedException;
import io.parley.client.Versioned;
import io.parley.spring.internal.bytes.Serialization;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.AbstractValueAdaptingCache;

/**
 * A cache in a map whose values expire. Reads and puts give up quickly, because the application can
 * do without them. A failed eviction is an error, because it leaves a wrong value. Thread-safe.
 */
final class ParleyCache extends AbstractValueAdaptingCache {
  private static final System.Logger LOG = System.getLogger(ParleyCache.class.getName());

  /** Outlasts a failover. */
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

  private final String name;
  private final Duration timeout;
  private final ParleyMap<byte[]> reads;
  private final ParleyMap<byte[]> writes;
  private final ParleyMap<byte[]> whole;
  private final Serialization serialization;
  private final ObservationRegistry observations;

  /** The values that this process is computing, by key. */
  private final Map<String, CompletableFuture<Optional<Object>>> loading =
      new ConcurrentHashMap<>();

  /** Keeps an outage from filling the log. */
  private final AtomicBoolean failing = new AtomicBoolean();

  ParleyCache(ParleyCacheManager manager, String name, Duration timeToLive) {
    super(true);
    String map = manager.namespace + ".cache." + name;
    this.name = name;
    this.timeout = manager.properties.timeout();
    this.reads = manager.parley.withTimeout(timeout).map(map, Codec.bytes());
    this.writes =
        manager.parley.withTimeout(WRITE_TIMEOUT).map(map, Codec.bytes()).expiringAfter(timeToLive);
    this.whole = manager.parley.map(map, Codec.bytes());
    this.serialization = manager.serialization;
    this.observations = manager.observations;
  }

  @Override
  public String getName() {
    return name;
  }

  @Override
  public Object getNativeCache() {
    return whole;
  }

  private Observation observation(String operation) {
    return Observation.createNotStarted("parley.cache", observations)
        .lowCardinalityKeyValue("cache", name)
        .lowCardinalityKeyValue("operation", operation)
        .lowCardinalityKeyValue("result", "none");
  }

  /** The stored form of a value, in which null is an object. It never fails. */
  private CompletableFuture<Optional<Object>> find(String key) {
    Observation observation = observation("get").start();
    return reads
        .getAsync(key)
        .handle(
            (read, failure) -> {
              note(observation, failure);
              Optional<Object> found =
                  failure == null ? read.flatMap(this::decoded) : Optional.empty();
              observation
                  .lowCardinalityKeyValue("result", found.isPresent() ? "hit" : "miss")
                  .stop();
              return found;
            });
  }

  private Optional<Object> decoded(Versioned<byte[]> read) {
    try {
      return Optional.of(serialization.read(read.value()));
    } catch (IOException e) {
      // The class has changed, and the next put replaces the value.
      return Optional.empty();
    }
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException
        ? Objects.requireNonNull(failure.getCause())
        : failure;
  }

  private void note(Observation observation, @Nullable Throwable failure) {
    boolean failed = failing.getAndSet(failure != null);
    if (failure != null) {
      Throwable cause = cause(failure);
      observation.error(cause);
      LOG.log(
          failed ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
          "The cache {0} is passed over: {1}",
          name,
          cause.toString());
    }
  }

  @Override
  protected @Nullable Object lookup(Object key) {
    return find(CacheKeys.of(key)).join().orElse(null);
  }

  @Override
  @SuppressWarnings("unchecked")
  public <T> @Nullable T get(Object key, Callable<T> loader) {
    Supplier<CompletableFuture<T>> load =
        () -> {
          try {
            return CompletableFuture.completedFuture(loader.call());
          } catch (Exception e) {
            throw new ValueRetrievalException(key, loader, e);
          }
        };
    String hash = CacheKeys.of(key);
    try {
      // The loader must run on the caller's thread, which may have a transaction.
      return (T)
          fromStoreValue(
              once(hash, () -> orLoad(hash, find(hash).join(), load)).join().orElseThrow());
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  @Override
  public CompletableFuture<?> retrieve(Object key) {
    return find(CacheKeys.of(key)).thenApply(found -> toValueWrapper(found.orElse(null)));
  }

  @Override
  @SuppressWarnings("unchecked")
  public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
    String hash = CacheKeys.of(key);
    return once(hash, () -> find(hash).thenCompose(found -> orLoad(hash, found, loader)))
        .thenApply(stored -> (T) fromStoreValue(stored.orElseThrow()));
  }

  /** Lets this process's concurrent callers of one key share a result. */
  private CompletableFuture<Optional<Object>> once(
      String key, Supplier<CompletableFuture<Optional<Object>>> work) {
    CompletableFuture<Optional<Object>> own = new CompletableFuture<>();
    CompletableFuture<Optional<Object>> other = loading.putIfAbsent(key, own);
    if (other != null) {
      return other;
    }
    var _ =
        CompletableFuture.completedFuture(work)
            .thenCompose(Supplier::get)
            .whenComplete(
                (result, failure) -> {
                  loading.remove(key, own);
                  var _ =
                      failure == null ? own.complete(result) : own.completeExceptionally(failure);
                });
    return own;
  }

  private <T> CompletableFuture<Optional<Object>> orLoad(
      String key, Optional<Object> found, Supplier<CompletableFuture<T>> loader) {
    return found.isPresent()
        ? CompletableFuture.completedFuture(found)
        : loader
            .get()
            .thenCompose(
                value -> store(key, value).thenApply(_ -> Optional.of(toStoreValue(value))));
  }

  @Override
  public void put(Object key, @Nullable Object value) {
    store(CacheKeys.of(key), value).join();
  }

  /** The write goes on after the timeout, because it may replace a value that is wrong now. */
  private CompletableFuture<Boolean> store(String key, @Nullable Object value) {
    byte[] bytes =
        serialization.write(toStoreValue(value), "A value of the cache \"" + name + "\"");
    Observation observation = observation("put").start();
    return writes
        .putAsync(key, bytes)
        .handle(
            (_, failure) -> {
              note(observation, failure);
              observation.stop();
              return failure != null && cause(failure) instanceof RefusedException;
            })
        // If the value is too large, the one before must not stay.
        .thenCompose(
            refused -> refused ? writes.removeAsync(key) : CompletableFuture.completedFuture(false))
        .exceptionally(_ -> false)
        .completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void evict(Object key) {
    var _ = evictIfPresent(key);
  }

  @Override
  public boolean evictIfPresent(Object key) {
    String hash = CacheKeys.of(key);
    loading.remove(hash);
    return observation("evict").observe(() -> writes.remove(hash));
  }

  @Override
  public void clear() {
    loading.clear();
    observation("clear").observe(whole::clear);
  }
}
