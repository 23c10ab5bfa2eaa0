package io.parley.api.route;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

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

  @Test
  void aReservationAfterTheEndIsReleasedAtOnce() {
    context.end();
    context.onEnd(() -> ran.add("body"));
    assertEquals(List.of("body"), ran);
  }
}
