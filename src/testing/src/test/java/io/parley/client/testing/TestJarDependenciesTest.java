package io.parley.client.testing;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.client.InstalledPom;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The in-memory cluster runs server classes, but applications lack the server's libraries. So the
 * contract must pass with only those that the test jar declares.
 */
class TestJarDependenciesTest {
  private static final String OF_THE_CONTRACT = "(parley-|junit-|opentest4j-|h2-).*";

  @Test
  void theContractNeedsOnlyTheDeclaredLibraries() throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
      thread.setContextClassLoader(loader);
      assertThrows(ClassNotFoundException.class, () -> loader.loadClass("jakarta.inject.Inject"));
      Class<?> type = loader.loadClass(InMemoryClusterTest.class.getName());
      for (Method method : methods()) {
        if (method.isAnnotationPresent(Test.class)) {
          run(type, method.getName());
        }
      }
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /** The JDK's timer thread keeps the context class loader of its first user, and passes it on. */
  @Test
  void aCallWorksFromAThreadWithAnotherContextClassLoader() throws Exception {
    try (URLClassLoader loader =
        new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
      Class<?> type = loader.loadClass(InMemoryClusterTest.class.getName());
      run(type, "aViewIsDefinedReplacedAndDeletedAtAllNodes");
    }
  }

  private static void run(Class<?> type, String method) throws NoSuchMethodException {
    Object test = ReflectionSupport.newInstance(type);
    try {
      ReflectionSupport.invokeMethod(type.getMethod(method), test);
    } finally {
      ReflectionSupport.invokeMethod(type.getDeclaredMethod("close"), test);
    }
  }

  private static List<Method> methods() {
    return Stream.of(RetentionContract.class, ViewsContract.class, CloudEventsContract.class)
        .flatMap(contract -> Stream.of(contract.getMethods()))
        .distinct()
        .toList();
  }

  private static URL[] classPath() throws IOException {
    List<String> declared = new InstalledPom("parley-testing").jars();
    List<URL> urls = new ArrayList<>();
    for (String item : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      File file = new File(item);
      if (file.isDirectory()
          || declared.contains(file.getName())
          || file.getName().matches(OF_THE_CONTRACT)) {
        urls.add(file.toURI().toURL());
      }
    }
    return urls.toArray(URL[]::new);
  }
}
