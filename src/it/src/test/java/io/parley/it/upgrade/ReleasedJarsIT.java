package io.parley.it.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.it.Tier;
import io.parley.it.server.Deployments;
import io.parley.released.Breaks;
import io.parley.released.JarChanges;
import io.parley.released.LibraryJar;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The jars for programs keep what was released, and expose only what is promised. */
@Tag(Tier.DEFAULT)
class ReleasedJarsIT {
  private static final Path PROMISED = Path.of("src/public-types.txt");

  private static Path built(LibraryJar jar) {
    return Deployments.WAR.resolveSibling(jar.fileName());
  }

  @ParameterizedTest
  @EnumSource(names = {"CLIENT", "CORE"})
  void programsForAReleasedJarCompileAndLink(LibraryJar jar) throws Exception {
    Breaks.assertListed(
        jar.fileName(), JarChanges.incompatible(jar, ReleasedWar.jar(jar), built(jar)));
  }

  /** This jar is built from the release's commit, which takes minutes. */
  @Tag(Tier.FULL)
  @Test
  void programsForTheReleasedTestingJarCompileAndLink() throws Exception {
    programsForAReleasedJarCompileAndLink(LibraryJar.TESTING);
  }

  @Test
  void theJarsExposeExactlyThePromisedTypes() throws Exception {
    Set<String> exposed = new TreeSet<>();
    for (LibraryJar jar : LibraryJar.values()) {
      exposed.addAll(jar.exposedTypes(built(jar)));
    }
    List<String> promised =
        Files.readAllLines(PROMISED).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList();

    assertEquals(
        List.of(),
        without(exposed, promised),
        "Make these types package-private, or move them to a package named internal. If users"
            + " need them for good, list them in "
            + PROMISED);
    assertEquals(List.of(), without(promised, exposed), "No jar exposes these promised types");
  }

  private static List<String> without(Collection<String> types, Collection<String> others) {
    return types.stream().filter(type -> !others.contains(type)).toList();
  }

  @Test
  void theCoreExportsNoInternalPackage() {
    ModuleDescriptor core =
        ModuleFinder.of(built(LibraryJar.CORE)).find("io.parley.core").orElseThrow().descriptor();
    List<String> exported = core.exports().stream().map(ModuleDescriptor.Exports::source).toList();

    assertFalse(exported.isEmpty());
    assertEquals(
        List.of(),
        exported.stream().filter(LibraryJar::isInternal).toList(),
        "Remove these exports from src/core/src/main/java/module-info.java");
  }
}
