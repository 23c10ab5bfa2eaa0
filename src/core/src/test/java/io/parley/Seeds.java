package io.parley;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestInfo;

/**
 * Runs a simulation with one seed after another, also after a failure. It then counts the failures
 * by rule, and says how to replay them. The seeds are fixed and count from 0, unless a system
 * property asks for others:
 *
 * <ul>
 *   <li>{@code parley.sim.seed=7} replays one seed.
 *   <li>{@code parley.sim.new=200} draws that many new seeds for each test.
 *   <li>{@code parley.sim.budget=PT2M} draws new seeds for that long in each test. If a number is
 *       given too, the test ends at the limit that it reaches first.
 * </ul>
 */
public final class Seeds {
  /** A failure that names its check. */
  public interface BrokenRule {
    /** Is the same for all failures of one check. */
    String rule();
  }

  /** The seeds that have broken one rule, and the first failure in full. */
  private record Failures(SortedSet<Long> seeds, AssertionError first) {}

  private static final int SEEDS_SHOWN = 20;

  private final String test;
  private final LongSupplier nanoTime;
  private final boolean fixed;
  private final boolean replay;
  private final long first;
  private final long count;
  private final long budgetNanos;

  Seeds(TestInfo test, long fixedCount, UnaryOperator<String> properties, LongSupplier nanoTime) {
    this.test =
        test.getTestClass().orElseThrow().getSimpleName()
            + "#"
            + test.getTestMethod().orElseThrow().getName();
    this.nanoTime = nanoTime;
    Optional<Long> replayed = property(properties, "seed").map(Long::valueOf);
    Optional<Long> drawn = property(properties, "new").map(Long::valueOf);
    Optional<Duration> budget = property(properties, "budget").map(Duration::parse);
    fixed = replayed.isEmpty() && drawn.isEmpty() && budget.isEmpty();
    replay = replayed.isPresent();
    budgetNanos = budget.map(Duration::toNanos).orElse(Long.MAX_VALUE);
    if (fixed) {
      first = 0;
      count = fixedCount;
    } else if (replayed.isPresent()) {
      first = replayed.get();
      count = 1;
    } else {
      // New seeds are consecutive too, because worlds choose their variant by a remainder.
      first = ThreadLocalRandom.current().nextLong(1L << 20, 1L << 40);
      count = drawn.orElse(Long.MAX_VALUE);
    }
    if (count < 1) {
      throw new IllegalArgumentException("A simulation needs at least one seed, but got " + count);
    }
  }

  /** The seeds of a test that takes {@code fixedCount} fixed seeds in this tier. */
  public static Seeds of(TestInfo test, long fixedCount) {
    return new Seeds(test, fixedCount, System::getProperty, System::nanoTime);
  }

  /** How many fixed seeds this tier gives to a simulation of the core. */
  public static long inTier() {
    return Long.getLong("parley.sim.seeds", 500);
  }

  private static Optional<String> property(UnaryOperator<String> properties, String name) {
    return Optional.ofNullable(properties.apply("parley.sim." + name));
  }

  /** Whether these are the fixed seeds. Only they are known to reach a world's rare cases. */
  public boolean areFixed() {
    return fixed;
  }

  public boolean isReplay() {
    return replay;
  }

  /** Runs one seed at a time. */
  public void run(LongConsumer simulation) {
    runOn(1, simulation);
  }

  /** Runs seeds on all processors. */
  public void runInParallel(LongConsumer simulation) {
    runOn(Runtime.getRuntime().availableProcessors(), simulation);
  }

  private void runOn(int threads, LongConsumer simulation) {
    // A run that hangs reports no failure, so its seeds must be known beforehand.
    announce("seeds count from " + first);
    long start = nanoTime.getAsLong();
    AtomicLong taken = new AtomicLong();
    Map<String, Failures> failures = new ConcurrentSkipListMap<>();
    Runnable worker =
        () -> {
          do {
            long index = taken.getAndIncrement();
            if (index >= count) {
              return;
            }
            try {
              simulation.accept(first + index);
            } catch (RuntimeException | Error e) {
              note(failures, first + index, e);
            }
          } while (nanoTime.getAsLong() - start < budgetNanos);
        };
    IntStream.range(0, threads).parallel().forEach(thread -> worker.run());
    String summary = summary(Math.min(taken.get(), count), failures);
    announce(summary);
    if (!failures.isEmpty()) {
      List<AssertionError> examples = failures.values().stream().map(Failures::first).toList();
      AssertionError all =
          new AssertionError(
              summary + "\n" + examples.get(0).getMessage(), examples.get(0).getCause());
      examples.stream().skip(1).forEach(all::addSuppressed);
      throw all;
    }
  }

  private void note(Map<String, Failures> failures, long seed, Throwable failure) {
    String rule = ruleOf(failure);
    announce("seed %d has failed: %s".formatted(seed, rule));
    failures
        .computeIfAbsent(
            rule, any -> new Failures(new ConcurrentSkipListSet<>(), replayable(seed, failure)))
        .seeds()
        .add(seed);
  }

  /** A failure that names no rule is known by its type, and by where the project has thrown it. */
  public static String ruleOf(Throwable failure) {
    Throwable root = failure;
    while (!(root instanceof BrokenRule) && root.getCause() != null) {
      root = root.getCause();
    }
    return root instanceof BrokenRule broken
        ? broken.rule()
        : root.getClass().getSimpleName()
            + Stream.of(root.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("io.parley."))
                .findFirst()
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
  }

  private static String summary(long ran, Map<String, Failures> failures) {
    int failed = failures.values().stream().mapToInt(one -> one.seeds().size()).sum();
    StringBuilder text = new StringBuilder("%d seeds ran, and %d failed".formatted(ran, failed));
    failures.forEach(
        (rule, its) ->
            text.append(
                "\n%6d  %s, with the seeds %s"
                    .formatted(
                        its.seeds().size(),
                        rule,
                        its.seeds().stream().limit(SEEDS_SHOWN).toList())));
    return text.toString();
  }

  private AssertionError replayable(long seed, Throwable cause) {
    return new AssertionError(
        "seed %d: %s%nReplay it: mvn -Pfull test \"-Dtest=%s\" -Dparley.sim.seed=%d"
            .formatted(seed, cause, test, seed),
        cause);
  }

  private void announce(String progress) {
    if (!fixed) {
      System.out.println(test + ": " + progress);
    }
  }
}
