package io.parley.api.grizzly;

import java.lang.reflect.Field;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.ConnectionProbe;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.http.HttpServerFilter;
import org.glassfish.grizzly.utils.DelayedExecutor;

/**
 * Cancels a connection's keep-alive timer when it closes. Grizzly lets the timer run for its
 * minute, and it keeps the connection and its unfinished request on the heap. Thread-safe.
 */
final class IdleTimers extends ConnectionProbe.Adapter {
  private static final Attribute<Object> TIMER =
      Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("HttpServerFilter.KeepAliveContext");

  private final Field due;

  IdleTimers() throws ReflectiveOperationException {
    Class<?> timer =
        Class.forName(
            HttpServerFilter.class.getName() + "$KeepAliveContext",
            false,
            HttpServerFilter.class.getClassLoader());
    this.due = timer.getDeclaredField("keepAliveTimeoutMillis");
    due.setAccessible(true);
  }

  @Override
  @SuppressWarnings("rawtypes")
  public void onCloseEvent(Connection connection) {
    Object timer = TIMER.get(connection);
    if (timer != null) {
      try {
        due.setLong(timer, DelayedExecutor.UNSET_TIMEOUT);
      } catch (IllegalAccessException e) {
        throw new LinkageError("The field was made accessible", e);
      }
    }
  }
}
