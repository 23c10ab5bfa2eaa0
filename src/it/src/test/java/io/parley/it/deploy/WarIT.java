package io.parley.it.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.parley.identity.CertificateFiles;
import io.parley.it.Tier;
import io.parley.it.support.Eventually;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every library in the WAR must be needed. Unused code only adds vulnerabilities. */
@Tag(Tier.DEFAULT)
class WarIT {
  private static final Path WAR = Path.of(System.getProperty("it.war", "target/parley.war"));
  private static final String LIB = "WEB-INF/lib/";
  private static final String INDEX = "META-INF/jandex.idx";
  private static final String BOM = "META-INF/sbom/bom.json";

  private static final Pattern UNUSED =
      Pattern.compile(
          "com/hazelcast/shaded/(com/fasterxml|com/zaxxer|org/everit|tools/jackson/databind)/.*"
              + "|com/hazelcast/jet/(aggregate|impl/connector|impl/pipeline)/.*"
              + "|com/hazelcast/jet/pipeline/(?!test/AssertionCompletedException).*class"
              + "|META-INF/maven/(com\\.fasterxml|com\\.zaxxer|com\\.github\\.erosb).*");

  /** Classes for jobs, event journals and YAML files, and the libraries inside Hazelcast. */
  private static final Pattern UNREACHED =
      Pattern.compile(".*(JobBuilder|\\.journal\\.|YamlConfigSchema|\\.shaded\\.).*");

  private static ZipEntry hazelcast(ZipFile war) {
    return war.stream()
        .filter(entry -> entry.getName().startsWith(LIB + "hazelcast-"))
        .findFirst()
        .orElseThrow();
  }

  private static Set<String> libraries() throws IOException {
    try (ZipFile war = new ZipFile(WAR.toFile())) {
      return war.stream()
          .map(ZipEntry::getName)
          .filter(name -> name.startsWith(LIB) && name.endsWith(".jar"))
          .map(
              name ->
                  name.substring(LIB.length()).replaceFirst("-[0-9][0-9.]*(-indexed)?\\.jar$", ""))
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  @Test
  void eachLibraryIsThereForAReason() throws IOException {
    Set<String> justified =
        Files.readAllLines(Path.of("src/it/src/test/resources/war/libraries.tsv")).stream()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.split("\t", -1)[0])
            .collect(Collectors.toCollection(TreeSet::new));
    assertEquals(justified, libraries());
  }

  /** At each start, WildFly reads every class that no index covers. */
  @Test
  void theClassesAndTheLargestLibrariesHaveAnIndex() throws IOException {
    Set<String> unindexed = new TreeSet<>();
    try (ZipFile war = new ZipFile(WAR.toFile())) {
      assertNotNull(war.getEntry("WEB-INF/classes/" + INDEX));
      for (ZipEntry library : war.stream().filter(one -> one.getName().startsWith(LIB)).toList()) {
        if (library.getSize() > 5_000_000 && !hasIndex(war, library)) {
          unindexed.add(library.getName());
        }
      }
    }
    assertEquals(Set.of(), unindexed, "see the Shade plugin in src/war/pom.xml");
  }

  private static boolean hasIndex(ZipFile war, ZipEntry library) throws IOException {
    try (ZipInputStream jar = new ZipInputStream(war.getInputStream(library))) {
      for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
        if (entry.getName().equals(INDEX)) {
          return true;
        }
      }
      return false;
    }
  }

  @Test
  void hazelcastCarriesNoLibraryThatNothingHereUses() throws IOException {
    try (ZipFile war = new ZipFile(WAR.toFile())) {
      Set<String> unused = new TreeSet<>();
      int entries = 0;
      try (ZipInputStream jar = new ZipInputStream(war.getInputStream(hazelcast(war)))) {
        for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
          entries++;
          if (UNUSED.matcher(entry.getName()).matches()) {
            unused.add(entry.getName());
          }
        }
      }
      assertTrue(entries > 5_000, "entries: " + entries);
      assertEquals(Set.of(), unused);
    }
  }

  /** Other tests of members have the whole of Hazelcast, and servers rarely meet its errors. */
  @Test
  void noClassOfHazelcastNeedsOneThatWasLeftOut(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("hazelcast.jar");
    try (ZipFile war = new ZipFile(WAR.toFile())) {
      Files.copy(war.getInputStream(hazelcast(war)), file);
    }
    Set<String> broken = new TreeSet<>();
    try (ZipFile jar = new ZipFile(file.toFile());
        URLClassLoader alone =
            new URLClassLoader(
                new URL[] {file.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
      jar.stream()
          .map(entry -> entry.getName().replace('/', '.'))
          .filter(name -> name.startsWith("com.") && name.endsWith(".class"))
          .map(name -> name.substring(0, name.lastIndexOf('.')))
          .filter(UNREACHED.asMatchPredicate().negate())
          .forEach(
              name -> {
                try {
                  Class.forName(name, true, alone);
                } catch (LinkageError | ClassNotFoundException e) {
                  // Other classes fail without optional libraries, such as JCache.
                  if (String.valueOf(e.getMessage()).startsWith("com/hazelcast/")) {
                    broken.add(name + " needs " + e.getMessage());
                  }
                }
              });
    }
    assertEquals(Set.of(), broken);
  }

  /**
   * The WAR omits part of the certificate library. Each kind of certificate needs different classes
   * from it.
   */
  @Test
  void theWarCarriesAllThatMembersNeedToProveWhoTheyAre(@TempDir Path folder) throws Exception {
    List<URL> urls = new ArrayList<>();
    urls.add(Files.createDirectories(folder.resolve("WEB-INF/classes")).toUri().toURL());
    try (ZipFile war = new ZipFile(WAR.toFile())) {
      for (ZipEntry entry : war.stream().filter(e -> !e.isDirectory()).toList()) {
        if (entry
            .getName()
            .matches("WEB-INF/(classes/io/parley/(identity|text)/.*|lib/bouncy.*)")) {
          Path file = folder.resolve(entry.getName());
          Files.createDirectories(file.getParent());
          Files.copy(war.getInputStream(entry), file);
          if (entry.getName().endsWith(".jar")) {
            urls.add(file.toUri().toURL());
          }
        }
      }
    }
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    KeyPair keys = generator.generateKeyPair();
    X500Name name = new X500Name("CN=n1");
    Date from = Date.from(Instant.now());
    Date to = Date.from(Instant.now().plus(Duration.ofDays(1)));
    Path certificate =
        CertificateFiles.write(
            folder.resolve("certificate.pem"),
            new JcaX509v3CertificateBuilder(name, BigInteger.ONE, from, to, name, keys.getPublic())
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
    Path key =
        CertificateFiles.write(
            folder.resolve("key.pem"), new JcaPKCS8Generator(keys.getPrivate(), null));
    try (URLClassLoader alone =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Class<?> identity = alone.loadClass("io.parley.identity.MemberIdentity");
      identity
          .getMethod("ofFiles", String.class, Path.class, Path.class, Path.class)
          .invoke(null, "n1", certificate, key, certificate);
      Object secret =
          alone
              .loadClass("io.parley.identity.ClusterSecret")
              .getMethod("of", String.class)
              .invoke(null, "0123456789abcdefghijklmnopqrstuv");
      Supplier<List<Object>> secrets = () -> List.of(secret);
      identity
          .getMethod("ofSecrets", String.class, Supplier.class, InstantSource.class)
          .invoke(null, "n1", secrets, InstantSource.system());
    }
  }

  @Test
  void theCoreIsAModuleOfItsOwnThatNeedsJavaAlone() throws Exception {
    Path core = WAR.resolveSibling("parley-core.jar");
    String module = java("--module-path", core.toString(), "--describe-module", "io.parley.core");
    assertEquals(
        List.of("requires java.base mandated", "requires org.jspecify static"),
        module.lines().filter(line -> line.startsWith("requires")).sorted().toList(),
        module);
    String example =
        java("-cp", core.toString(), "src/core/src/test/java/io/parley/example/ThreeReplicas.java");
    assertTrue(example.contains("c: entries 1, visits 5"), example);
  }

  private static String java(String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(process.waitFor(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES), "it ended");
    assertEquals(0, process.exitValue(), printed);
    return printed;
  }

  @Test
  void theBillOfMaterialsNamesEachLibrary() throws IOException {
    try (ZipFile war = new ZipFile(WAR.toFile())) {
      ZipEntry entry = war.getEntry(BOM);
      assumeFalse(
          entry == null && "offline=true".equals(System.getProperty("it.maven")),
          "the WAR was built offline, which makes no list of components");
      JsonObject bom;
      try (JsonReader reader = Json.createReader(war.getInputStream(entry))) {
        bom = reader.readObject();
      }
      assertEquals("CycloneDX", bom.getString("bomFormat"));
      JsonArray components = bom.getJsonArray("components");
      Set<String> named =
          components.getValuesAs(JsonObject.class).stream()
              .map(
                  component ->
                      component.getString("group").equals("software.amazon.awssdk")
                          ? "awssdk"
                          : component.getString("name"))
              .map(name -> name.replaceFirst("^bc[a-z]+-jdk18on$", "bouncycastle"))
              .collect(Collectors.toCollection(TreeSet::new));
      Set<String> carried = libraries();
      assertNotNull(war.getEntry("page/uplot/uPlot.esm.js"), "charts lie beside the page");
      assertNotNull(war.getEntry("page/marked/lib/marked.esm.js"), "so does the manual's renderer");
      carried.addAll(List.of("uplot", "marked"));
      carried.addAll(
          List.of("parley-billing", "parley-core", "parley-node", "parley-server", "parley-text"));
      for (String line : Files.readAllLines(Path.of("src/war/src/main/sbom/shaded.txt"))) {
        if (line.contains(":")) {
          carried.add(line.split(":", -1)[1]);
        }
      }
      assertEquals(carried, named);
      Set<String> unlisted = artifactsInside(war);
      assertTrue(unlisted.stream().anyMatch(one -> one.startsWith("gson ")), unlisted::toString);
      for (JsonObject component : components.getValuesAs(JsonObject.class)) {
        unlisted.remove(component.getString("name") + " " + component.getString("version"));
      }
      assertEquals(Set.of(), unlisted);
    }
  }

  /** Name and version of each artifact that has left its Maven properties in a jar of the WAR. */
  private static Set<String> artifactsInside(ZipFile war) throws IOException {
    Set<String> artifacts = new TreeSet<>();
    for (ZipEntry library : war.stream().filter(one -> one.getName().endsWith(".jar")).toList()) {
      try (ZipInputStream jar = new ZipInputStream(war.getInputStream(library))) {
        for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
          if (entry.getName().endsWith("/pom.properties")) {
            Properties maven = new Properties();
            maven.load(jar);
            artifacts.add(maven.getProperty("artifactId") + " " + maven.getProperty("version"));
          }
        }
      }
    }
    return artifacts;
  }
}
