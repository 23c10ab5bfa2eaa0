package io.parley.spring.internal.cache;

import io.micrometer.observation.ObservationRegistry;
import io.parley.client.Parley;
import io.parley.spring.ParleyProperties;
import io.parley.spring.internal.bytes.Serialization;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/** Creates each cache when it is first used. Thread-safe. */
public final class ParleyCacheManager implements CacheManager {
  final Parley parley;
  final String namespace;
  final ParleyProperties.Caches properties;
  final Serialization serialization;
  final ObservationRegistry observations;
  private final Binder binder;
  private final Map<String, Cache> caches = new ConcurrentHashMap<>();

  public ParleyCacheManager(
      Parley parley,
      String namespace,
      ParleyProperties.Caches properties,
      Binder binder,
      Serialization serialization,
      ObservationRegistry observations) {
    this.parley = parley;
    this.namespace = namespace;
    this.properties = properties;
    this.binder = binder;
    this.serialization = serialization;
    this.observations = observations;
    binder
        .bind("spring.cache.cache-names", Bindable.listOf(String.class))
        .ifBound(names -> names.forEach(this::getCache));
  }

  @Override
  public Cache getCache(String name) {
    return caches.computeIfAbsent(name, _ -> new ParleyCache(this, name, timeToLive(name)));
  }

  private Duration timeToLive(String name) {
    // Only the binder knows how a variable spells a name, and only the map has one in brackets.
    var property = ConfigurationPropertyName.adapt("parley.cache.time-to-live." + name, '.');
    return Optional.ofNullable(
            binder
                .bind(property, Bindable.of(Duration.class))
                .orElse(properties.timeToLive().get(name)))
        .or(() -> Optional.ofNullable(properties.defaultTimeToLive()))
        .filter(Duration::isPositive)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "The cache %s needs a time to live above 0, because an eviction cannot cross a split. Set parley.cache.time-to-live.%1$s or parley.cache.default-time-to-live"
                        .formatted(name)));
  }

  @Override
  public Collection<String> getCacheNames() {
    return Set.copyOf(caches.keySet());
  }
}
