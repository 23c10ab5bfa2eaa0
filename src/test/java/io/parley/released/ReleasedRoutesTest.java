package io.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Compares today's OpenAPI description with the released one. {@code OpenApiTest} ties its routes
 * and parameters to the code, and {@code ReleasedApiIT} checks real responses.
 */
class ReleasedRoutesTest {
  private static ApiDescription released;
  private static ApiDescription today;

  @BeforeAll
  static void read() throws IOException {
    released = new ApiDescription(Released.LATEST.file("openapi.yaml"));
    today = new ApiDescription(Path.of("src/main/resources/META-INF/openapi.yaml"));
  }

  @Test
  void everyRouteParameterHeaderAndFieldStillExists() {
    Set<String> removed = released.offers();
    assertTrue(
        removed.contains("get /api/v1/counters/{name} > 200 application/json > value is string"));
    removed.removeAll(today.offers());
    assertEquals(Set.of(), removed, "removed or changed since " + Released.LATEST);
  }

  /** A new route, or a new object in a request, may have required parts. */
  @Test
  void noReleasedRequestNeedsMoreThanBefore() {
    Set<String> added = today.demands();
    assertTrue(added.contains("get /api/v1/counters/{name} > path name"));
    added.removeAll(released.demands());
    Set<String> existing = released.offers();
    added.removeIf(demand -> !existing.contains(demand.substring(0, demand.lastIndexOf(" > "))));
    assertEquals(Set.of(), added, "required since " + Released.LATEST);
  }
}
