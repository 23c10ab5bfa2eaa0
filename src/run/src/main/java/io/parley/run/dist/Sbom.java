package io.parley.run.dist;

import static io.parley.run.dist.UnusedModules.matches;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes {@code bom.json}, a CycloneDX list of the distribution's jars and the libraries inside
 * them.
 */
public final class Sbom {
  private static final String ARTIFACT = "<groupId>(.+\\s+.+\\s+.+)</version>";

  private Sbom() {}

  /** Takes the distribution's folder and its version. */
  public static void main(String[] arguments) throws IOException {
    Path home = Path.of(arguments[0]);
    String parley = "io.parley/parley@" + arguments[1];
    // WildFly lists its libraries, and the driver is the only other jar that does not name itself.
    List<String> known =
        matches(ARTIFACT, Files.readString(home.resolve("licenses/wildfly/licenses.xml")));
    known.replaceAll(xml -> xml.replaceFirst("<.+\\s+<\\w+>(.+)<.+\\s+<\\w+>", "/$1@"));
    known.add("org.postgresql/postgresql@");
    Map<String, List<String>> places = new TreeMap<>();
    for (Path jar : UnusedModules.files(home, ".*\\.[jw]ar")) {
      String name = jar.getFileName().toString();
      Set<String> libraries = inside(jar);
      if (name.matches("parley.*|hibernate\\.jar")) {
        libraries.add(parley);
      } else if (libraries.stream().noneMatch(one -> name.startsWith(parts(one)[1]))) {
        libraries.add(identify(name, known));
      }
      String place =
          "{\"location\": \"" + home.relativize(jar).toString().replace('\\', '/') + "\"}";
      libraries.forEach(one -> places.computeIfAbsent(one, key -> new ArrayList<>()).add(place));
    }
    List<String> components = new ArrayList<>();
    places.forEach((library, found) -> components.add(component(library, found)));
    String bom =
        """
        {"bomFormat": "CycloneDX", "specVersion": "1.6", "metadata": {"component": %s}, "components": %s}
        """
            .formatted(component(parley, List.of()), components);
    Files.writeString(home.resolve("bom.json"), bom);
  }

  /** Another version of a known library has the same group. */
  private static String identify(String jar, List<String> known) {
    String name = "/" + jar.replaceFirst("-(\\d.*)\\.jar", "@$1");
    String artifact = name.replaceFirst("@.*", "@");
    return known.stream()
        .filter(one -> one.contains(artifact))
        .max(Comparator.comparing(one -> one.endsWith(name)))
        .map(one -> parts(one)[0] + name)
        .orElseThrow(() -> new IllegalStateException("The library in " + jar + " is unknown"));
  }

  /** The libraries that a jar says it contains, each as group/name@version. */
  private static Set<String> inside(Path jar) throws IOException {
    Set<String> found = new TreeSet<>();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        if (entry.getName().matches("META-INF/maven/.*/pom.properties")) {
          Properties pom = new Properties();
          pom.load(zip.getInputStream(entry));
          found.add(pom.get("groupId") + "/" + pom.get("artifactId") + "@" + pom.get("version"));
        } else if (entry.getName().matches("META-INF/(sbom/bom.json|THIRD-PARTY.txt)")) {
          String text = new String(zip.getInputStream(entry).readAllBytes(), UTF_8);
          found.addAll(matches("pkg:maven/([\\w.-]+/[\\w.-]+@[\\w.-]+)", text));
        }
      }
    }
    return found;
  }

  private static String[] parts(String library) {
    return library.split("[/@]", -1);
  }

  private static String component(String library, List<String> places) {
    String[] parts = parts(library);
    return """
        {"type": "library", "group": "%s", "name": "%s", "version": "%s", "purl": "pkg:maven/%s",
          "evidence": {"occurrences": %s}}
        """
        .formatted(parts[0], parts[1], parts[2], library, places);
  }
}
