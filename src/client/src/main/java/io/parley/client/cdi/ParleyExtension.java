package io.parley.client.cdi;

import io.parley.client.EventLog;
import io.parley.client.Outbox;
import io.parley.client.Parley;
import io.parley.client.Processor;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.event.NotificationOptions;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.BeforeShutdown;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessBeanAttributes;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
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
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * The CDI extension behind this package, which containers find automatically. During deployment it
 * collects what the application's beans ask for, and adds beans for the injection points. {@link
 * ApplicationListener} then calls {@link #begin}, which starts the {@link Consumes} and {@link
 * Processes} methods, the {@link Outbox}, and the events {@link ParleyReady} and {@link Changed}.
 *
 * @hidden Public only so that the container can create it.
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public class ParleyExtension implements Extension {
  private static final System.Logger LOG = System.getLogger(ParleyExtension.class.getName());

  private record Consuming(Bean<?> bean, Method method) {}

  private final Set<NamedBean> namedBeans = new LinkedHashSet<>();
  private final Set<ObservedValue> observed = new LinkedHashSet<>();
  private final List<Consuming> consuming = new ArrayList<>();
  private final Map<ProcessingMethod, Bean<?>> processing = new LinkedHashMap<>();
  private final Background background = new Background();
  private final CompletableFuture<Boolean> startedInTime = new CompletableFuture<>();
  private volatile boolean applicationMakesClient;
  private boolean wantsOutbox;
  private boolean observesReady;

  /** Notes whether the application produces its own client, by a method or a field. */
  void isMade(@Observes ProcessBean<?> processed) {
    if (processed.getBean().getTypes().contains(Parley.class)) {
      applicationMakesClient = true;
    }
  }

  /**
   * Makes an application-scoped bean of a client class a singleton. Those classes are final and
   * cannot be proxied, and a singleton needs no proxy.
   */
  void avoidProxy(@Observes ProcessBeanAttributes<?> bean) {
    if (bean.getBeanAttributes().getScope().equals(ApplicationScoped.class)
        && bean.getBeanAttributes().getTypes().stream()
            .map(type -> type instanceof ParameterizedType generic ? generic.getRawType() : type)
            .anyMatch(
                type ->
                    type instanceof Class<?> raw
                        && Modifier.isFinal(raw.getModifiers())
                        && raw.getPackageName().equals(Parley.class.getPackageName()))) {
      bean.configureBeanAttributes().scope(Singleton.class);
    }
  }

  /** Collects the named values, streams and the outbox that beans inject. */
  synchronized void isWanted(@Observes ProcessInjectionPoint<?, ?> injection) {
    InjectionPoint point = injection.getInjectionPoint();
    Type type = point.getType();
    // A wrapper such as Instance<Outbox> counts too.
    wantsOutbox |=
        type.equals(Outbox.class)
            || (type instanceof ParameterizedType lazy
                && List.of(lazy.getActualTypeArguments()).contains(Outbox.class));
    if (!NamedBean.isOffered(type)) {
      return;
    }
    point.getQualifiers().stream()
        .filter(Named.class::isInstance)
        .map(named -> ((Named) named).value())
        .map(name -> name.isEmpty() ? point.getMember().getName() : name)
        .forEach(name -> namedBeans.add(new NamedBean(type, name)));
  }

  /** Collects the observers of {@link ParleyReady} and of {@link Changed} values. */
  synchronized void isObserved(@Observes ProcessObserverMethod<?, ?> observer) {
    ObserverMethod<?> method = observer.getObserverMethod();
    observesReady |= method.getObservedType().equals(ParleyReady.class);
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
                  method
                      + ": want a public method that takes a List<Entry> or a List<EventChange>"));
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
    return observed.isEmpty()
        && consuming.isEmpty()
        && processing.isEmpty()
        && !wantsOutbox
        && !observesReady;
  }

  /**
   * Warns if {@link #begin} is not called within a minute. That happens in an application without a
   * web module, which no CDI event reveals.
   */
  void warnUnlessStarted(@Observes AfterDeploymentValidation deployed) {
    if (hasNothingToRun()) {
      return;
    }
    var _ =
        startedInTime
            .completeOnTimeout(false, 1, TimeUnit.MINUTES)
            .thenAccept(
                started -> {
                  if (!started) {
                    LOG.log(
                        System.Logger.Level.WARNING,
                        "@Consumes and @Processes methods, the Outbox and observers of Parley's events have not started."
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
  synchronized void begin(BeanManager beans) throws NamingException {
    startedInTime.complete(true);
    if (!background.isRunning() && !hasNothingToRun()) {
      try {
        start(beans);
      } catch (NamingException | RuntimeException e) {
        // A failed deployment may never call end().
        background.stop();
        throw e;
      }
    }
    background.started();
  }

  @SuppressWarnings("BanJNDI") // The name is the server's.
  private void start(BeanManager beans) throws NamingException {
    Parley parley = beans.createInstance().select(Parley.class).get();
    // All methods are prepared before any thread starts, so a wrong one fails before any has run.
    List<ConsumingMethod> consumers = new ArrayList<>();
    for (Consuming one : consuming) {
      consumers.add(new ConsumingMethod(BeanCalls.of(beans, one.bean()), one.method(), parley));
    }
    Map<String, Supplier<Processor>> processors = new LinkedHashMap<>();
    processing.forEach(
        (one, bean) ->
            processors.put(
                one.options().group(),
                one.prepare(parley, one.executor(), BeanCalls.of(beans, bean))));
    ManagedThreadFactory threads = InitialContext.doLookup("java:comp/DefaultManagedThreadFactory");
    if (wantsOutbox) {
      background.start(beans.createInstance().select(Outbox.class).get(), threads);
    }
    processors.forEach(
        (group, start) -> background.start(new ProcessorTask(group, start), threads));
    // A single thread keeps the changes in order.
    ThreadPoolExecutor notifier =
        new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
    notifier.prestartCoreThread();
    background.add(notifier::shutdown);
    for (ObservedValue one : observed) {
      background.add(one.watch(parley, beans, NotificationOptions.ofExecutor(notifier)));
    }
    consumers.forEach(one -> background.start(one, threads));
    if (observesReady) {
      background.start(new ReadyTask(parley, event -> fire(beans, event, notifier)), threads);
    }
  }

  /**
   * Tells the synchronous and then the asynchronous observers. It waits for both, so that a failure
   * of either makes {@link ReadyTask} try again.
   */
  private static void fire(BeanManager beans, ParleyReady ready, Executor executor) {
    RequestContextController request =
        beans.createInstance().select(RequestContextController.class).get();
    request.activate();
    try {
      beans.getEvent().fire(ready);
    } finally {
      request.deactivate();
    }
    beans
        .getEvent()
        .fireAsync(ready, NotificationOptions.ofExecutor(executor))
        .toCompletableFuture()
        .join();
  }

  /** Ends what {@link #begin} has begun. */
  synchronized void end() {
    background.stop();
  }

  /** Adds the beans that the application does not produce itself, and the health check. */
  void add(@Observes AfterBeanDiscovery discovery, BeanManager beans) {
    if (!applicationMakesClient) {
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
    namedBeans.forEach(one -> one.addTo(discovery, beans));
    // An application that makes its own outbox also runs it.
    wantsOutbox &= beans.getBeans(Outbox.class, Any.Literal.INSTANCE).isEmpty();
    if (wantsOutbox) {
      discovery
          .<Outbox>addBean()
          .addType(Outbox.class)
          .scope(Singleton.class)
          .produceWith(
              others -> others.select(Parley.class).get().outbox(ConfiguredParley.dataSource()));
    }
    try {
      if (ConfiguredParley.wantsHealthCheck()) {
        ClientHealth.add(discovery, background);
      }
    } catch (LinkageError e) {
      // Such a server has nowhere to show the check, and the application works without it.
      LOG.log(
          System.Logger.Level.WARNING,
          "parley.client.health: there is no check, because this server lacks MicroProfile Health."
              + " On WildFly, run server-config/wildfly/configure.sh ({0})",
          e.toString());
    }
  }
}
