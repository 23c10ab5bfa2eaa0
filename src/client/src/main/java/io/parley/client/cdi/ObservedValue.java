package io.parley.client.cdi;

import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.Stored;
import io.parley.client.Watch;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.NotificationOptions;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionPoint;
import java.lang.annotation.Annotation;
import java.lang.reflect.Member;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A value whose changes beans observe.
 *
 * @param changed a {@link Changed} of a class
 */
record ObservedValue(ParameterizedType changed, Key key) {
  /** The class of the values; null if the type is not a plain class and so has no codec. */
  static @Nullable Class<?> valueOf(Type changed) {
    return changed instanceof ParameterizedType generic
            && generic.getRawType() == Changed.class
            && generic.getActualTypeArguments()[0] instanceof Class<?> value
        ? value
        : null;
  }

  /** Starts notifying the beans. */
  Watch watch(Parley parley, BeanManager beans, NotificationOptions how) {
    Event<Object> event = event(beans);
    String name = key.value();
    Class<?> value = (Class<?>) changed.getActualTypeArguments()[0];
    if (value == BigInteger.class) {
      return parley
          .counter(name)
          .watch(now -> event.fireAsync(new Changed<>(name, Optional.of(now)), how));
    }
    return parley
        .register(name, codec(value))
        .watch(now -> event.fireAsync(new Changed<>(name, now.map(Stored::value)), how));
  }

  static Codec<?> codec(Class<?> value) {
    if (value == String.class) {
      return Codec.text();
    }
    return value == byte[].class ? Codec.bytes() : Codec.json(value);
  }

  /** Gets the event as if a bean injected it, because its type is known only at run time. */
  @SuppressWarnings("unchecked") // Only such events are fired.
  private Event<Object> event(BeanManager beans) {
    return (Event<Object>)
        beans.getInjectableReference(new EventPoint(), beans.createCreationalContext(null));
  }

  /**
   * A made-up injection point {@code @Key(name) Event<Changed<T>>}. It also serves as its own
   * generic type.
   */
  private final class EventPoint implements InjectionPoint, ParameterizedType {
    @Override
    public Type getType() {
      return this;
    }

    @Override
    public Type[] getActualTypeArguments() {
      return new Type[] {changed};
    }

    @Override
    public Type getRawType() {
      return Event.class;
    }

    @Override
    public @Nullable Type getOwnerType() {
      return null;
    }

    @Override
    public Set<Annotation> getQualifiers() {
      return Set.of(key);
    }

    @Override
    public @Nullable Bean<?> getBean() {
      return null;
    }

    @Override
    public @Nullable Member getMember() {
      return null;
    }

    @Override
    public @Nullable Annotated getAnnotated() {
      return null;
    }

    @Override
    public boolean isDelegate() {
      return false;
    }

    @Override
    public boolean isTransient() {
      return false;
    }
  }
}
