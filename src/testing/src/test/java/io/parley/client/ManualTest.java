package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the documentation tells an application's author to do. {@code ManualIT} runs it. */
class ManualTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        Manual.CLIENT,
        Manual.APPLICATIONS,
        "src/docs/guides/testing.md",
        "src/docs/guides/processors.md"
      })
  void theExamplesCompile(String page, @TempDir Path folder) throws IOException {
    Map<String, String> sources = Manual.sources(page);
    assertFalse(sources.isEmpty());
    Manual.compile(sources, folder);
  }

  @Test
  void theManualNamesTheVersionThatIsBuilt() throws IOException {
    assertEquals(version("pom.xml", "parley-root"), version(Manual.CLIENT, "parley-client"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"parley-client", "parley-testing"})
  void anInstalledPomBringsTheLibrariesThatAreTested(String artifact) throws IOException {
    List<String> jars = new InstalledPom(artifact).jars();
    assertTrue(jars.stream().anyMatch(jar -> jar.startsWith("parsson-")), "Yasson's is too old");
    for (String jar : jars) {
      assertTrue(System.getProperty("java.class.path").contains(File.separator + jar), jar);
    }
  }

  private static String version(String file, String artifact) throws IOException {
    return Pattern.compile(">" + artifact + "</artifactId>\\s*<version>([^<]+)")
        .matcher(Files.readString(Path.of(file)))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  @Test
  void theJarAloneSaysWhatObjectsAsJsonNeed() throws Exception {
    URL[] client = {Codec.class.getProtectionDomain().getCodeSource().getLocation()};
    try (URLClassLoader alone = new URLClassLoader(client, ClassLoader.getPlatformClassLoader())) {
      Method json = alone.loadClass(Codec.class.getName()).getMethod("json", Class.class);
      Throwable error =
          assertThrows(InvocationTargetException.class, () -> json.invoke(null, String.class))
              .getCause();
      assertTrue(error.getMessage().contains("org.eclipse:yasson"), error::toString);
    }
  }
}
