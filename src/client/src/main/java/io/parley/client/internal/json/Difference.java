package io.parley.client.internal.json;

import io.parley.client.internal.json.ValueClass.Property;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a value with what JSON-B has read back. It goes field by field, because a class may have
 * no {@code equals}, or one that compares only an id. Collections may come back as other
 * implementations. A description never has a value in it, because that may be secret.
 */
final class Difference {
  /**
   * @param field the innermost field that has the difference, if any
   */
  private record Found(@Nullable Property field, String what) {}

  private static final Found CHANGED =
      new Found(
          null,
          "comes back changed. Check its getter, its setter and the constructor, or give it a @JsonbTypeAdapter");

  private static final Found FILLED =
      new Found(
          null,
          "is null or empty, which JSON-B omits, so it comes back with its initial value. Add @JsonbNillable, or change the initial value");

  private static final ClassValue<Boolean> SCALAR =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return ValueClass.isJdk(type)
              || type.isArray()
              || Enum.class.isAssignableFrom(type)
              || Stream.of(type.getInterfaces())
                  .anyMatch(one -> one.getPackageName().equals("jakarta.json"));
        }
      };

  /** The objects that are being compared. Fields that JSON-B does not write may form a cycle. */
  private final Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>());

  private final boolean numberClassCounts;

  private Difference(boolean numberClassCounts) {
    this.numberClassCounts = numberClassCounts;
  }

  /**
   * Describes the first difference, with its remedy.
   *
   * @param numberClassCounts whether an equal number of another class is a difference
   */
  static Optional<String> between(Object value, @Nullable Object back, boolean numberClassCounts) {
    return Optional.ofNullable(new Difference(numberClassCounts).compare(value, back))
        .map(found -> Objects.toString(found.field(), "it") + " " + found.what());
  }

  /** Whether a value that is no container is compared as a whole, and not by its fields. */
  static boolean isScalar(Object value) {
    return SCALAR.get(value.getClass());
  }

  /** Whether JSON-B leaves out a property with this value. */
  static boolean isOmitted(@Nullable Object value) {
    return switch (value) {
      case null -> true;
      case Optional<?> optional -> optional.isEmpty();
      case OptionalInt optional -> optional.isEmpty();
      case OptionalLong optional -> optional.isEmpty();
      case OptionalDouble optional -> optional.isEmpty();
      default -> false;
    };
  }

  @SuppressWarnings("ReferenceEquality") // An object that both share needs no comparison.
  private @Nullable Found compare(@Nullable Object original, @Nullable Object decoded) {
    Object value = original instanceof Optional<?> optional ? optional.orElse(null) : original;
    Object back = decoded instanceof Optional<?> optional ? optional.orElse(null) : decoded;
    if (isOmitted(original)) {
      return Objects.equals(original, decoded) || (original == null && isOmitted(decoded))
          ? null
          : FILLED;
    } else if (value == null || value == back) {
      return null;
    } else if (back == null) {
      return CHANGED;
    } else if (!path.add(value)) {
      return null;
    }
    Found found = compareContents(value, back);
    path.remove(value);
    return found;
  }

  private @Nullable Found compareContents(Object value, Object back) {
    if (value instanceof Collection<?> elements && back instanceof Collection<?> read) {
      return read instanceof Set && !(read instanceof SortedSet)
          ? inAnyOrder(elements, read, element -> element)
          : inOrder(elements, read);
    } else if (value instanceof Map<?, ?> map && back instanceof Map<?, ?> read) {
      return map instanceof SortedMap && read instanceof SortedMap
          ? inOrder(pairs(map), pairs(read))
          : inAnyOrder(pairs(map), pairs(read), List::getFirst);
    } else if (value instanceof Object[] elements && back instanceof Object[] read) {
      return inOrder(Arrays.asList(elements), Arrays.asList(read));
    } else if (isScalar(value) && isSame(value, back)) {
      return null;
    } else if (value.getClass() != back.getClass()) {
      return new Found(
          null,
          "has a %s, which comes back as a %s. Declare the exact type, with a JsonType if it is generic, or give the declared class a @JsonbTypeInfo"
              .formatted(value.getClass().getTypeName(), back.getClass().getTypeName()));
    }
    return isScalar(value) ? CHANGED : byFields(value, back);
  }

  private @Nullable Found byFields(Object value, Object back) {
    ValueClass mapping = ValueClass.of(value.getClass());
    for (Property field : mapping.isConverted ? List.<Property>of() : mapping.state) {
      Found found =
          field.isReadable()
              ? compare(field.stored(value), field.stored(back))
              : value.equals(back) ? null : CHANGED;
      if (found != null) {
        String flaw = field.flaw();
        if (flaw != null) {
          return new Found(field, flaw);
        }
        return found.field() == null ? new Found(field, found.what()) : found;
      }
    }
    return null;
  }

  private static List<List<?>> pairs(Map<?, ?> map) {
    return map.entrySet().stream()
        .<List<?>>map(entry -> Arrays.asList(entry.getKey(), entry.getValue()))
        .toList();
  }

  private @Nullable Found inOrder(Collection<?> elements, Collection<?> read) {
    Found found = elements.size() == read.size() ? null : CHANGED;
    Iterator<?> back = read.iterator();
    for (Iterator<?> each = elements.iterator(); found == null && each.hasNext(); ) {
      found = compare(each.next(), back.next());
    }
    return found;
  }

  /** Pairs the elements by equal keys, and searches for those whose keys have no {@code equals}. */
  private <E> @Nullable Found inAnyOrder(
      Collection<? extends E> elements, Collection<? extends E> read, Function<E, ?> key) {
    if (elements.size() != read.size()) {
      return CHANGED;
    }
    Map<Object, E> byKey = new HashMap<>();
    read.forEach(element -> byKey.put(key.apply(element), element));
    List<E> unpaired = new ArrayList<>();
    for (E element : elements) {
      if (byKey.containsKey(key.apply(element))) {
        Found found = compare(element, byKey.remove(key.apply(element)));
        if (found != null) {
          return found;
        }
      } else {
        unpaired.add(element);
      }
    }
    for (E element : unpaired) {
      Found found = CHANGED;
      for (Iterator<E> rest = byKey.values().iterator(); found != null && rest.hasNext(); ) {
        found = compare(element, rest.next());
        if (found == null) {
          rest.remove();
        }
      }
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private boolean isSame(Object value, Object back) {
    return switch (value) {
      case Number _ when back instanceof BigDecimal read ->
          (value instanceof BigDecimal || !numberClassCounts)
              && new BigDecimal(value.toString()).compareTo(read) == 0;
      case Calendar time when back instanceof Calendar read -> time.compareTo(read) == 0;
      case TimeZone zone when back instanceof TimeZone read ->
          zone.getID().equals(read.getID()) && zone.hasSameRules(read);
      // The text goes first, because a URL's equals looks up its host. It also serves the classes
      // without equals, such as AtomicLong and the locks.
      default ->
          (value.getClass() == back.getClass() && text(value).equals(text(back)))
              || Objects.deepEquals(back, value);
    };
  }

  /** The text of a value without its identity. That of an array would say nothing then. */
  private static String text(Object value) {
    return value.getClass().isArray()
        ? Arrays.deepToString(new Object[] {value})
        : value.toString().replace(Objects.toIdentityString(value), "");
  }
}
