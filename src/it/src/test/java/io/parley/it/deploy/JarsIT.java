package io.parley.it.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Program;
import io.parley.archive.ObjectStore;
import io.parley.archive.store.FolderStore;
import io.parley.archive.store.S3Store;
import io.parley.archive.store.SeaweedFs;
import io.parley.cli.SampleLog;
import io.parley.cli.SampleStatements;
import io.parley.client.InstalledPom;
import io.parley.it.Tier;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.spi.ToolProvider;
import java.util.zip.ZipFile;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The packaged command line and client have all that they need, and nothing that clashes. */
@NullMarked
@Tag(Tier.DEFAULT)
class JarsIT {
  private static final Path WAR =
      Path.of(System.getProperty("it.war", "target/parley.war")).toAbsolutePath();
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  private static Path jar(String name) {
    return WAR.resolveSibling("parley-" + name + ".jar");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {".war", "-cli.jar", "-client.jar", "-core.jar", "-embedded.jar", "-testing.jar"})
  void eachManifestHasTheVersion(String suffix) throws Exception {
    try (JarFile jar = new JarFile(WAR.resolveSibling("parley" + suffix).toFile())) {
      assertEquals(
          System.getProperty("it.version"),
          jar.getManifest().getMainAttributes().getValue("Implementation-Version"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"parley-client", "parley-core", "parley-embedded", "parley-testing"})
  void eachInstalledPomHasTheVersionAndNeedsNoParent(String artifact) throws Exception {
    String pom = Files.readString(new InstalledPom(artifact).file());
    String version = "\n  <version>" + System.getProperty("it.version") + "</version>";
    assertTrue(pom.contains(version), pom);
    assertFalse(pom.contains("<parent>"), pom);
  }

  @Test
  void theCommandLineRunsAloneAndIsNotInTheWar(@TempDir Path folder) throws Exception {
    SampleLog log = new SampleLog(folder, 1).growTo(300, "tea");

    String output =
        Program.output(
            folder,
            JAVA,
            "-jar",
            jar("cli").toString(),
            "audit",
            log.folder.toString(),
            "--key",
            SampleLog.NODE_KEY.toString());
    assertTrue(output.contains("300 entries checked"), output);
    try (ZipFile war = new ZipFile(WAR.toFile())) {
      assertFalse(war.stream().anyMatch(entry -> entry.getName().contains("io/parley/cli/")));
    }
  }

  @Test
  void onlyTheCommandLineBringsItsOwnJsonProcessing(@TempDir Path folder) throws Exception {
    Path archive = folder.resolve("archive");
    SampleStatements sample = new SampleStatements(archive);
    sample.close(sample.call("acme", "a", "x", 10));
    sample.publish();

    String output =
        Program.output(
            folder,
            JAVA,
            "-jar",
            jar("cli").toString(),
            "recompute",
            archive.toString(),
            "usage",
            "2020-01",
            "--partial",
            "--key=" + SampleLog.NODE_KEY);
    assertTrue(output.contains("ok statement 1"), output);
    try (ZipFile war = new ZipFile(WAR.toFile())) {
      assertFalse(
          war.stream().anyMatch(entry -> entry.getName().matches(".*(parsson|jakarta.json).*")));
    }
  }

  /** The WAR has the same repacked SDK. The credentials come from the environment. */
  @Test
  @Tag(Tier.FULL)
  void theCommandLineReadsABucketQuietly(@TempDir Path folder) throws Exception {
    new SampleLog(folder.resolve("logs"), 1).growTo(300, "tea");
    ObjectStore files = new FolderStore(folder.resolve("logs"));
    try (SeaweedFs server = SeaweedFs.create(folder.resolve("s3"));
        S3Store bucket = new S3Store(server.options(""))) {
      files
          .list("", "", 100)
          .forEach(key -> bucket.put(key, files.get(key).orElseThrow().bytes(), null));
      String output =
          Program.output(
              folder,
              "env",
              "-i",
              "AWS_ACCESS_KEY_ID=" + SeaweedFs.ACCESS_KEY,
              "AWS_SECRET_ACCESS_KEY=" + SeaweedFs.SECRET_KEY,
              JAVA,
              "-jar",
              jar("cli").toString(),
              "audit",
              bucket.name(),
              "--endpoint=" + server.endpoint(),
              "--key=" + SampleLog.NODE_KEY);
      assertTrue(output.matches("ok .*\\R1 of 1 logs verified, 300 entries checked.*\\R"), output);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"cli", "client", "core"})
  void aJarHasEveryClassOfParleyThatItUses(String name) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    int status =
        ToolProvider.findFirst("jdeps")
            .orElseThrow()
            .run(out, out, "-verbose:class", jar(name).toString());
    assertEquals(0, status, text::toString);
    assertEquals(
        List.of(),
        text.toString()
            .lines()
            .filter(line -> line.matches(".*-> io\\.parley\\..*not found"))
            .toList());
  }

  @Test
  void theClientSharesNoPackageWithTheCoreOrTheTestJar() {
    Set<String> client = packages("client", "io.parley.client");
    assertTrue(client.contains("io.parley.client.internal.tlog"), client::toString);
    Set<String> shared = packages("core", "io.parley.core");
    shared.addAll(packages("testing", "io.parley.client.testing"));
    shared.retainAll(client);
    assertEquals(Set.of(), shared);
  }

  private static Set<String> packages(String jar, String module) {
    return new TreeSet<>(
        ModuleFinder.of(jar(jar)).find(module).orElseThrow().descriptor().packages());
  }
}
