package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.client.testing.ClusterWarnings;
import io.parley.client.testing.InMemoryCluster;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs the page of recipes as it is printed. */
class RecipesTest {
  @Test
  void eachRecipePassesAndLeavesNoWarning(@TempDir Path folder) throws Exception {
    URL[] classes = {
      Manual.compile(Manual.sources("src/docs/guides/recipes.md"), folder).toUri().toURL()
    };
    try (URLClassLoader loader = new URLClassLoader(classes, getClass().getClassLoader())) {
      Class<?> page = loader.loadClass("ShopTest");
      List<Method> recipes =
          Stream.of(page.getDeclaredMethods())
              .filter(method -> method.isAnnotationPresent(Test.class))
              .toList();
      assertEquals(8, recipes.size());
      for (Method recipe : recipes) {
        Object test = ReflectionSupport.newInstance(page);
        try {
          assertDoesNotThrow(() -> ReflectionSupport.invokeMethod(recipe, test), recipe.getName());
          InMemoryCluster cluster =
              (InMemoryCluster)
                  ReflectionSupport.tryToReadFieldValue(page.getDeclaredField("cluster"), test)
                      .get();
          assertEquals(List.of(), ClusterWarnings.of(cluster), recipe.getName());
        } finally {
          ReflectionSupport.invokeMethod(page.getDeclaredMethod("close"), test);
        }
      }
    }
  }

  @Test
  void theReadmeWorksInJava(@TempDir Path folder) throws Exception {
    String example =
        Files.readString(Path.of("README.md")).split("```java", -1)[2].split("```", -1)[0];
    String source =
        """
        import static org.junit.jupiter.api.Assertions.*;
        import io.parley.client.*;
        import io.parley.client.testing.*;
        import java.util.*;
        class Readme { static void run() { %s } }
        """
            .formatted(example);
    URL[] path = {Manual.compile(Map.of("Readme", source), folder).toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(path, getClass().getClassLoader())) {
      ReflectionSupport.invokeMethod(loader.loadClass("Readme").getDeclaredMethod("run"), null);
    }
  }

  @Test
  void theTutorialOnReplicationWorksInJava(@TempDir Path folder) throws Exception {
    Path classes = Manual.compile(Manual.sources("src/docs/tutorials/replication.md"), folder);
    URL[] path = {classes.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(path, getClass().getClassLoader())) {
      Object test = ReflectionSupport.newInstance(loader.loadClass("CafeTest"));
      ReflectionSupport.invokeMethod(test.getClass().getDeclaredMethod("converges"), test);
    }
  }

  @Test
  void theGuideOnCheckpointsRecoversBothApplications(@TempDir Path folder) throws Exception {
    Path classes = Manual.compile(Manual.sources("src/docs/guides/checkpoints.md"), folder);
    URL[] path = {classes.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(path, getClass().getClassLoader())) {
      Object test = ReflectionSupport.newInstance(loader.loadClass("RecoveryTest"));
      ReflectionSupport.invokeMethod(test.getClass().getDeclaredMethod("recovers"), test);
    }
  }
}
