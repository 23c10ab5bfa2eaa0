package io.parley.spring.internal.cache;

import io.parley.spring.internal.bytes.Hashes;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.SerializationUtils;

/**
 * Turns any object into a key of a map, which is the same in every JVM. Neither {@code toString}
 * nor the serialized form would do. The first may be equal for different objects, and the second
 * may differ for equal ones, so that an eviction would miss.
 */
final class CacheKeys {
  private static final int MAX_DEPTH = 32;

  private CacheKeys() {}

  /**
   * @throws IllegalArgumentException if the object refers to itself, or its content is hidden
   */
  static String of(Object key) {
    return Hashes.of(text(key, 0));
  }

  private static String text(@Nullable Object key, int depth) {
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException(
          "The cache's key refers to itself, or is nested too deeply. Name a simpler one, such as an id, with @Cacheable(key = ...)");
    }
    // A subclass of a collection may have fields that tell its objects apart.
    return key instanceof Collection || key instanceof Map || key instanceof Map.Entry
        ? plain(key, depth) + tagged("fields", fields(key, depth, CacheKeys::isAdded))
        : plain(key, depth);
  }

  private static String plain(@Nullable Object key, int depth) {
    return switch (key) {
      case null -> tagged("null", "");
      case String _, Integer _, Long _, Boolean _, Class<?> _, Method _, Charset _ ->
          tagged(key.getClass().getName(), key.toString());
      case Path path -> tagged("path", path.toString());
      case Enum<?> constant -> tagged(constant.getDeclaringClass().getName(), constant.name());
      case Optional<?> optional -> tagged("optional", texts(optional.stream(), depth));
      case Map<?, ?> map -> tagged("map", unordered(map.entrySet(), depth));
      case Map.Entry<?, ?> entry ->
          tagged("entry", texts(Stream.of(entry.getKey(), entry.getValue()), depth));
      case Set<?> set -> tagged("set", unordered(set, depth));
      case Collection<?> list -> tagged("list", texts(list.stream(), depth));
      default -> tagged(key.getClass().getName(), content(key, depth));
    };
  }

  private static String content(Object key, int depth) {
    Class<?> type = key.getClass();
    if (type.isArray()) {
      return texts(
          IntStream.range(0, Array.getLength(key)).mapToObj(i -> Array.get(key, i)), depth);
    }
    // The JDK hides the fields of its values, such as dates, but serializes equal ones alike.
    if (type.getName().startsWith("java.") && key instanceof Serializable) {
      return Hashes.text(Objects.requireNonNull(SerializationUtils.serialize(key)));
    }
    return fields(key, depth, CacheKeys::isContent);
  }

  private static String fields(Object key, int depth, ReflectionUtils.FieldFilter wanted) {
    Class<?> type = key.getClass();
    StringBuilder fields = new StringBuilder();
    try {
      ReflectionUtils.doWithFields(
          type,
          field -> {
            ReflectionUtils.makeAccessible(field);
            fields.append(tagged(field.getName(), text(field.get(key), depth + 1)));
          },
          wanted);
    } catch (InaccessibleObjectException e) {
      throw new IllegalArgumentException(
          "The cache's key has an object of %s, whose content is hidden. Name another key with @Cacheable(key = ...)"
              .formatted(type.getName()),
          e);
    }
    return fields.toString();
  }

  /** A collection's transient fields hold its elements, or views of them. */
  private static boolean isAdded(Field field) {
    return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
        && !field.getDeclaringClass().getName().startsWith("java.");
  }

  /** A stored hash code may differ between JVMs. */
  private static boolean isContent(Field field) {
    int modifiers = field.getModifiers();
    return !Modifier.isStatic(modifiers)
        && !(Modifier.isTransient(modifiers) && field.getName().startsWith("hash"));
  }

  private static String texts(Stream<?> items, int depth) {
    return items.map(item -> text(item, depth + 1)).collect(Collectors.joining());
  }

  private static String unordered(Set<?> items, int depth) {
    return items.stream().map(item -> text(item, depth + 1)).sorted().collect(Collectors.joining());
  }

  /** The length keeps a text from being taken for several. */
  private static String tagged(String tag, String text) {
    return tag + " " + text.length() + " " + text;
  }
}
