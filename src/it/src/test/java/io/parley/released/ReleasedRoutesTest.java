package io.parley.released;

import static java.util.Comparator.comparingLong;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Compares today's OpenAPI description with the released one. {@code OpenApiTest} ties its routes
 * and parameters to the code, and {@code ReleasedApiIT} checks real responses.
 */
class ReleasedRoutesTest {
  /** Routes that succeed only after a fork, which takes a restart of every node to make. */
  private static final Set<String> UNRECORDED =
      Set.of("post /api/v1/replica/forks/{origin}/resolution");

  /** The line that a successful response leaves with its media type, or without a body. */
  private static final Pattern SUCCESS = Pattern.compile("([A-Z]+) ([^ ?#]*)\\S* 2\\d\\d( \\S+)?");

  private static ApiDescription released;
  private static ApiDescription today;

  @BeforeAll
  static void read() throws IOException {
    released = new ApiDescription(Released.newest().file("openapi.yaml"));
    today = new ApiDescription(Path.of("src/server/src/main/resources/META-INF/openapi.yaml"));
  }

  @Test
  void everyRouteParameterHeaderAndFieldStillExists() throws IOException {
    Set<String> removed = released.offers();
    assertTrue(
        removed.contains("get /api/v1/counters/{name} > 200 application/json > value is string"));
    removed.removeAll(today.offers());
    Breaks.assertListed("openapi.yaml lacks", removed);
  }

  /** A new route, or a new object in a request, may have required parts. */
  @Test
  void noReleasedRequestNeedsMoreThanBefore() throws IOException {
    Set<String> added = today.demands();
    assertTrue(added.contains("get /api/v1/counters/{name} > path name"));
    added.removeAll(released.demands());
    Set<String> existing = released.offers();
    added.removeIf(demand -> !existing.contains(demand.substring(0, demand.lastIndexOf(" > "))));
    Breaks.assertListed("openapi.yaml requires", added);
  }

  /** The description does not list them, and most are hard to provoke at a node. */
  @Test
  void everyProblemKeepsItsTypeAndStatus() throws IOException {
    Observations seen = new Observations();
    for (ProblemKind kind : ProblemKind.values()) {
      JsonObject problem = Problem.of(kind, "any detail").json("/").build();
      seen.add(problem.getString("type") + " " + problem.getInt("status"));
    }
    seen.assertCover("problems.txt");
  }

  @Test
  void everyReleasedRouteHasARecordedResponse() throws IOException {
    Set<String> routes = released.routes();
    Set<String> unrecorded = new TreeSet<>(routes);
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(Released.newest().file(""), "responses-of-*.txt")) {
      for (Path file : files) {
        Files.readAllLines(file).stream()
            .map(SUCCESS::matcher)
            .filter(Matcher::matches)
            .map(line -> line.group(1).toLowerCase(Locale.ROOT) + " /api/v1" + line.group(2))
            .forEach(request -> routeOf(request, routes).ifPresent(unrecorded::remove));
      }
    }
    assertEquals(UNRECORDED, unrecorded, "routes without a recorded success");
  }

  /** As in JAX-RS, a literal segment goes before a parameter. */
  private static Optional<String> routeOf(String request, Set<String> routes) {
    return routes.stream()
        .filter(route -> request.matches(route.replaceAll("\\{\\w+}", "[^/]+")))
        .min(comparingLong(route -> route.chars().filter(c -> c == '{').count()));
  }
}
