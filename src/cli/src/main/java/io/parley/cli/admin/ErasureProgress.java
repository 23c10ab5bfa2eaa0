package io.parley.cli.admin;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.Units;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reads the member {@code erasures} of a node's status, which says whether all erasures are
 * finished in the cluster, and what holds them up. Both {@code erase} and {@code status} show it.
 */
final class ErasureProgress {
  private static final int MAX_NAMED_SITES = 20;

  private ErasureProgress() {}

  /**
   * Whether the erasures up to a time are finished. The member {@code since} is the time of the
   * oldest unfinished one. Later ones do not count, or a busy cluster would keep the command
   * waiting.
   */
  static boolean isFinished(Fields progress, Instant time) {
    return progress.flag("finished")
        || (progress.has("since") && Instant.parse(progress.text("since")).isAfter(time));
  }

  /** A line for each search that the erasures of some times could not complete. */
  static List<String> incompleteSearches(Fields progress, Predicate<Instant> times) {
    return progress.objects("incomplete").stream()
        .filter(one -> times.test(Instant.parse(one.text("time"))))
        .map(
            one ->
                "  erasure of %s: %s".formatted(Units.time(one.text("time")), one.text("warning")))
        .toList();
  }

  /** Names the sites that have yet to confirm an erasure, if there are any. */
  static Optional<String> unconfirmedSites(Fields progress) {
    Fields sites = progress.object("sites");
    List<String> names = sites.texts("unconfirmed");
    if (names.isEmpty()) {
      return Optional.empty();
    }
    int named = Math.min(names.size(), MAX_NAMED_SITES);
    return Optional.of(
        "Not yet confirmed by %s of %s sites: %s%s"
            .formatted(
                Units.number(names.size()),
                Units.number(names.size() + sites.number("confirmed")),
                String.join(", ", names.subList(0, named)),
                named < names.size() ? " and others (see parley sites)" : ""));
  }

  static String summary(Fields progress) {
    if (!progress.has("since")) {
      if (!progress.flag("finished")) {
        return "not known yet";
      }
      return progress.has("incomplete")
          ? "finished, except for what could not be searched (see parley erase --check)"
          : "all finished";
    }
    return "%s unfinished since %s%s"
        .formatted(
            Units.number(progress.number("unfinished")),
            Units.time(progress.text("since")),
            progress.flag("overdue") ? ", overdue" : "");
  }

  /** A line for each kind of hold, with its nodes. */
  static List<String> holds(Fields progress) {
    List<Fields> holds = progress.objects("heldBy");
    return holds.stream()
        .map(hold -> hold.text("detail"))
        .distinct()
        .map(
            detail ->
                holds.stream()
                    .filter(hold -> hold.text("detail").equals(detail))
                    .map(hold -> hold.text("node"))
                    .collect(Collectors.joining(", ", "", ": " + detail)))
        .toList();
  }
}
