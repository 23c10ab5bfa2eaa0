package io.parley.export;

import io.parley.crdt.Origin;
import io.parley.replica.ArchiveCell;
import io.parley.replica.CellKinds;
import io.parley.replica.Replica;
import io.parley.replica.RetentionLimits;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.retention.PolicyRule;
import io.parley.replica.internal.stream.Patterns;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Refuses an imported retention policy for a pattern of streams, such as {@code orders.*}, if it
 * would tighten the limits of entries that the exporting node did not have. The administrator who
 * confirmed the policy there could not know that it would expire those entries.
 */
final class ImportedPatterns {
  private final Replica replica;
  private final ExportCheck file;
  private final WriteBatch batch;

  ImportedPatterns(Replica replica, ExportCheck file, WriteBatch batch) {
    this.replica = replica;
    this.file = file;
    this.batch = batch;
  }

  /** Checks the policies of a page. Call it after the page was added to the batch. */
  void check(Policies<?, RetentionLimits> arriving) {
    Policies<?, RetentionLimits> before = replica.removals().resolver();
    // Skip a page without policies. Also skip it if no pattern is involved, old or new.
    if (!arriving.concerns("**") || !(hasPatterns(arriving) || hasPatterns(before))) {
      return;
    }
    Policies<?, RetentionLimits> after = CellKinds.policies(replica.store(), batch.changes().put());
    for (String stream : KnownStreams.of(replica)) {
      PolicyRule<RetentionLimits> rule = after.rule(stream);
      if (rule != null
          && Patterns.hasWildcard(rule.name())
          && LockedPolicies.isStricter(rule, LockedPolicies.limits(before, stream))
          && replica.state().origins().keySet().stream()
              .anyMatch(log -> hasUnexported(log, stream))) {
        throw file.refusal(
            ExportException.Kind.CONFLICT,
            "the file would apply the stricter policy of \"%s\" (retention: %s; hard limit: %s) to stream \"%s\", which has entries that the exporting node lacks; set that policy here first, or patch the stream with {\"inherit\": false}"
                .formatted(rule.name(), text(rule.retention()), text(rule.hardLimit()), stream));
      }
    }
  }

  private static boolean hasPatterns(Policies<?, RetentionLimits> policies) {
    return policies.anyRule(rule -> Patterns.hasWildcard(rule.name()));
  }

  /**
   * Whether this node has unexpired entries of the stream and origin, stored or archived, beyond
   * the version that the exporting node had.
   */
  private boolean hasUnexported(Origin origin, String stream) {
    long after = Math.max(file.known(origin), replica.removals().expiredUpTo(origin, stream));
    long upTo = replica.state().version(origin);
    ArchiveCell archived = replica.removals().archived(origin).get(stream);
    return (archived != null && archived.entries() > 0 && archived.upTo().version() > after)
        || (after < upTo && !replica.store().summaries(origin, stream, after, upTo, 1).isEmpty());
  }

  private static String text(RetentionLimits limits) {
    List<String> parts = new ArrayList<>();
    if (limits.age() > 0) {
      parts.add("age " + Duration.of(limits.age(), ChronoUnit.MICROS));
    }
    if (limits.entries() > 0) {
      parts.add("entries " + limits.entries());
    }
    if (limits.bytes() > 0) {
      parts.add("bytes " + limits.bytes());
    }
    return parts.isEmpty() ? "none" : String.join(", ", parts);
  }
}
