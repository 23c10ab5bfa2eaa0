package io.parley.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.parley.ProductClasses;
import io.parley.api.route.ParleyHeader;
import io.parley.api.route.QueryNames;
import io.parley.api.route.Route;
import io.parley.api.route.Routes;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Checks that the OpenAPI description matches the code in every path, method and parameter. */
class OpenApiTest {

  /** Relative to the application. The server adds the context root. */
  private static final String BASE =
      "/"
          + ParleyApplication.class
              .getAnnotation(ApplicationPath.class)
              .value()
              .replaceAll("^/", "");

  private static final Pattern CHOICE = Pattern.compile("\\{(\\w+): ([a-z|]+)}");

  private static final Map<String, Object> DOCUMENT = document();

  private static Map<String, Object> document() {
    try (InputStream in = OpenApiTest.class.getResourceAsStream("/META-INF/openapi.yaml")) {
      return new Yaml().load(in);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> map(Object node) {
    return (Map<String, Object>) node;
  }

  /** Follows references. */
  private static Map<String, Object> resolved(Object node) {
    Map<String, Object> found = map(node);
    while (found.containsKey("$ref")) {
      Map<String, Object> at = DOCUMENT;
      for (String part : ((String) found.get("$ref")).substring(2).split("/", -1)) {
        at = map(at.get(part));
        assertNotNull(at, "dangling " + found);
      }
      found = at;
    }
    return found;
  }

  /** Each call's path and query parameters. */
  private static Map<String, Set<String>> described() {
    Map<String, Set<String>> calls = new TreeMap<>();
    map(DOCUMENT.get("paths"))
        .forEach(
            (path, methods) ->
                map(methods)
                    .forEach(
                        (method, call) -> {
                          Set<String> parameters = new TreeSet<>();
                          Object listed = map(call).getOrDefault("parameters", List.of());
                          for (Object one : (List<?>) listed) {
                            Map<String, Object> parameter = resolved(one);
                            if (!parameter.get("in").equals("header")) {
                              parameters.add(parameter.get("in") + " " + parameter.get("name"));
                            }
                          }
                          calls.put(method.toUpperCase(Locale.ROOT) + " " + path, parameters);
                        }));
    return calls;
  }

  private static Map<String, Set<String>> implemented() throws Exception {
    Map<String, Set<String>> calls = new TreeMap<>();
    for (Class<?> resource : resources()) {
      String own = resource.getAnnotation(Path.class).value();
      String base = BASE + (own.isEmpty() ? "" : "/" + own);
      for (Method method : resource.getDeclaredMethods()) {
        for (Annotation annotation : method.getAnnotations()) {
          HttpMethod http = annotation.annotationType().getAnnotation(HttpMethod.class);
          if (http != null && !http.value().equals("HEAD")) {
            Path path = method.getAnnotation(Path.class);
            add(
                calls,
                http.value()
                    + " "
                    + base
                    + (path == null ? "" : "/" + path.value().replaceAll(":[^}]*", "")),
                parameters(method));
          }
        }
      }
    }
    return calls;
  }

  /** A parameter that only chooses among words stands for one call for each. */
  private static void add(Map<String, Set<String>> calls, String call, Set<String> parameters) {
    Matcher choice = CHOICE.matcher(call);
    if (!choice.find()) {
      assertNull(calls.put(call, parameters), "implemented twice: " + call);
      return;
    }
    parameters.remove("path " + choice.group(1));
    for (String word : choice.group(2).split("\\|", -1)) {
      add(calls, call.replace(choice.group(), word), parameters);
    }
  }

  private static Set<String> parameters(Method method) {
    Set<String> parameters = new TreeSet<>();
    QueryNames names = method.getAnnotation(QueryNames.class);
    if (names != null) {
      Stream.of(names.value(), names.lists())
          .flatMap(Stream::of)
          .forEach(name -> parameters.add("query " + name));
    }
    for (Annotation[] annotations : method.getParameterAnnotations()) {
      for (Annotation annotation : annotations) {
        if (annotation instanceof QueryParam query) {
          parameters.add("query " + query.value());
        } else if (annotation instanceof PathParam path) {
          parameters.add("path " + path.value());
        }
      }
    }
    return parameters;
  }

  private static List<Class<?>> resources() {
    return new ClassFileImporter()
            .withImportOption(new ProductClasses())
            .importPackages("io.parley.api", "io.parley.app")
            .stream()
            .filter(type -> type.isAnnotatedWith(Path.class))
            .<Class<?>>map(JavaClass::reflect)
            .toList();
  }

  @Test
  void describesEveryCallWithItsParametersAndNoOther() throws Exception {
    Map<String, Set<String>> implemented = implemented();
    assertTrue(implemented.size() > 20, implemented.toString());
    assertEquals(implemented, described());
  }

  @Test
  void everyReferenceLeadsSomewhereAndEveryAnswerIsDescribed() {
    checkReferences(DOCUMENT);
    map(DOCUMENT.get("paths"))
        .values()
        .forEach(
            methods ->
                map(methods)
                    .values()
                    .forEach(
                        call -> {
                          Map<String, Object> responses = map(map(call).get("responses"));
                          assertFalse(
                              responses.keySet().stream().noneMatch(s -> s.startsWith("2")));
                          for (String status :
                              List.of("400", "401", "403", "421", "429", "500", "503")) {
                            boolean exempt =
                                status.equals("401") && List.of().equals(map(call).get("security"));
                            assertTrue(
                                exempt || responses.containsKey(status), status + " of " + call);
                          }
                          responses
                              .values()
                              .forEach(r -> assertNotNull(resolved(r).get("description")));
                        }));
  }

  @Test
  void everyCallHasTheHeadersOfItsRouteAndEveryWriteTheBodyOf202() {
    map(DOCUMENT.get("paths"))
        .forEach(
            (path, methods) ->
                map(methods).forEach((method, call) -> checkRoute(method, path, map(call))));
  }

  private static void checkRoute(String method, String path, Map<String, Object> call) {
    Route route =
        Routes.of(
            method.toUpperCase(Locale.ROOT),
            "",
            "/api/v1" + path.substring(BASE.length()).replaceAll("[{}]", ""));
    if (route.is(Route.Trait.PUBLIC)) {
      assertEquals(List.of(), call.get("security"), path);
      return;
    }
    Set<String> expected = new TreeSet<>(Set.of("Parley-Cursor", "Parley-Target"));
    route.headers().forEach(header -> expected.add(header.label()));
    if (route.headers().contains(ParleyHeader.NODES)) {
      expected.add("Prefer");
      Map<String, Object> responses = map(call.get("responses"));
      String success =
          Stream.of("200", "201", "204").filter(responses::containsKey).findFirst().orElseThrow();
      assertEquals(
          resolved(responses.get(success)).get("content"),
          resolved(responses.get("202")).get("content"),
          method + " " + path);
    }
    List<String> headers =
        ((List<?>) call.get("parameters"))
            .stream()
                .map(parameter -> (String) resolved(parameter).get("name"))
                .filter(name -> name.matches("Parley-.*|Prefer"))
                .sorted()
                .toList();
    assertEquals(List.copyOf(expected), headers, method + " " + path);
  }

  private static void checkReferences(Object node) {
    if (node instanceof Map<?, ?> fields) {
      if (fields.containsKey("$ref")) {
        resolved(node);
      }
      fields.values().forEach(OpenApiTest::checkReferences);
    } else if (node instanceof List<?> items) {
      items.forEach(OpenApiTest::checkReferences);
    }
  }
}
