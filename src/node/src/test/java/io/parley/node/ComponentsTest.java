package io.parley.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.text.internal.Warning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComponentsTest {
  private static final Duration DEADLINE = Duration.ofSeconds(7);

  private final List<String> steps = new ArrayList<>();
  private final Metrics metrics = new Metrics();

  private Component recorded(String name) {
    return new Component(name)
        .metrics(all -> steps.add("metrics " + name))
        .start(() -> steps.add("start " + name))
        .tick(() -> steps.add("tick " + name))
        .stop(deadline -> steps.add("stop " + name + " " + deadline));
  }

  @Test
  void componentsStartAndTickInOrderAndStopInReverse() {
    Components components = new Components(recorded("a"), new Component("idle"), recorded("b"));
    components.start(metrics);
    components.tick();
    components.stop(DEADLINE);
    assertEquals(
        List.of(
            "metrics a",
            "metrics b",
            "start a",
            "start b",
            "tick a",
            "tick b",
            "stop b PT7S",
            "stop a PT7S"),
        steps);
  }

  @Test
  void aFailedStartIsThrownAndNeitherStartsNorStopsOthers() {
    IllegalStateException failure = new IllegalStateException("cannot start");
    Component failing =
        new Component("b")
            .start(
                () -> {
                  throw failure;
                });
    Components components = new Components(recorded("a"), failing, recorded("c"));
    assertSame(failure, assertThrows(IllegalStateException.class, () -> components.start(metrics)));
    assertEquals(List.of("metrics a", "metrics c", "start a"), steps);
  }

  @Test
  void aFailedStopSkipsNoOtherComponent() {
    Component failing =
        new Component("b")
            .stop(
                deadline -> {
                  throw new IllegalStateException("cannot stop");
                });
    Component unloadable =
        new Component("d")
            .stop(
                deadline -> {
                  throw new NoClassDefFoundError("undeployed");
                });
    new Components(recorded("a"), failing, recorded("c"), unloadable).stop(DEADLINE);
    assertEquals(List.of("stop c PT7S", "stop a PT7S"), steps);
  }

  @Test
  void theStatusHasWhatEachComponentSaysNow() {
    List<String> first = new ArrayList<>();
    Components components =
        new Components(
            new Component("a").problems(() -> first).warnings("a", () -> List.of("slow", "old")),
            new Component("idle"),
            new Component("b")
                .problems(() -> List.of("forked"))
                .warnings(() -> List.of(new Warning("b", "late"))));
    assertEquals(List.of("forked"), components.problems());
    first.add("full");
    assertEquals(List.of("full", "forked"), components.problems());
    assertEquals(
        List.of(new Warning("a", "slow"), new Warning("a", "old"), new Warning("b", "late")),
        components.warnings());
  }

  @Test
  void theMetricsOfAComponentAreScraped() {
    new Components(new Component("a").metrics(all -> all.gauge("parley.a", "A", () -> 3, n -> n)))
        .start(metrics);
    String scraped = metrics.registry().scrape();
    assertTrue(scraped.contains("parley_a 3.0"), scraped);
  }
}
