package io.parley.app;

import io.parley.concurrent.SerialTask;
import io.parley.node.Component;
import io.parley.node.Platform;
import io.parley.node.retention.PolicyService;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Warns of hard limits that can delete entries before they are billed, sent or delivered. Ordinary
 * retention waits for statements, sites and sinks, but a stream's hard limit does not. Setting such
 * a limit needs a confirmation, but a reader may also come later, or from another node.
 * Thread-safe.
 */
final class HardLimitWarnings {
  /**
   * The seconds between reviews while nothing is known to have changed. They are needed because a
   * site gets its rules from headquarters without any change of a definition.
   */
  private static final int TICKS = 60;

  private static final System.Logger LOG = System.getLogger(HardLimitWarnings.class.getName());

  private final Store store;
  private final Supplier<Map<String, List<String>>> readers;
  private final SerialTask task;
  private final AtomicInteger ticks = new AtomicInteger();

  /** Whether a policy or a definition has changed since the last review, or that review failed. */
  private volatile boolean outdated = true;

  /** Whether the last review found a hard limit. Without one, definitions do not matter. */
  private volatile boolean anyLimit;

  private volatile List<String> warnings = List.of();

  /**
   * Creates the review, which first runs at the next tick.
   *
   * @param readers gives the stream patterns that must lose no entry. Each key is a clause for the
   *     warning that says who needs them, such as {@code view "usage" bills them}
   */
  HardLimitWarnings(Platform node, Supplier<Map<String, List<String>>> readers) {
    this.store = node.store();
    this.readers = readers;
    this.task =
        new SerialTask(
            node.executor(),
            this::review,
            e -> {
              outdated = true;
              LOG.log(System.Logger.Level.DEBUG, "The hard limits will be reviewed again", e);
            });
  }

  Component component() {
    return new Component("the review of hard limits")
        .committed(this::committed)
        .tick(this::tick)
        .warnings("hard-limit-on-needed-entries", () -> warnings)
        .stop(task::stop);
  }

  private void committed(Changes changes) {
    for (NamedCell cell : changes.put()) {
      if (setsLimits(cell) || (anyLimit && cell.kind().equals(CellKinds.definitions().kind()))) {
        outdated = true;
      }
    }
  }

  /** Whether a cell is a retention policy. Testing the label first saves work for most cells. */
  private static boolean setsLimits(NamedCell cell) {
    return CellKinds.traits(cell.kind()).label().equals("retention")
        && CellKinds.policies(List.of(cell)).concerns("**");
  }

  private void tick() {
    if (outdated || (anyLimit && ticks.incrementAndGet() % TICKS == 0)) {
      task.ask();
    }
  }

  private void review() {
    // Clear this before reading, so that a change during the review causes another one.
    outdated = false;
    anyLimit =
        CellKinds.policies(store, List.of())
            .anyRule(rule -> !rule.hardLimit().equals(RetentionLimits.NONE));
    Map<String, List<String>> harmed = new TreeMap<>();
    if (anyLimit) {
      for (var reader : readers.get().entrySet()) {
        for (String name : PolicyService.hardLimitsOn(store, reader.getValue())) {
          harmed.computeIfAbsent(name, _ -> new ArrayList<>()).add(reader.getKey());
        }
      }
    }
    warnings =
        harmed.entrySet().stream()
            .map(
                one ->
                    "hard limit of \"%s\": it can delete entries before %s. Use a retention, which waits, and bound the disk with parley.max-bytes"
                        .formatted(one.getKey(), String.join(", or ", one.getValue())))
            .toList();
  }
}
