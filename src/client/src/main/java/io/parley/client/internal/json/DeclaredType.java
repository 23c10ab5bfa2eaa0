package io.parley.client.internal.json;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The type as which JSON-B reads a value, without variables and wildcards.
 *
 * @param arguments the type arguments, or the type of an array's elements
 * @param isExact whether every value of this type comes back as it was, so that none needs a look
 */
record DeclaredType(Class<?> raw, List<DeclaredType> arguments, boolean isExact) {
  static final DeclaredType OBJECT = new DeclaredType(Object.class, List.of(), false);

  private static final Set<Class<?>> SCALARS =
      Set.of(
          String.class,
          Boolean.class,
          Character.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigInteger.class,
          BigDecimal.class,
          OptionalInt.class,
          OptionalLong.class,
          OptionalDouble.class,
          UUID.class,
          URI.class,
          Date.class,
          Instant.class,
          Duration.class,
          Period.class,
          LocalDate.class,
          LocalTime.class,
          LocalDateTime.class,
          OffsetTime.class,
          OffsetDateTime.class,
          ZonedDateTime.class,
          ZoneId.class,
          ZoneOffset.class);

  /** These have no state besides their elements, unlike a sorted set with its comparator. */
  private static final Set<Class<?>> CONTAINERS =
      Set.of(
          Optional.class,
          Collection.class,
          List.class,
          ArrayList.class,
          LinkedList.class,
          Set.class,
          HashSet.class,
          LinkedHashSet.class,
          Map.class,
          HashMap.class,
          LinkedHashMap.class);

  private static final Set<Class<?>> KEYS =
      Set.of(String.class, Integer.class, Long.class, UUID.class);

  /**
   * @param owner the type whose property this is. A variable that it does not bind counts as {@code
   *     Object}
   */
  static DeclaredType of(Type type, DeclaredType owner) {
    return switch (type) {
      case Class<?> array when array.isArray() -> arrayOf(of(array.getComponentType(), owner));
      case Class<?> raw -> new DeclaredType(raw, List.of(), isScalar(raw));
      case GenericArrayType array -> arrayOf(of(array.getGenericComponentType(), owner));
      case ParameterizedType generic ->
          generic(
              (Class<?>) generic.getRawType(),
              Stream.of(generic.getActualTypeArguments()).map(one -> of(one, owner)).toList());
      case WildcardType wildcard -> of(wildcard.getUpperBounds()[0], owner);
      case TypeVariable<?> variable ->
          owner.argument(List.of(owner.raw.getTypeParameters()).indexOf(variable));
      default -> OBJECT;
    };
  }

  private static boolean isScalar(Class<?> raw) {
    return raw.isPrimitive()
        || raw.isEnum()
        || SCALARS.contains(raw)
        || raw.getPackageName().equals("jakarta.json");
  }

  private static DeclaredType arrayOf(DeclaredType element) {
    return new DeclaredType(element.raw.arrayType(), List.of(element), element.isExact);
  }

  private static DeclaredType generic(Class<?> raw, List<DeclaredType> arguments) {
    return new DeclaredType(
        raw, arguments, dependsOnElementsOnly(raw, arguments) && arguments.getLast().isExact);
  }

  private static boolean dependsOnElementsOnly(Class<?> raw, List<DeclaredType> arguments) {
    return !arguments.isEmpty()
        && (raw.isArray() || CONTAINERS.contains(raw))
        && (!Map.class.isAssignableFrom(raw) || arguments.getFirst().isExactKey());
  }

  /** Whether it is exact, or made of records that have since turned out to be. */
  boolean isKnownExact() {
    return isExact
        || (raw.isRecord()
            ? ValueClass.of(raw).isExact
            : dependsOnElementsOnly(raw, arguments) && arguments.getLast().isKnownExact());
  }

  /** A type argument; {@code Object} if there is none at this index. */
  DeclaredType argument(int index) {
    return index >= 0 && index < arguments.size() ? arguments.get(index) : OBJECT;
  }

  /** Whether a value of this type comes back as it was if its elements do. */
  boolean isContainer() {
    return raw.isArray() || CONTAINERS.contains(raw);
  }

  /** Whether a map's keys of this type come back as they were. */
  boolean isExactKey() {
    return raw.isEnum() || KEYS.contains(raw);
  }

  /** Whether JSON-B reads this type as maps, lists, strings, numbers and booleans. */
  boolean isUntyped() {
    return raw == Object.class;
  }
}
