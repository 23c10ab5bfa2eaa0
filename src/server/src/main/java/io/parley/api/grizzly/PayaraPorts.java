package io.parley.api.grizzly;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import org.glassfish.grizzly.nio.NIOTransport;

/** Asks Payara's kernel for the ports on which it serves applications. Thread-safe. */
final class PayaraPorts implements Ports {
  private static final String KERNEL = "com.sun.enterprise.v3.services.impl.";

  /** Listeners of other types carry IIOP or JMS. */
  private static final String HTTP = KERNEL + "GlassfishNetworkListener";

  /** Nobody logs in to Parley here, so every administrator would count as a stranger. */
  private static final String ADMINISTRATION = "admin-listener";

  @Override
  public List<NIOTransport> list() throws ReflectiveOperationException {
    Class<?> service = Class.forName(KERNEL + "GrizzlyService");
    Object running =
        Class.forName("org.glassfish.internal.api.Globals")
            .getMethod("get", Class.class)
            .invoke(null, service);
    Field proxies = service.getDeclaredField("proxies");
    proxies.setAccessible(true);
    List<NIOTransport> ports = new ArrayList<>();
    for (Object proxy : (Iterable<?>) proxies.get(running)) {
      Object listener = get(proxy, "getUnderlyingListener");
      if (listener.getClass().getName().equals(HTTP)
          && !get(listener, "getName").equals(ADMINISTRATION)) {
        ports.add((NIOTransport) get(listener, "getTransport"));
      }
    }
    return ports;
  }

  private static Object get(Object owner, String getter) throws ReflectiveOperationException {
    return owner.getClass().getMethod(getter).invoke(owner);
  }
}
