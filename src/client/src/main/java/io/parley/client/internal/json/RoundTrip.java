package io.parley.client.internal.json;

import io.parley.client.internal.json.ValueClass.Property;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that one value, which JSON-B has written, comes back as it was. JSON-B itself passes over
 * whatever it cannot write or read without a word.
 *
 * <p>The sure way is a <b>trial</b>, which decodes the JSON and looks for a {@link Difference}.
 * That costs more than the writing, so a walk through the value first decides whether it is needed.
 * It is not if each object has its declared class, that class is {@linkplain ValueClass plain}, and
 * an earlier instance has passed a trial. The walk skips the properties whose type says enough, so
 * a record of strings and numbers takes one look at its class.
 */
final class RoundTrip {
  private final Object root;

  /** Whether only a trial can tell if the value comes back. */
  private boolean doubtful;

  /** Whether it has an object that JSON-B cannot make from the declared type alone. */
  private boolean oneWay;

  /** Whether it has a number that comes back as a {@link BigDecimal}, and is none. */
  private boolean widened;

  /** The objects whose classes are not plain, or have yet to pass a trial. */
  private @Nullable Set<Object> unproven;

  private RoundTrip(Object root) {
    this.root = root;
  }

  /**
   * Refuses a value whose JSON has what it excludes, or would be read as another value.
   *
   * @param mustRead whether to refuse JSON that is complete, but that the declared type cannot
   *     read. That is right for a stored value, whereas an event is often meant for other readers
   * @throws IllegalArgumentException naming the cause
   */
  static void check(Object value, DeclaredType type, boolean mustRead, Supplier<?> decode) {
    RoundTrip trip = new RoundTrip(value);
    trip.walk(value, type);
    if (mustRead ? trip.oneWay || trip.widened || trip.doubtful : trip.doubtful && !trip.oneWay) {
      trip.trial(mustRead, decode);
    }
  }

  private void walk(@Nullable Object value, DeclaredType type) {
    if (value == null || type.isKnownExact()) {
      return;
    }
    switch (value) {
      case Collection<?> elements -> {
        doubtful |= !type.isContainer() && !type.isUntyped();
        elements.forEach(element -> walk(element, type.argument(0)));
      }
      case Map<?, ?> map -> walkMap(map, type);
      case Object[] elements -> {
        oneWay |= !type.isContainer();
        for (Object element : elements) {
          walk(element, type.argument(0));
        }
      }
      case Optional<?> optional -> {
        oneWay |= !type.isContainer();
        walk(optional.orElse(null), type.argument(0));
      }
      default -> {
        if (!Difference.isScalar(value)) {
          walkObject(value, type);
        } else if (type.isUntyped()) {
          oneWay |=
              !(value instanceof String || value instanceof Number || value instanceof Boolean);
          widened |= value instanceof Number && !(value instanceof BigDecimal);
        } else {
          doubtful = true;
        }
      }
    }
  }

  private void walkMap(Map<?, ?> map, DeclaredType type) {
    doubtful |= !type.isContainer() && !type.isUntyped();
    DeclaredType keys = type.argument(0);
    map.forEach(
        (key, value) -> {
          if (!(key instanceof String) && !keys.isExactKey()) {
            doubtful = true;
            oneWay |= keys.isUntyped();
            walk(key, keys);
          }
          walk(value, type.argument(1));
        });
  }

  private void walkObject(Object object, DeclaredType type) {
    ValueClass mapping = ValueClass.of(object.getClass());
    if (mapping.isConverted) {
      oneWay |= type.isUntyped();
      return;
    }
    if (mapping.refusal != null) {
      throw refusal(mapping.refusal, null);
    }
    oneWay |= object.getClass() != type.raw() || !mapping.isCreatable;
    if (!mapping.isPlain || !mapping.hasPassed) {
      doubtful = true;
      if (unproven == null) {
        unproven = Collections.newSetFromMap(new IdentityHashMap<>());
      }
      // JSON-B refuses a cycle, but a class that is not plain may hide one from it.
      if (!unproven.add(object)) {
        return;
      }
    }
    mapping.initial.forEach(
        (property, initial) -> {
          Object value = property.stored(object);
          doubtful |= Difference.isOmitted(value) && !Objects.equals(value, initial);
        });
    boolean exact = object instanceof Record && mapping.hasPassed && type.arguments().isEmpty();
    for (Property property : mapping.open) {
      DeclaredType declared = property.in(type);
      if (!declared.isKnownExact()) {
        exact = false;
        walk(property.written(object), declared);
      }
    }
    if (exact) {
      mapping.isExact = true;
    }
  }

  private void trial(boolean mustRead, Supplier<?> decode) {
    Object back;
    try {
      back = decode.get();
    } catch (RuntimeException e) {
      if (mustRead) {
        throw refusal(
            "JSON-B cannot read it back (%s). Use a record with one constructor, a class with a public constructor without parameters, or @JsonbCreator"
                .formatted(e.getMessage()),
            e);
      }
      return;
    }
    Optional<String> difference = Difference.between(root, back, mustRead);
    if (difference.isPresent()) {
      throw refusal(difference.get(), null);
    }
    if (unproven != null) {
      unproven.forEach(object -> ValueClass.of(object.getClass()).hasPassed = true);
    }
  }

  private IllegalArgumentException refusal(String why, @Nullable Throwable cause) {
    return new IllegalArgumentException(
        "This %s cannot be stored as JSON: %s".formatted(root.getClass().getTypeName(), why),
        cause);
  }
}
