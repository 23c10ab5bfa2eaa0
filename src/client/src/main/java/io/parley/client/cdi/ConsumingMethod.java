package io.parley.client.cdi;

import io.parley.client.CursorExpiredException;
import io.parley.client.CursorStore;
import io.parley.client.DatabaseCursors;
import io.parley.client.EventChange;
import io.parley.client.LogConsumer;
import io.parley.client.LogView;
import io.parley.client.Parley;
import io.parley.client.ParleyException;
import io.parley.client.RefusedException;
import io.parley.client.internal.HostServer;
import io.parley.client.internal.LossyDatabases;
import jakarta.transaction.UserTransaction;
import java.lang.reflect.Method;
import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** A bean's method that consumes the log, in a thread of its own until it is closed. */
final class ConsumingMethod extends BackgroundTask {
  private static final String CORRECTION = "urn:parley:problem:unhandled-correction";

  private final BeanCalls bean;
  private final Method method;
  private final LogConsumer consumer;

  /** Whether the method is {@link FromNow}, and no node has yet said where the log ends. */
  private volatile boolean needsEnd;

  /**
   * @throws NamingException if the server offers no transactions
   */
  ConsumingMethod(BeanCalls bean, Method method, Parley parley) throws NamingException {
    this(bean, method, parley, cursors(method));
  }

  @SuppressWarnings("deprecation") // ContinueAtCut still works.
  ConsumingMethod(BeanCalls bean, Method method, Parley parley, CursorStore cursors) {
    this.bean = bean;
    this.method = method;
    method.setAccessible(true); // Its class may be the application's own.
    needsEnd = method.isAnnotationPresent(FromNow.class);
    LogView log = parley.streams(method.getAnnotation(Consumes.class).streams());
    // The parameter is a List<Entry> or a List<EventChange>, which only its generic type tells.
    boolean takesChanges =
        method.getGenericParameterTypes()[0].getTypeName().contains(EventChange.class.getName());
    consumer =
        takesChanges
            ? log.changeConsumer(cursors, this::handle)
            : log.consumer(cursors, this::handle);
    if (method.isAnnotationPresent(IncludeAbsent.class)) {
      consumer.includeAbsent();
    }
    if (method.isAnnotationPresent(SkipCorrections.class)) {
      consumer.skipCorrections();
    }
    if (method.isAnnotationPresent(SkipExpired.class)
        || method.isAnnotationPresent(ContinueAtCut.class)) {
      consumer.skipExpired();
    }
  }

  @SuppressWarnings("BanJNDI") // The names are the server's, and the application's own.
  private static CursorStore cursors(Method method) throws NamingException {
    Consumes how = method.getAnnotation(Consumes.class);
    DataSource database;
    try {
      database = InitialContext.doLookup(how.dataSource());
    } catch (NamingException e) {
      throw new IllegalStateException(
          "%s: the server has no data source %s; name one in @Consumes(dataSource = ...)"
              .formatted(method, how.dataSource()),
          e);
    }
    LossyDatabases.refuse(database);
    UserTransaction transaction = InitialContext.doLookup("java:comp/UserTransaction");
    return new DatabaseCursors(how.group(), database, transaction);
  }

  private void handle(List<?> entries) {
    try {
      bean.call(method, entries);
    } catch (Exception | Error e) {
      throw e instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException(method + " failed", e);
    }
  }

  @Override
  String name() {
    return "consumer " + method.getAnnotation(Consumes.class).group();
  }

  @Override
  List<String> problems() {
    return needsEnd ? List.of("No node has reported the end of the log yet") : consumer.problems();
  }

  @Override
  List<String> warnings() {
    return consumer.warnings();
  }

  /** Runs the consumer from its cursor. The consumer logs the cause of a failure. */
  @Override
  boolean attempt() {
    if (needsEnd) {
      // Not at deployment, which must succeed while the nodes are down.
      try {
        consumer.fromNow();
        needsEnd = false;
      } catch (ParleyException e) {
        LOG.log(HostServer.retryLevel(), "{0} cannot start yet: {1}", method, e.getMessage());
        return false;
      }
    }
    try {
      consumer.run();
      return true;
    } catch (RefusedException e) {
      // Only a change of the method gets it past these.
      return e instanceof CursorExpiredException || e.type().equals(CORRECTION);
    } catch (RuntimeException e) {
      return false;
    }
  }

  @Override
  public void close() {
    super.close();
    consumer.close();
  }
}
