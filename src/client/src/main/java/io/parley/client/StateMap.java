package io.parley.client;

import io.parley.client.internal.json.CheckingCodec;
import io.parley.client.internal.state.StateTable;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A handler's view of one state. All changes go through the partition's undo log. */
final class StateMap<T> extends AbstractMap<String, T> {
  private final PartitionStates partition;
  private final StateTable table;
  private final Codec<T> codec;

  StateMap(PartitionStates partition, StateTable table, Codec<T> codec) {
    this.partition = partition;
    this.table = table;
    this.codec = codec;
  }

  private StateTable table() {
    partition.requireHandling();
    return table;
  }

  @Override
  public int size() {
    return table().keys().size();
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return table().keys().contains(key);
  }

  @Override
  public @Nullable T get(@Nullable Object key) {
    byte[] value = key instanceof String text ? table().get(text) : null;
    return value == null ? null : codec.decode(value);
  }

  @Override
  public @Nullable T put(String key, T value) {
    T before = get(Objects.requireNonNull(key, "key"));
    byte[] encoded = CheckingCodec.encodeReadable(Objects.requireNonNull(value, "value"), codec);
    partition.set(table, key, Objects.requireNonNull(encoded, "encoded value"));
    return before;
  }

  @Override
  public @Nullable T remove(@Nullable Object key) {
    T before = get(key);
    if (key instanceof String text) {
      partition.set(table, text, null);
    }
    return before;
  }

  @Override
  public Set<Map.Entry<String, T>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return StateMap.this.size();
      }

      @Override
      public Iterator<Map.Entry<String, T>> iterator() {
        return new Entries();
      }
    };
  }

  /** Runs over a copy of the keys, because a value that changes its length is inserted again. */
  private final class Entries implements Iterator<Map.Entry<String, T>> {
    private final Iterator<String> keys = List.copyOf(table().keys()).iterator();
    private @Nullable String current;

    @Override
    public boolean hasNext() {
      return keys.hasNext();
    }

    @Override
    public Map.Entry<String, T> next() {
      String key = keys.next();
      T value = get(key);
      if (value == null) {
        throw new ConcurrentModificationException(
            "\"" + key + "\" was removed during the iteration");
      }
      current = key;
      return new SimpleEntry<>(key, value) {
        private static final long serialVersionUID = 1;

        @Override
        public T setValue(T next) {
          put(getKey(), next);
          return super.setValue(next);
        }
      };
    }

    @Override
    public void remove() {
      if (current == null) {
        throw new IllegalStateException("Call next() before remove()");
      }
      partition.set(table(), current, null);
      current = null;
    }
  }
}
