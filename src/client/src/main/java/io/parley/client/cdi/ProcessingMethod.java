package io.parley.client.cdi;

import io.parley.client.Entry;
import io.parley.client.EventChange;
import io.parley.client.Parley;
import io.parley.client.Partition;
import io.parley.client.Processor;
import io.parley.client.ProcessorBuilder;
import io.parley.client.State;
import io.parley.text.internal.DurationText;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/**
 * A bean's {@link Processes} method. Its errors are {@link IllegalArgumentException}s that name it.
 */
record ProcessingMethod(Class<?> beanClass, Method method, Processes options) {
  /**
   * Returns false if another annotated method overrides this one. Containers report both methods.
   */
  static boolean isInEffect(Class<?> beanClass, Method method) {
    return Stream.of(beanClass.getMethods())
        .filter(
            one ->
                one.getName().equals(method.getName())
                    && Arrays.equals(one.getParameterTypes(), method.getParameterTypes()))
        .allMatch(one -> one.equals(method) || !one.isAnnotationPresent(Processes.class));
  }

  /** Checks the declaration without running the application's code. */
  void check(Set<Type> beanTypes, Set<ProcessingMethod> others) {
    if (!(takes(Entry.class) || takes(EventChange.class))
        || !Modifier.isPublic(method.getModifiers())
        || method.getReturnType() != void.class) {
      throw error(
          "want a public void method that takes an Entry and a Partition, or an EventChange and a Partition",
          null);
    }
    if (!beanTypes.contains(beanClass)) {
      throw error("the class must be one of the bean's types; an EJB needs @LocalBean", null);
    }
    for (Field field : stateFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        throw error("the State field " + field.getName() + " must be static", null);
      }
    }
    for (ProcessingMethod other : others) {
      if (other.beanClass.equals(beanClass)) {
        throw error(
            "the bean's states already belong to " + other + "; use a bean for each group", null);
      }
      if (other.options.group().equals(options.group())) {
        throw error(
            "%s has the group \"%s\" too, so each would miss entries"
                .formatted(other, options.group()),
            null);
      }
    }
  }

  @SuppressWarnings("BanJNDI") // The name is the application's own.
  Executor executor() {
    Object found;
    try {
      found = InitialContext.doLookup(options.executor());
    } catch (NamingException e) {
      throw error("the server has no executor " + options.executor(), e);
    }
    if (found instanceof Executor executor) {
      return executor;
    }
    if (found instanceof ThreadFactory threads) {
      return task -> threads.newThread(task).start();
    }
    throw error(
        "executor: got " + options.executor() + ", want a managed executor or thread factory",
        null);
  }

  /** Checks the options, and returns what starts the processor. Neither needs a node. */
  Supplier<Processor> prepare(Parley parley, Executor executor, BeanCalls bean) {
    method.setAccessible(true); // Its class need not be public.
    try {
      ProcessorBuilder builder =
          parley.processor(options.group()).streams(options.streams()).executor(executor);
      for (Field field : stateFields()) {
        builder.states(state(field));
      }
      if (!options.checkpointInterval().isEmpty()) {
        builder.checkpointInterval(checkpointInterval());
      }
      if (method.isAnnotationPresent(FromNow.class)) {
        builder.fromNow();
      }
      if (method.isAnnotationPresent(IncludeAbsent.class)) {
        builder.includeAbsent();
      }
      if (method.isAnnotationPresent(SkipCorrections.class)) {
        builder.skipCorrections();
      }
      if (method.isAnnotationPresent(SkipExpired.class)) {
        builder.skipExpired();
      }
      if (Processes.Configurer.class.isAssignableFrom(beanClass)) {
        bean.call(
            Processes.Configurer.class.getMethod("configure", ProcessorBuilder.class), builder);
      }
      if (takes(EventChange.class)) {
        return () ->
            builder
                .withCorrections()
                .startInBackground((change, partition) -> bean.call(method, change, partition));
      }
      return () ->
          builder.startInBackground((entry, partition) -> bean.call(method, entry, partition));
    } catch (ExceptionInInitializerError e) {
      throw error("a static field failed with " + e.getCause(), e);
    } catch (Exception e) {
      throw error(Objects.requireNonNullElse(e.getMessage(), e.toString()), e);
    }
  }

  private boolean takes(Class<?> first) {
    return List.of(method.getParameterTypes()).equals(List.of(first, Partition.class));
  }

  private List<Field> stateFields() {
    return Stream.<Class<?>>iterate(beanClass, Objects::nonNull, Class::getSuperclass)
        .flatMap(type -> Stream.of(type.getDeclaredFields()))
        .filter(field -> field.getType() == State.class)
        .toList();
  }

  private static State<?> state(Field field) throws IllegalAccessException {
    field.setAccessible(true);
    if (field.get(null) instanceof State<?> state) {
      return state;
    }
    throw new IllegalArgumentException(field.getName() + ": got null, want a State");
  }

  private Duration checkpointInterval() {
    try {
      return DurationText.parse(options.checkpointInterval(), DurationText.TIMEOUT).longest();
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("checkpointInterval: " + e.getMessage(), e);
    }
  }

  private IllegalArgumentException error(String problem, @Nullable Throwable cause) {
    return new IllegalArgumentException("@Processes " + this + ": " + problem, cause);
  }

  @Override
  public String toString() {
    return beanClass.getName() + "." + method.getName();
  }
}
