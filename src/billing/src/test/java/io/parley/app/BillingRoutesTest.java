package io.parley.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Role;
import io.parley.access.Scope;
import io.parley.api.route.RequestContext;
import io.parley.api.route.Route;
import io.parley.api.route.Routes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** The route table with billing's rows. {@code roles.tsv} has the role of every described call. */
class BillingRoutesTest {
  private static final String BASE = "/api/v1";

  private static Route route(String method, List<String> path) {
    return Routes.of(method, "", BASE + "/" + String.join("/", path).replaceAll("[{}]", ""));
  }

  private static String label(Route route) {
    if (route.is(Route.Trait.PUBLIC)) {
      return "public";
    }
    return route.is(Route.Trait.SITE) ? "site" : route.role().label();
  }

  private static Map<String, String> table() throws IOException {
    Map<String, String> table = new TreeMap<>();
    try (InputStream in = BillingRoutesTest.class.getResourceAsStream("/api/roles.tsv")) {
      new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .forEach(line -> table.put(line.split("\t", -1)[0], line.split("\t", -1)[1]));
    }
    return table;
  }

  @Test
  void everyCallThatIsDescribedHasItsRoleInTheTable() throws IOException {
    Set<String> described = new TreeSet<>();
    try (InputStream in = BillingRoutesTest.class.getResourceAsStream("/META-INF/openapi.yaml")) {
      Map<String, Map<String, Map<String, Object>>> document = new Yaml().load(in);
      document
          .get("paths")
          .forEach(
              (path, calls) ->
                  calls
                      .keySet()
                      .forEach(m -> described.add(m.toUpperCase(Locale.ROOT) + " " + path)));
    }
    assertEquals(described, table().keySet());
  }

  @Test
  void eachCallNeedsTheRoleOfTheTable() throws IOException {
    assertTrue(table().size() > 30);
    table()
        .forEach(
            (call, role) -> {
              String method = call.split(" ", -1)[0];
              List<String> path =
                  Arrays.stream(call.split(" ", -1)[1].substring(BASE.length()).split("/", -1))
                      .filter(s -> !s.isEmpty())
                      .toList();
              assertEquals(role, label(route(method, path)), call);
              if (method.equals("GET")) {
                assertEquals(role, label(route("HEAD", path)), call);
              }
            });
  }

  @ParameterizedTest
  @CsvSource({
    "GET, v1/sites/keys, READER",
    "GET, v1/sites/a/keys/more, READER",
    "POST, v1/sites/a/policy, ADMIN",
    "POST, v1/link/up/more, ADMIN"
  })
  void unknownPathsHaveARole(String method, String path, Role role) {
    assertEquals(role, Routes.of(method, "/parley", "/parley/api/" + path).role());
  }

  @ParameterizedTest
  @CsvSource({
    "GET, v1/views/a/entries, UNCACHED, true",
    "PUT, v1/sites/a, UNCACHED, true",
    "POST, v1/sites/a/token, UNCACHED, true",
    "POST, v1//link/%75p/, SITE, true",
    "GET, v1/link/up, SITE, false",
    "POST, v1/link/up/more, SITE, false",
    "POST, v1/link/pause, SITE, false"
  })
  void traitsDependOnMethodAndPath(
      String method, String path, Route.Trait trait, boolean expected) {
    assertEquals(expected, Routes.of(method, "/parley", "/parley/api/" + path).is(trait));
  }

  @ParameterizedTest
  @CsvSource({
    "GET, '', true",
    "GET, /, true",
    "GET, /views, true",
    "GET, /views/%75sage/totals, true",
    "GET, /views/usage/periods/2027-01/statements/1/receipt, true",
    "GET, /views/other/totals, false",
    "GET, /views/usage/rejected, false",
    "GET, /views/usage/future, false",
    "GET, /views/usage%2Fperiods/rejected, false",
    "GET, /views//usage, false",
    "GET, /views/usage/periods/.., false",
    "GET, x/views, false",
    "OPTIONS, /views/usage, false",
    "POST, /views/usage/periods/2027-01/statements, false",
    "POST, /log/feed, false",
    "POST, /batch, false"
  })
  void aLinkOpensOnlyListedReadsOfItsViews(String method, String path, boolean open) {
    RequestContext request = new RequestContext(method, "/parley", "/parley/api/v1" + path);
    assertEquals(
        open,
        request.isOpenTo(new Scope(List.of("usage"), List.of("acme"), List.of(), Instant.MAX)));
    assertFalse(request.isOpenTo(new Scope(List.of("usage"), List.of(), List.of(), Instant.MAX)));
  }
}
