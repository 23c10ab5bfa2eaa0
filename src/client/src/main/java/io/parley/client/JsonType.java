package io.parley.client;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.stream.Stream;

/**
 * Names a generic type for {@link Codec#json(JsonType)}, which a class literal cannot do. Create an
 * anonymous subclass, because Java keeps the type argument of a superclass at run time:
 *
 * <pre>{@code
 * Codec<List<Item>> items = Codec.json(new JsonType<List<Item>>() {});
 * }</pre>
 *
 * @param <T> the type of the values
 * @since 1.2.0
 */
public abstract class JsonType<T> {
  private final Type type;

  /**
   * Takes the type from the declaration of the direct subclass.
   *
   * @throws IllegalArgumentException if the type argument is missing, or has a type variable
   */
  protected JsonType() {
    if (!(getClass().getGenericSuperclass() instanceof ParameterizedType superclass)
        || !superclass.getRawType().equals(JsonType.class)) {
      throw new IllegalArgumentException(
          "JsonType: got %s, want a direct subclass with a type argument, such as new JsonType<List<Item>>() {}"
              .formatted(getClass().getName()));
    }
    type = superclass.getActualTypeArguments()[0];
    if (hasVariable(type)) {
      // JSON-B would decode maps in place of the unknown class, and the caller's cast would fail
      // much later.
      throw new IllegalArgumentException(
          "JsonType: %s has a type variable, whose class is unknown at run time. Create the JsonType where the class is known"
              .formatted(type.getTypeName()));
    }
  }

  private static boolean hasVariable(Type type) {
    if (type instanceof ParameterizedType generic) {
      return Stream.of(generic.getActualTypeArguments()).anyMatch(JsonType::hasVariable);
    }
    if (type instanceof WildcardType wildcard) {
      return Stream.of(wildcard.getUpperBounds()).anyMatch(JsonType::hasVariable);
    }
    if (type instanceof GenericArrayType array) {
      return hasVariable(array.getGenericComponentType());
    }
    return type instanceof TypeVariable<?>;
  }

  /** Returns the type argument, by which {@code T} is known at run time. */
  final Type type() {
    return type;
  }

  /** Returns the class loader of the subclass, which sees every class that the type names. */
  final ClassLoader loader() {
    return getClass().getClassLoader();
  }
}
