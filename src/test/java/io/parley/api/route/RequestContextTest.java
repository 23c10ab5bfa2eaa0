package io.parley.api.route;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestContextTest {
  private final RequestContext context = new RequestContext("GET", "", "/api/v1");
  private final List<String> ran = new ArrayList<>();

  @Test
  void eachTaskRunsOnceAtItsStage() {
    context.onEnd(() -> ran.add("quota"));
    context.onReturn(() -> ran.add("page"));
    context.onReturn(() -> ran.add("stream"));
    context.returned();
    context.returned();
    assertEquals(List.of("page", "stream"), ran);
    context.end();
    context.end();
    assertEquals(List.of("page", "stream", "quota"), ran);
  }

  @Test
  void aReservationAfterTheEndIsReleasedAtOnce() {
    context.end();
    context.onEnd(() -> ran.add("body"));
    assertEquals(List.of("body"), ran);
  }
}
