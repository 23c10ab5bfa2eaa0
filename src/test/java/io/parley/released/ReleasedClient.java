package io.parley.released;

import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.parley.it.upgrade.ReleasedWar;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** The released client jar, loaded apart from today's classes and called by reflection. */
public final class ReleasedClient implements AutoCloseable {
  private final URLClassLoader jar;
  private final Object parley;

  /** The oldest client that must still work. */
  public ReleasedClient(URI node, String user, String password) throws Exception {
    this(Released.withApi().get(0), node, user, password);
  }

  public ReleasedClient(Released release, URI node, String user, String password) throws Exception {
    jar =
        new URLClassLoader(
            new URL[] {ReleasedWar.jar(release, LibraryJar.CLIENT).toUri().toURL()},
            ClassLoader.getPlatformClassLoader());
    Object connection = call(jar.loadClass("io.parley.client.Parley"), "at", node, new URI[0]);
    parley = call(call(connection, "login", user, password), "connect");
  }

  public void append(String text) throws ClassNotFoundException {
    call(
        call(parley, "log"), "append", text, call(jar.loadClass("io.parley.client.Codec"), "text"));
  }

  public Runnable outbox(DataSource database) {
    return (Runnable) call(call(parley, "log"), "outbox", database);
  }

  public void increment(String counter) {
    call(call(parley, "counter", counter), "add", 1L);
  }

  public BigInteger value(String counter) {
    return (BigInteger) call(call(parley, "counter", counter), "value");
  }

  public void watch(String counter, Consumer<BigInteger> listener) {
    call(call(parley, "counter", counter), "watch", listener);
  }

  private static Object call(Object target, String name, Object... arguments) {
    Class<?> type = target instanceof Class<?> itself ? itself : target.getClass();
    try {
      return Arrays.stream(type.getMethods())
          .filter(m -> m.getName().equals(name) && m.getParameterCount() == arguments.length)
          .findFirst()
          .orElseThrow()
          .invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }

  @Override
  public void close() throws IOException {
    call(parley, "close");
    jar.close();
  }
}
