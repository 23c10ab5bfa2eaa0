package io.parley.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Role;
import io.parley.api.guard.Hosts;
import io.parley.api.route.Route;
import io.parley.api.route.Routes;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The order of the roles, and the rules for calls and hosts that nobody has listed. */
class RolesTest {
  private static final String BASE = "/api/v1";

  private static Route route(String method, List<String> path) {
    return Routes.of(method, "", BASE + "/" + String.join("/", path).replaceAll("[{}]", ""));
  }

  private static Role needed(String method, List<String> path) {
    return route(method, path).role();
  }

  @Test
  void whatNobodyHasNamedNeedsAnAdministrator() {
    for (String method : List.of("POST", "PUT", "PATCH", "DELETE", "TRACE", "get", "")) {
      for (List<String> path :
          List.of(List.<String>of(), List.of("unheard-of"), List.of("gossip"), List.of("users"))) {
        assertEquals(Role.ADMIN, needed(method, path), method + path);
      }
    }
    for (String method : List.of("GET", "HEAD")) {
      assertEquals(Role.ADMIN, needed(method, List.of("unheard-of")));
      assertEquals(Role.ADMIN, needed(method, List.of("metrics", "more")));
    }
    assertEquals(Role.READER, needed("OPTIONS", List.of("users")));
    assertEquals(Role.ADMIN, needed("PUT", List.of("checkpoints", "c", "x", "n")));
  }

  @Test
  void deletingAGroupIsAuditedWhoeverDoesIt() {
    assertTrue(Routes.of("DELETE", "", BASE + "/groups/g").is(Route.Trait.AUDITED));
  }

  @Test
  void eachRoleIncludesThoseBeforeIt() {
    assertEquals(
        List.of(
            "parley-monitor",
            "parley-auditor",
            "parley-reader",
            "parley-writer",
            "parley-corrector",
            "parley-admin"),
        Arrays.stream(Role.values()).map(Role::label).toList());
    assertTrue(Role.ADMIN.includes(Role.MONITOR));
    assertTrue(Role.READER.includes(Role.READER));
    assertEquals(false, Role.MONITOR.includes(Role.READER));
  }

  @Test
  void anAuditorIsNothingElseAndEveryReaderIsOne() {
    assertEquals(
        List.of(Role.AUDITOR),
        Arrays.stream(Role.values()).filter(Role.AUDITOR::includes).toList());
    assertEquals(
        List.of(Role.AUDITOR, Role.READER, Role.WRITER, Role.CORRECTOR, Role.ADMIN),
        Arrays.stream(Role.values()).filter(role -> role.includes(Role.AUDITOR)).toList());
    assertTrue(Role.READER.includes(Role.MONITOR));
  }

  @Test
  void aHostIsServedThatNobodyCanMakeLeadHere() {
    Set<String> names = Set.of("parley.example.org");
    for (String host :
        List.of(
            "localhost",
            "LOCALHOST:8080",
            "127.0.0.1",
            "10.1.2.3:80",
            "[::1]:8080",
            "parley.example.org",
            "Parley.Example.Org:443")) {
      assertTrue(Hosts.serves(host, names), host);
    }
    for (String host :
        Arrays.asList(
            null,
            "",
            ":80",
            "evil.example",
            "evil.example:8080",
            "localhost.evil.example",
            "127.0.0.1.evil.example",
            "x@localhost",
            "localhost/evil",
            "localhost:80:80",
            "localhost ",
            "parley.example.org.")) {
      assertEquals(false, Hosts.serves(host, names), host);
    }
  }
}
