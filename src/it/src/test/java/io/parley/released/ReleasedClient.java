package io.parley.released;

import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.parley.it.upgrade.ReleasedWar;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The released client jar, loaded apart from today's classes and called by reflection. */
public final class ReleasedClient implements AutoCloseable {
  private final URLClassLoader jar;
  private final Object parley;
  private final Object textCodec;

  public ReleasedClient(URI node, String user, String password) throws Exception {
    this(List.of(node), user, password, Duration.ofSeconds(30));
  }

  /** A client that prefers the first node, and fails over to the others. */
  public ReleasedClient(List<URI> nodes, String user, String password, Duration timeout)
      throws Exception {
    jar =
        new URLClassLoader(
            new URL[] {ReleasedWar.jar(LibraryJar.CLIENT).toUri().toURL()},
            ClassLoader.getPlatformClassLoader());
    URI[] others = nodes.stream().skip(1).toArray(URI[]::new);
    Object connection = call(jar.loadClass("io.parley.client.Parley"), "at", nodes.get(0), others);
    parley = call(call(call(connection, "login", user, password), "timeout", timeout), "connect");
    textCodec = call(jar.loadClass("io.parley.client.Codec"), "text");
  }

  public void append(String text) {
    call(call(parley, "log"), "append", text, textCodec);
  }

  public void increment(String counter) {
    call(call(parley, "counter", counter), "add", 1L);
  }

  public void reset(String counter) {
    call(call(parley, "counter", counter), "reset");
  }

  /** Throws the client's refusal if the register is set. */
  public void create(String register) {
    call(call(parley, "register", register, textCodec), "create", "text");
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
          .filter(m -> m.getName().equals(name) && accepts(m, arguments))
          .findFirst()
          .orElseThrow()
          .invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }

  private static boolean accepts(Method method, Object... arguments) {
    MethodType boxed = MethodType.methodType(void.class, method.getParameterTypes()).wrap();
    return boxed.parameterCount() == arguments.length
        && IntStream.range(0, arguments.length)
            .allMatch(i -> boxed.parameterType(i).isInstance(arguments[i]));
  }

  @Override
  public void close() throws IOException {
    call(parley, "close");
    jar.close();
  }
}
