package io.parley.api.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.access.Role;
import io.parley.api.problem.RequestException;
import io.parley.api.route.Route.Trait;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutesTest {
  private static Route route(String method, String path) {
    return Routes.of(method, "/parley", "/parley/api/" + path);
  }

  @ParameterizedTest
  @CsvSource({
    "GET, v1/log/unknown, READER",
    "POST, v1/log/unknown, WRITER",
    "PUT, v1/log/entries, ADMIN",
    "POST, v1//log/%66eed/, READER",
    "POST, v1/log/feed/more, WRITER",
    "HEAD, v1/status/, MONITOR",
    "GET, v1/tlog/o/tile/0/x001/234.p/5, AUDITOR",
    "POST, v1/tlog, ADMIN",
    "GET, v1/tlog/../log/feed, ADMIN",
    "GET, v1/log/entries/o/receipt, READER",
    "GET, v1/log/entries/o/0/receipt/more, READER",
    "GET, v1/batch, ADMIN",
    "GET, v1/log/../users, ADMIN",
    "GET, v1/log%2F%2E%2E%5Cusers, ADMIN",
    "GET, v1/log/%zz, ADMIN",
    "OPTIONS, v1/unknown, READER",
    "OPTIONS, v2/log, ADMIN",
    "GET, v1log, ADMIN",
    "POST, v1/streams/a%2Fb/entries, WRITER",
    "PATCH, v1/streams/a, ADMIN",
    "POST, v1//log/%65rasures/, ADMIN",
    "GET, v1/sources/https%3A%2F%2Fa%2Fb, READER",
    "PUT, v1/checkpoints/c/nodes/a%2Fb, ADMIN"
  })
  void unknownPathsAndOddSpellingsHaveARole(String method, String path, Role role) {
    assertEquals(role, route(method, path).role());
  }

  @ParameterizedTest
  @CsvSource({
    "PUT, v1/registers/a%2Fb, CONDITIONAL, true",
    "PUT, v1/registers/a/b, CONDITIONAL, false",
    "PUT, v1/registers/, CONDITIONAL, false",
    "PUT, v1/checkpoints/c/nodes/n, STREAMED_BODY, true",
    "POST, v1/checkpoints/c/nodes/n, STREAMED_BODY, false",
    "POST, v1/log/entries, GZIP_BODY, true",
    "POST, v1/streams/a/entries, GZIP_BODY, true",
    "POST, v1/streams/a/events, GZIP_BODY, true",
    "POST, v1/batch, GZIP_BODY, true",
    "POST, v1/log/feed, GZIP_BODY, false",
    "PATCH, v1/streams/a, GZIP_BODY, false",
    "GET, v1/watch, EVENT_STREAM, true",
    "GET, v1/registers/watch, EVENT_STREAM, false",
    "POST, v1/log/lag, READ, true",
    "POST, v1/log/entries, READ, false",
    "GET, v1/checkpoints/policy, CELL_READ, true",
    "POST, v1/maxima/m, CELL_READ, false",
    "GET, v1/tlog/o/tile/0/000, UNCACHED, true",
    "GET, v1/log/entries/o/0/receipt, UNCACHED, true",
    "GET, v1/log/entries/o/0, UNCACHED, true",
    "GET, v1/log/entries, UNCACHED, false",
    "OPTIONS, v1/users, CONFIDENTIAL, true",
    "PUT, v1/peers/n, CONFIDENTIAL, false"
  })
  void traitsDependOnMethodAndPath(String method, String path, Trait trait, boolean expected) {
    assertEquals(expected, route(method, path).is(trait));
  }

  @Test
  void aRouteRefusesParleyHeadersThatItCannotHonour() {
    Set<ParleyHeader> accepted = route("POST", "v1/batch").headers();
    assertEquals(
        Set.of(
            ParleyHeader.CURSOR,
            ParleyHeader.DEADLINE,
            ParleyHeader.FAILOVER,
            ParleyHeader.LANE,
            ParleyHeader.NODES,
            ParleyHeader.TARGET,
            ParleyHeader.TIME),
        accepted);
    assertFalse(route("POST", "v1/groups/g/members/m/acks").headers().contains(ParleyHeader.LANE));
    ParleyHeader.require("parley-nodes", accepted);
    ParleyHeader.require("Prefer", accepted);
    for (String header : List.of("Parley-Root", "PARLEY-Unknown")) {
      assertThrows(RequestException.class, () -> ParleyHeader.require(header, accepted));
    }
  }
}
