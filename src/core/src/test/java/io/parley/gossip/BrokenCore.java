package io.parley.gossip;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.implementation.FixedValue;
import net.bytebuddy.implementation.Implementation;
import net.bytebuddy.implementation.MethodDelegation;
import net.bytebuddy.implementation.StubMethod;

/**
 * Runs the simulator on a core with some methods replaced, to show that the simulator can fail.
 * Other tests still use the intact core.
 */
public final class BrokenCore extends ClassLoader {
  private final Map<Class<?>, DynamicType.Builder<?>> broken = new HashMap<>();

  /** Starts with an intact core. */
  public BrokenCore() {
    super(BrokenCore.class.getClassLoader());
  }

  /** Makes the method return a constant. */
  public BrokenCore returns(Class<?> in, String method, Object constant) {
    return replace(in, method, FixedValue.value(constant));
  }

  /** Makes the method do nothing. */
  public BrokenCore omits(Class<?> in, String method) {
    return replace(in, method, StubMethod.INSTANCE);
  }

  /**
   * Replaces the method with another.
   *
   * @param by a public class with a static method of the same name, whose parameters have Byte
   *     Buddy's annotations
   */
  public BrokenCore replace(Class<?> in, String method, Class<?> by) {
    return replace(
        in, method, MethodDelegation.withDefaultConfiguration().filter(named(method)).to(by));
  }

  private BrokenCore replace(Class<?> in, String method, Implementation by) {
    long found =
        Arrays.stream(in.getDeclaredMethods()).filter(m -> m.getName().equals(method)).count();
    if (found != 1) {
      throw new IllegalArgumentException(
          "methods \"%s\" of %s: got %d, want 1".formatted(method, in.getName(), found));
    }
    DynamicType.Builder<?> builder =
        broken.computeIfAbsent(in, type -> new ByteBuddy().redefine(type));
    broken.put(in, builder.method(named(method)).intercept(by));
    return this;
  }

  /**
   * Runs seeds until one fails, and asserts that it fails for the right reason.
   *
   * @param simulation has a constructor that takes a seed, and a method "run"
   * @param first the first seed
   * @param violation a regular expression for whole words of the failure's message
   */
  public void assertNoticed(Class<?> simulation, long first, int seeds, String violation)
      throws ReflectiveOperationException {
    String noticed = firstFailure(simulation, first, seeds);
    System.out.println("Noticed with " + noticed.lines().findFirst().orElse(""));
    assertTrue(names(noticed, violation), () -> "want \"" + violation + "\", got " + noticed);
  }

  /** Matches only whole words, because "I1" is also the beginning of "I10". */
  static boolean names(String message, String violation) {
    return Pattern.compile("\\b(?:" + violation + ")\\b").matcher(message).find();
  }

  private String firstFailure(Class<?> simulation, long first, int seeds)
      throws ReflectiveOperationException {
    Class<?> world = Class.forName(simulation.getName(), true, this);
    var constructor = world.getDeclaredConstructor(long.class);
    var run = world.getDeclaredMethod("run");
    constructor.setAccessible(true);
    run.setAccessible(true);
    for (long seed = first; seed < first + seeds; seed++) {
      try {
        run.invoke(constructor.newInstance(seed));
      } catch (java.lang.reflect.InvocationTargetException e) {
        return "seed " + seed + ": " + e.getCause().getMessage();
      }
    }
    throw new AssertionError("none of " + seeds + " seeds has noticed it");
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("io.parley.")) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : define(name);
    }
  }

  private Class<?> define(String name) throws ClassNotFoundException {
    for (Map.Entry<Class<?>, DynamicType.Builder<?>> one : broken.entrySet()) {
      if (one.getKey().getName().equals(name)) {
        byte[] bytes = one.getValue().make().getBytes();
        return defineClass(name, bytes, 0, bytes.length);
      }
    }
    try (InputStream as = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (as == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = as.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }
}
