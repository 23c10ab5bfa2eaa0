package io.parley;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Checks the container files as far as possible without running a container. */
class ContainersTest {
  private static final Path FOLDER = Path.of("server-config/container");
  private static final String MODELS = "io.kubernetes.client.openapi.models.";
  private static final Pattern VARIABLE = Pattern.compile("\\bPARLEY_(?!DB_)[A-Z_]+\\b");

  /** Checks an object against the schema of its kind. The schema lists every valid field. */
  private static void check(Map<?, ?> object) throws ReflectiveOperationException {
    String version = object.get("apiVersion").toString().replaceFirst("(.*/)?v", "V");
    Class<?> model = Class.forName(MODELS + version + object.get("kind"));
    try {
      model
          .getMethod("validateJsonElement", JsonElement.class)
          .invoke(null, new Gson().toJsonTree(object));
    } catch (InvocationTargetException e) {
      throw new IllegalArgumentException(e.getCause());
    }
  }

  private static List<Map<?, ?>> objects(String manifests) {
    List<Map<?, ?>> objects = new ArrayList<>();
    new Yaml().loadAll(manifests).forEach(object -> objects.add((Map<?, ?>) object));
    return objects;
  }

  @Test
  void theManifestsAreWhatKubernetesTakes() throws IOException, ReflectiveOperationException {
    String manifests = Files.readString(FOLDER.resolve("kubernetes.yml"));
    for (Map<?, ?> object : objects(manifests)) {
      assertDoesNotThrow(() -> check(object));
    }
    Map<?, ?> last = objects(manifests.replace("failureThreshold", "failureTreshold")).get(4);
    assertThrows(IllegalArgumentException.class, () -> check(last));
  }

  @Test
  void everyVariableIsASetting() throws IOException {
    String settings = Files.readString(Path.of("server-config/settings.md")).replace('-', '.');
    Set<String> unknown = new TreeSet<>();
    try (Stream<Path> files = Files.list(FOLDER)) {
      for (Path file : files.toList()) {
        VARIABLE
            .matcher(Files.readString(file))
            .results()
            .map(MatchResult::group)
            .forEach(unknown::add);
      }
    }
    unknown.removeIf(
        variable ->
            settings.contains("`" + variable.toLowerCase(Locale.ROOT).replace('_', '.') + "`"));
    assertEquals(Set.of(), unknown);
  }

  @Test
  void eachPodAdvertisesItsNameInTheHeadlessService() throws IOException {
    String manifests = Files.readString(FOLDER.resolve("kubernetes.yml"));
    Object service = ((Map<?, ?>) objects(manifests).get(4).get("spec")).get("serviceName");
    int advertised =
        manifests.indexOf(
            "PARLEY_HTTP_ADVERTISED, value: \"https://$(POD)."
                + service
                + ".$(NAMESPACE).svc:8443");
    assertTrue(advertised > 0);
    // Kubernetes expands only variables that are defined earlier.
    String earlier = manifests.substring(0, advertised);
    assertTrue(earlier.contains("name: POD\n") && earlier.contains("name: NAMESPACE\n"));
  }

  /** Parallel builds of one image fail when they tag it. */
  @Test
  void composeBuildsTheImageOnceAndNeverPullsIt() throws IOException {
    Map<?, ?> compose = objects(Files.readString(FOLDER.resolve("compose.yml"))).get(0);
    Map<?, ?> services = (Map<?, ?>) compose.get("services");
    for (String name : List.of("n1", "n2", "n3")) {
      Map<?, ?> node = (Map<?, ?>) services.get(name);
      assertEquals(name.equals("n1"), node.containsKey("build"), name);
      assertEquals("parley:postgresql", node.get("image"), name);
      assertEquals("never", node.get("pull_policy"), name);
    }
  }
}
