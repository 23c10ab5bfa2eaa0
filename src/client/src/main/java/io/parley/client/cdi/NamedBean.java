package io.parley.client.cdi;

import io.parley.client.Codec;
import io.parley.client.Counter;
import io.parley.client.EventLog;
import io.parley.client.Maximum;
import io.parley.client.Parley;
import io.parley.client.Register;
import io.parley.client.TypedStream;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Qualifier;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Set;

/** A counter, maximum, register or stream that some bean asks for by its name. */
record NamedBean(Type type, String name) {
  private static final Set<Type> PLAIN = Set.of(Counter.class, Maximum.class, EventLog.class);
  private static final Set<Type> GENERIC = Set.of(Register.class, TypedStream.class);

  /**
   * A second qualifier for the bean of a named {@link EventLog}. With only a name, CDI would also
   * make it a default bean, and injecting the whole log would be ambiguous.
   */
  @Qualifier
  @Retention(RetentionPolicy.RUNTIME)
  @interface OneStream {}

  /** Supplies an instance of the qualifier. */
  @OneStream
  private static final class Annotated {}

  static boolean isOffered(Type type) {
    return type instanceof ParameterizedType generic
        ? GENERIC.contains(generic.getRawType())
        : PLAIN.contains(type);
  }

  /** Adds it, unless the application has a producer of its own. */
  void addTo(AfterBeanDiscovery discovery, BeanManager beans) {
    if (!beans.getBeans(type, NamedLiteral.of(name)).isEmpty()) {
      return;
    }
    if (type instanceof ParameterizedType generic
        && !(generic.getActualTypeArguments()[0] instanceof Class<?>)) {
      // Generic values have no codec.
      discovery.addDefinitionError(
          new IllegalArgumentException(
              "%s: got %s, want a %s of a class. For a generic value, inject Parley and use Codec.json(JsonType)"
                  .formatted(name, type, ((Class<?>) generic.getRawType()).getSimpleName())));
      return;
    }
    var bean =
        discovery
            .addBean()
            .addType(type)
            .addQualifier(NamedLiteral.of(name))
            .scope(Dependent.class)
            .produceWith(others -> of(others.select(Parley.class).get()));
    if (type.equals(EventLog.class)) {
      bean.addQualifier(Annotated.class.getAnnotation(OneStream.class));
    }
  }

  private Object of(Parley parley) {
    if (type instanceof ParameterizedType generic) {
      Codec<?> codec = ObservedValue.codec((Class<?>) generic.getActualTypeArguments()[0]);
      return generic.getRawType().equals(Register.class)
          ? parley.register(name, codec)
          : parley.stream(name, codec);
    }
    if (type.equals(EventLog.class)) {
      return parley.stream(name);
    }
    return type.equals(Counter.class) ? parley.counter(name) : parley.maximum(name);
  }
}
