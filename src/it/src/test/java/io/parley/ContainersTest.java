package io.parley;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import io.parley.identity.PrivateFile;
import io.parley.node.config.AccessSettings;
import io.parley.node.config.Settings;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Checks the container files as far as possible without running a container. */
class ContainersTest {
  private static final Path FOLDER = Path.of("server-config/container");
  private static final String MODELS = "io.kubernetes.client.openapi.models.";
  private static final Pattern VARIABLE = Pattern.compile("\\bPARLEY_(?!DB_)[A-Z_]+\\b");
  private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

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

  private static Map<?, ?> object(String manifests, String kind) {
    return objects(manifests).stream()
        .filter(o -> kind.equals(o.get("kind")))
        .findFirst()
        .orElseThrow();
  }

  private static Map<?, ?> object(String kind) throws IOException {
    return object(Files.readString(FOLDER.resolve("kubernetes.yml")), kind);
  }

  private static Object pod(Object... path) throws IOException {
    return at(at(object("StatefulSet"), "spec", "template", "spec"), path);
  }

  /** Follows keys and list indexes. */
  private static Object at(Object root, Object... path) {
    Object value = root;
    for (Object step : path) {
      value = step instanceof Integer i ? ((List<?>) value).get(i) : ((Map<?, ?>) value).get(step);
    }
    return value;
  }

  @Test
  void theManifestsAreWhatKubernetesTakes() throws IOException, ReflectiveOperationException {
    String manifests = Files.readString(FOLDER.resolve("kubernetes.yml"));
    for (Map<?, ?> object : objects(manifests)) {
      assertDoesNotThrow(() -> check(object));
    }
    Map<?, ?> last =
        object(manifests.replace("failureThreshold", "failureTreshold"), "StatefulSet");
    assertThrows(IllegalArgumentException.class, () -> check(last));
  }

  @Test
  void everyVariableIsASetting() throws IOException {
    String settings =
        (Files.readString(Path.of("src/docs/reference/settings.md"))
                + Files.readString(Path.of("src/docs/billing/reference.md")))
            .replace('-', '.');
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
  void aNodeTakesThePodsSettingsAndAnswersToTheIngress() throws IOException {
    Settings settings = podSettings();
    Object service = at(object("StatefulSet"), "spec", "serviceName");
    assertEquals(
        "https://parley-0." + service + ".parley.svc:8443",
        settings.get(AccessSettings.ADVERTISED).orElseThrow().toString());
    String host = (String) at(object("Ingress"), "spec", "rules", 0, "host");
    assertTrue(settings.get(AccessSettings.HOSTS).contains(host));
    assertEquals(List.of(host), at(object("Ingress"), "spec", "tls", 0, "hosts"));
    InetAddress controller = InetAddress.getByName("10.244.7.3");
    assertTrue(settings.get(AccessSettings.PROXIES).stream().anyMatch(r -> r.contains(controller)));
  }

  @Test
  void aNodeReadsSecretsAsTheManifestMountsThem(@TempDir Path folder) throws IOException {
    assertEquals(pod("securityContext", "runAsGroup"), pod("securityContext", "fsGroup"));
    List<Object> read = new ArrayList<>();
    for (Object volume : (List<?>) pod("volumes")) {
      if (at(volume, "secret") instanceof Map<?, ?> secret) {
        int mode = (Integer) secret.get("defaultMode");
        assertEquals(List.of("secret"), mounted(folder, mode).lines());
        read.add(at(volume, "name"));
      }
    }
    assertEquals(List.of("secrets", "tls"), read);
    PrivateFile byDefault = mounted(folder, Integer.parseInt("644", 8));
    assertThrows(IllegalArgumentException.class, byDefault::lines);
  }

  /** Kubernetes puts a secret behind two links, and lets the owner and the fsGroup read it. */
  private static PrivateFile mounted(Path folder, int mode) throws IOException {
    Path volume = Files.createTempDirectory(folder, "volume");
    Path version = Files.createDirectory(volume.resolve("..1"));
    Path file = Files.writeString(version.resolve("key"), "secret");
    Files.setAttribute(file, "unix:mode", mode | Integer.parseInt("440", 8));
    Files.createSymbolicLink(volume.resolve("..data"), version);
    Path link = Files.createSymbolicLink(volume.resolve("key"), Path.of("..data/key"));
    return new PrivateFile("secret", link, 100);
  }

  private static Settings podSettings() throws IOException {
    Map<String, String> fields =
        Map.of("metadata.name", "parley-0", "metadata.namespace", "parley");
    Map<String, String> variables = new HashMap<>();
    for (Object variable : (List<?>) pod("containers", 0, "env")) {
      String name = (String) at(variable, "name");
      if (at(variable, "value") instanceof String value) {
        // Kubernetes expands only variables that are defined earlier.
        variables.put(name, REFERENCE.matcher(value).replaceAll(m -> variables.get(m.group(1))));
      } else if (at(variable, "valueFrom", "fieldRef") instanceof Map<?, ?> field) {
        variables.put(name, fields.get((String) field.get("fieldPath")));
      }
    }
    return Settings.read(
        name ->
            Optional.ofNullable(
                variables.get(name.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"))),
        "parley-0");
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
