package io.parley.api.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.access.Scope;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestContextTest {
  private final RequestContext context = new RequestContext("GET", "", "/api/v1");
  private final List<String> ran = new ArrayList<>();

  @Test
  void eachTaskRunsOnceAtItsStage() throws IOException {
    context.onEnd(() -> ran.add("quota"));
    context.onReturn(() -> ran.add("page"));
    context.onReturn(() -> ran.add("stream"));
    context.returned();
    context.returned();
    assertEquals(List.of("page", "stream"), ran);
    context.setResponder((request, response) -> ran.add("response"));
    context.respond(null, null);
    context.respond(null, null);
    context.end();
    context.end();
    assertEquals(List.of("page", "stream", "response", "quota"), ran);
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

  @Test
  void aReservationAfterTheEndIsReleasedAtOnce() {
    context.end();
    context.onEnd(() -> ran.add("body"));
    assertEquals(List.of("body"), ran);
  }
}
