package io.parley.client.cdi;

import io.parley.client.Codec;
import io.parley.client.Counter;
import io.parley.client.EventLog;
import io.parley.client.Maximum;
import io.parley.client.Parley;
import io.parley.client.Processor;
import io.parley.client.Register;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.NotificationOptions;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.BeforeShutdown;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.enterprise.inject.spi.ProcessProducerMethod;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * Gives beans what they ask for: a {@link Parley}, an {@link EventLog}, and by {@link Named} each
 * {@link Counter}, {@link Maximum} and {@link Register}. Notifies observers of {@link Changed}
 * values and runs {@link Consumes} and {@link Processes} methods. Containers find this extension
 * automatically.
 *
 * <p>The application has one {@link Parley}. Either one of its producer methods makes it, or it is
 * built from MicroProfile Config: {@code parley.client.nodes} (addresses, the nearest first,
 * separated by commas), {@code parley.client.user}, and {@code parley.client.password} or {@code
 * parley.client.password-file}.
 */
public class ParleyExtension implements Extension {
  private static final System.Logger LOG = System.getLogger(ParleyExtension.class.getName());

  /** A counter, maximum or register that some bean asks for. */
  private record Wanted(Type type, String name) {
    Object of(Parley parley) {
      if (type == Maximum.class) {
        return parley.maximum(name);
      }
      return type == Counter.class ? parley.counter(name) : parley.register(name, codec());
    }

    private Codec<?> codec() {
      return ObservedValue.codec((Class<?>) ((ParameterizedType) type).getActualTypeArguments()[0]);
    }

    /** Whether there is a codec for the values. Generic value types have none. */
    boolean isReadable() {
      return type == Counter.class
          || type == Maximum.class
          || (type instanceof ParameterizedType register
              && register.getActualTypeArguments()[0] instanceof Class<?>);
    }
  }

  private record Consuming(Bean<?> bean, Method method) {}

  private final Set<Wanted> all = new LinkedHashSet<>();
  private final Set<ObservedValue> observed = new LinkedHashSet<>();
  private final List<Consuming> consuming = new ArrayList<>();
  private final Map<ProcessingMethod, Bean<?>> processing = new LinkedHashMap<>();
  private final List<AutoCloseable> begun = new ArrayList<>();
  private final CompletableFuture<Boolean> startedInTime = new CompletableFuture<>();
  private boolean made;

  void isMade(@Observes ProcessProducerMethod<Parley, ?> producer) {
    made = true;
  }

  void isWanted(@Observes ProcessInjectionPoint<?, ?> injection) {
    InjectionPoint point = injection.getInjectionPoint();
    Type type = point.getType();
    if (type != Counter.class
        && type != Maximum.class
        && !(type instanceof ParameterizedType generic && generic.getRawType() == Register.class)) {
      return;
    }
    point.getQualifiers().stream()
        .filter(Named.class::isInstance)
        .map(named -> ((Named) named).value())
        .map(name -> name.isEmpty() ? point.getMember().getName() : name)
        .forEach(name -> all.add(new Wanted(type, name)));
  }

  void isObserved(@Observes ProcessObserverMethod<?, ?> observer) {
    ObserverMethod<?> method = observer.getObserverMethod();
    Optional<Key> key =
        method.getObservedQualifiers().stream()
            .filter(Key.class::isInstance)
            .map(Key.class::cast)
            .findFirst();
    if (key.isEmpty()) {
      return;
    }
    Type type = method.getObservedType();
    if (method.isAsync() && ObservedValue.valueOf(type) != null) {
      observed.add(new ObservedValue((ParameterizedType) type, key.get()));
    } else {
      observer.addDefinitionError(
          new IllegalArgumentException(
              "%s: got an observer of %s, want an @ObservesAsync of a Changed of a class"
                  .formatted(key.get().value(), type)));
    }
  }

  void consumes(@Observes ProcessManagedBean<?> processed) {
    for (AnnotatedMethod<?> method : processed.getAnnotatedBeanClass().getMethods()) {
      if (method.isAnnotationPresent(Consumes.class)) {
        consuming.add(new Consuming(processed.getBean(), method.getJavaMember()));
        if (!List.of(method.getJavaMember().getParameterTypes()).equals(List.of(List.class))
            || !Modifier.isPublic(method.getJavaMember().getModifiers())) {
          processed.addDefinitionError(
              new IllegalArgumentException(
                  method + ": want a public method that takes a List<Entry>"));
        }
      }
    }
  }

  synchronized void processes(@Observes ProcessManagedBean<?> processed) {
    Bean<?> bean = processed.getBean();
    for (AnnotatedMethod<?> method : processed.getAnnotatedBeanClass().getMethods()) {
      Processes options = method.getAnnotation(Processes.class);
      if (options != null
          && ProcessingMethod.isInEffect(bean.getBeanClass(), method.getJavaMember())) {
        ProcessingMethod one =
            new ProcessingMethod(bean.getBeanClass(), method.getJavaMember(), options);
        try {
          one.check(bean.getTypes(), processing.keySet());
          processing.put(one, bean);
        } catch (IllegalArgumentException e) {
          processed.addDefinitionError(e);
        }
      }
    }
  }

  private boolean hasNothingToRun() {
    return observed.isEmpty() && consuming.isEmpty() && processing.isEmpty();
  }

  /** An application without a web module never calls {@link #begin}, and no event tells. */
  void warnUnlessStarted(@Observes AfterDeploymentValidation deployed) {
    if (hasNothingToRun()) {
      return;
    }
    var unused =
        startedInTime
            .completeOnTimeout(false, 1, TimeUnit.MINUTES)
            .thenAccept(
                started -> {
                  if (!started) {
                    LOG.log(
                        System.Logger.Level.WARNING,
                        "@Consumes and @Processes methods and observers of Changed have not started."
                            + " They start with a web module: add a WAR if the application has none");
                  }
                });
  }

  void cancelWarning(@Observes BeforeShutdown shutdown) {
    startedInTime.cancel(false);
  }

  /**
   * Starts delivering changes and entries to beans, in application threads. Of an EAR's web
   * modules, the first does.
   */
  @SuppressWarnings("BanJNDI") // The name is the server's.
  synchronized void begin(BeanManager beans) throws NamingException {
    startedInTime.complete(true);
    if (!begun.isEmpty() || hasNothingToRun()) {
      return;
    }
    Parley parley = beans.createInstance().select(Parley.class).get();
    List<ConsumingMethod> consumers = new ArrayList<>();
    for (Consuming one : consuming) {
      consumers.add(new ConsumingMethod(BeanCalls.of(beans, one.bean()), one.method(), parley));
    }
    startProcessors(beans, parley);
    ManagedThreadFactory threads = InitialContext.doLookup("java:comp/DefaultManagedThreadFactory");
    // A single thread keeps the changes in order.
    ThreadPoolExecutor teller =
        new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
    teller.prestartCoreThread();
    begun.add(teller::shutdown);
    for (ObservedValue one : observed) {
      begun.add(one.watch(parley, beans, NotificationOptions.ofExecutor(teller)));
    }
    for (ConsumingMethod one : consumers) {
      begun.add(one);
      threads.newThread(one).start();
    }
  }

  /** Starts all or none, because a failed deployment may never call {@link #end}. */
  private void startProcessors(BeanManager beans, Parley parley) {
    List<Supplier<Processor>> prepared = new ArrayList<>();
    processing.forEach(
        (one, bean) ->
            prepared.add(one.prepare(parley, one.executor(), BeanCalls.of(beans, bean))));
    List<Processor> started = new ArrayList<>();
    try {
      prepared.forEach(one -> started.add(one.get()));
    } catch (RuntimeException e) {
      started.forEach(Processor::close);
      throw e;
    }
    begun.addAll(started);
  }

  /** Ends what {@link #begin} has begun. */
  synchronized void end() throws Exception {
    for (AutoCloseable one : begun) {
      one.close();
    }
    begun.clear();
  }

  void add(@Observes AfterBeanDiscovery discovery) {
    if (!made) {
      discovery
          .<Parley>addBean()
          .addType(Parley.class)
          .scope(Singleton.class)
          .produceWith(others -> ConfiguredParley.connect())
          .disposeWith((parley, others) -> parley.close());
    }
    discovery
        .<EventLog>addBean()
        .addType(EventLog.class)
        .scope(Dependent.class)
        .produceWith(others -> others.select(Parley.class).get().log());
    for (Wanted one : all) {
      if (one.isReadable()) {
        discovery
            .addBean()
            .addType(one.type())
            .addQualifier(NamedLiteral.of(one.name()))
            .scope(Dependent.class)
            .produceWith(others -> one.of(others.select(Parley.class).get()));
      } else {
        discovery.addDefinitionError(
            new IllegalArgumentException(
                one.name() + ": got " + one.type() + ", want a Register of a class"));
      }
    }
  }
}
