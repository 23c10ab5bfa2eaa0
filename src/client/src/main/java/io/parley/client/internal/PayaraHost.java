package io.parley.client.internal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/** Asks Payara's kernel by reflection, so that the client needs none of its libraries. */
final class PayaraHost extends HostServer {
  @Override
  boolean booting() throws ReflectiveOperationException {
    // Payara's status is "started" before it loads applications, but its run level still rises.
    Class<?> levels = Class.forName("org.glassfish.hk2.runlevel.RunLevelController");
    Method proceeding = levels.getMethod("getCurrentProceeding");
    Object change = proceeding.invoke(service(levels));
    return change != null && (boolean) proceeding.getReturnType().getMethod("isUp").invoke(change);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // It implements equals for the proxy.
  AutoCloseable addStopListener(Runnable listener) throws ReflectiveOperationException {
    Class<?> events = Class.forName("org.glassfish.api.event.Events");
    Class<?> type = Class.forName("org.glassfish.api.event.EventListener");
    Method name = Class.forName(type.getName() + "$Event").getMethod("name");
    InvocationHandler handler =
        (self, method, arguments) -> {
          // A proxy also gets equals(), hashCode() and toString(). It must equal itself, so that it
          // can be unregistered.
          if (method.getDeclaringClass() == Object.class) {
            return method.getName().equals("equals")
                ? self == arguments[0]
                : method.invoke(listener);
          }
          if ("prepare_shutdown".equals(name.invoke(arguments[0]))) {
            listener.run();
          }
          return null;
        };
    Object adapter = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    Object bus = service(events);
    events.getMethod("register", type).invoke(bus, adapter);
    return () -> events.getMethod("unregister", type).invoke(bus, adapter);
  }

  private static Object service(Class<?> type) throws ReflectiveOperationException {
    return Class.forName("org.glassfish.internal.api.Globals")
        .getMethod("get", Class.class)
        .invoke(null, type);
  }
}
