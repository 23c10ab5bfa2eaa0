package io.parley.client.internal.collection;

import io.parley.client.ParleyMap;
import io.parley.client.Versioned;
import io.parley.client.internal.Arguments;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** See {@link ParleyMap#asMap}. */
public final class MapView<V> extends AbstractMap<String, V> {
  private final ParleyMap<V> map;
  private final Iterable<Map.Entry<String, V>> entries;

  public MapView(ParleyMap<V> map, Iterable<Map.Entry<String, V>> entries) {
    this.map = map;
    this.entries = entries;
  }

  /** Empty for what no map can have as a key. */
  private static Optional<String> asKey(@Nullable Object key) {
    return key instanceof String text && Arguments.isElement(text)
        ? Optional.of(text)
        : Optional.empty();
  }

  private <T> Iterator<T> iterator(Function<Map.Entry<String, V>, T> convert) {
    return PagedSet.removing(entries.iterator(), convert, entry -> map.remove(entry.getKey()));
  }

  @Override
  public int size() {
    return PagedSet.saturated(map.size());
  }

  @Override
  public boolean isEmpty() {
    return !entries.iterator().hasNext();
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return asKey(key).filter(map::containsKey).isPresent();
  }

  @Override
  public @Nullable V get(@Nullable Object key) {
    return asKey(key).flatMap(map::get).map(Versioned::value).orElse(null);
  }

  @Override
  public @Nullable V put(String key, V value) {
    V before = get(key);
    map.put(key, Objects.requireNonNull(value, "value"));
    return before;
  }

  @Override
  public void putAll(Map<? extends String, ? extends V> values) {
    map.putAll(Map.<String, V>copyOf(values));
  }

  @Override
  public @Nullable V remove(@Nullable Object key) {
    V before = get(key);
    keySet().remove(key);
    return before;
  }

  @Override
  public void clear() {
    map.clear();
  }

  @Override
  public Set<String> keySet() {
    return new Part<>(Map.Entry::getKey) {
      @Override
      public boolean contains(@Nullable Object key) {
        return containsKey(key);
      }

      @Override
      public boolean remove(@Nullable Object key) {
        return asKey(key).filter(map::remove).isPresent();
      }
    };
  }

  @Override
  public Set<Map.Entry<String, V>> entrySet() {
    return new Part<Map.Entry<String, V>>(WritableEntry::new) {
      @Override
      public boolean contains(@Nullable Object other) {
        return other instanceof Map.Entry<?, ?> entry
            && asKey(entry.getKey())
                .flatMap(map::get)
                .filter(read -> Objects.equals(read.value(), entry.getValue()))
                .isPresent();
      }

      @Override
      public boolean remove(@Nullable Object other) {
        return other instanceof Map.Entry<?, ?> entry
            && contains(entry)
            && keySet().remove(entry.getKey());
      }
    };
  }

  @Override
  public Collection<V> values() {
    return new AbstractCollection<>() {
      @Override
      public int size() {
        return MapView.this.size();
      }

      @Override
      public Iterator<V> iterator() {
        return MapView.this.iterator(Map.Entry::getValue);
      }

      @Override
      public Spliterator<V> spliterator() {
        return Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED);
      }

      @Override
      public void clear() {
        map.clear();
      }
    };
  }

  /** The keys or the entries. */
  private abstract class Part<T> extends PagedSet<T> {
    private final Function<Map.Entry<String, V>, T> convert;

    Part(Function<Map.Entry<String, V>, T> convert) {
      this.convert = convert;
    }

    @Override
    public int size() {
      return MapView.this.size();
    }

    @Override
    public Iterator<T> iterator() {
      return MapView.this.iterator(convert);
    }

    @Override
    public void clear() {
      map.clear();
    }
  }

  private final class WritableEntry extends SimpleEntry<String, V> {
    WritableEntry(Map.Entry<String, V> read) {
      super(read);
    }

    @Override
    public V setValue(V value) {
      map.put(getKey(), Objects.requireNonNull(value, "value"));
      return super.setValue(value);
    }
  }
}
