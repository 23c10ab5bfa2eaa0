package io.parley.timer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.support.Eventually;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerService;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Simulates a server whose timers never fire, as after the wall clock is set back. */
class IntervalTimerTest {
  private final List<Timer> running = new ArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  private final IntervalTimer timer = new IntervalTimer(nanos::get);
  private final TimerService server =
      proxy(
          TimerService.class,
          method ->
              switch (method) {
                case "getTimers" -> List.copyOf(running);
                case "createIntervalTimer" -> created();
                default -> throw new AssertionError(method);
              });

  private boolean refuses;
  private Runnable beforeCancelling = () -> {};

  private interface Calls {
    Object call(String method);
  }

  @SuppressWarnings("ReferenceEquality") // It implements equals for the proxy.
  private static <T> T proxy(Class<T> type, Calls calls) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) ->
                method.getName().equals("equals")
                    ? self == arguments[0]
                    : calls.call(method.getName())));
  }

  private Timer created() {
    if (refuses) {
      throw new IllegalArgumentException("initialExpiration.getTime() = -1");
    }
    Timer[] created = new Timer[1];
    created[0] =
        proxy(
            Timer.class,
            method -> {
              assertEquals("cancel", method);
              beforeCancelling.run();
              running.remove(created[0]);
              return null;
            });
    running.add(created[0]);
    return created[0];
  }

  private void pass(Duration time) {
    nanos.addAndGet(time.toNanos());
  }

  @Test
  void aBeatThatIsOverdueSetsTheTimerAnewOnceAndOneInTimeDoesNot() {
    timer.every(Duration.ofSeconds(1));
    assertFalse(timer.look(server));
    Timer first = running.get(0);
    pass(Duration.ofMillis(1_080));
    assertFalse(timer.look(server));
    timer.beat();
    pass(Duration.ofMillis(1_080));
    assertFalse(timer.look(server));
    assertEquals(List.of(first), running);

    pass(Duration.ofMillis(100));
    assertTrue(timer.look(server));
    assertFalse(timer.look(server));
    assertEquals(1, running.size());
    assertFalse(running.contains(first));
  }

  @Test
  void aClockThatIsSteppedAgainAndAgainOrAllowsNoTimerCostsNoBeat() {
    timer.every(Duration.ofSeconds(1));
    assertFalse(timer.look(server));
    pass(Duration.ofMillis(1_150));
    assertTrue(timer.look(server));
    refuses = true;
    for (int beat = 0; beat < 20; beat++) {
      pass(Duration.ofMillis(500));
      assertFalse(timer.look(server));
      pass(Duration.ofMillis(501));
      assertTrue(timer.look(server), "beat " + beat);
    }
    assertEquals(List.of(), running);
    refuses = false;
    pass(Duration.ofMillis(1_001));
    assertTrue(timer.look(server));
    assertEquals(1, running.size());
  }

  @Test
  void aChangedIntervalIsSetAndWhatHasNeverBegunIsNot() {
    pass(Duration.ofHours(1));
    assertFalse(timer.look(server));
    assertEquals(List.of(), running);
    timer.every(Duration.ofHours(1));
    assertFalse(timer.look(server));
    Timer first = running.get(0);
    timer.every(Duration.ofSeconds(1));
    assertFalse(timer.look(server));
    assertEquals(1, running.size());
    assertFalse(running.contains(first));
    pass(Duration.ofMillis(1_101));
    assertTrue(timer.look(server));
  }

  /** Like WildFly, this server cancels no timer while its callback runs. */
  @Test
  void aBeatUnderWayIsNotHeldUpByTheLookThatWaitsForIt() {
    timer.every(Duration.ofSeconds(1));
    assertFalse(timer.look(server));
    pass(Duration.ofSeconds(2));
    beforeCancelling =
        () ->
            CompletableFuture.runAsync(timer::beat)
                .orTimeout(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS)
                .join();
    assertTrue(timer.look(server));
    assertEquals(1, running.size());
  }
}
