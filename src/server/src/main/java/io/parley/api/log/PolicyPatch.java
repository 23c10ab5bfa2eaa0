package io.parley.api.log;

import io.parley.api.http.JsonFields;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.node.retention.PolicyChange;
import io.parley.node.retention.PolicyChange.Limits;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import io.parley.text.internal.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * A JSON merge patch of the retention policy of a stream or a pattern.
 *
 * <p>Each map has only the limits that the request names: {@code age} in microseconds, {@code
 * entries} or {@code bytes}. A limit that the request sets to null has the value 0 here, which
 * {@link RetentionLimits} takes for "no limit". So <code>{"retention":{"age":null}}</code> lifts
 * the limit on age, and keeps the other two. A flag is empty if the request does not name it.
 *
 * @param inherit whether the limits of matching patterns apply; see {@link #change}
 */
@NullMarked
record PolicyPatch(
    SortedMap<String, Long> retention,
    SortedMap<String, Long> hardLimit,
    SortedMap<String, Long> archive,
    Optional<Boolean> erasable,
    Optional<Boolean> inherit,
    Optional<Boolean> correctable) {
  private static final List<String> LIMITS = List.of("age", "entries", "bytes");
  private static final Duration MAX_AGE = Duration.ofDays(365_000);

  /** The largest limit. Up to here, even a JSON reader that uses doubles reads a number exactly. */
  private static final long MAX_AMOUNT = (1L << 53) - 1;

  static PolicyPatch of(JsonFields fields) {
    // In a merge patch, null resets a field to its default.
    PolicyPatch patch =
        new PolicyPatch(
            limits(fields, "retention"),
            limits(fields, "hardLimit"),
            limits(fields, "archive"),
            fields.isNull("erasable") ? Optional.of(true) : fields.flag("erasable"),
            fields.isNull("inherit") ? Optional.of(true) : fields.flag("inherit"),
            fields.isNull("correctable") ? Optional.of(true) : fields.flag("correctable"));
    if (patch.inherit.orElse(false) && patch.hasLimits()) {
      throw RequestException.invalid(
          "inherit: got true together with limits, want either the patterns' limits or these");
    }
    return patch;
  }

  private static SortedMap<String, Long> limits(JsonFields fields, String name) {
    SortedMap<String, Long> changed = new TreeMap<>();
    if (fields.isNull(name)) {
      LIMITS.forEach(limit -> changed.put(limit, 0L));
    } else if (fields.has(name)) {
      JsonFields object = fields.object(name, LIMITS).orElseThrow();
      try {
        LIMITS.stream()
            .filter(object::has)
            .forEach(limit -> changed.put(limit, value(object, limit)));
      } catch (RequestException e) {
        throw RequestException.invalid(name + "." + e.getMessage() + ", or null for no limit");
      }
    }
    return changed;
  }

  private static long value(JsonFields object, String limit) {
    if (object.isNull(limit)) {
      return 0;
    }
    if (!limit.equals("age")) {
      return object.whole(limit, 1, MAX_AMOUNT).orElseThrow();
    }
    Duration age = object.duration(limit, DurationText.UNLIMITED).orElseThrow();
    if (age.isNegative() || age.isZero() || age.compareTo(MAX_AGE) > 0) {
      throw RequestException.invalid(
          "age: got %s, want more than zero and at most P%dD"
              .formatted(Quoted.of(object.raw(limit)), MAX_AGE.toDays()));
    }
    return TimeUnit.MICROSECONDS.convert(age);
  }

  boolean needsArchive() {
    return archive.values().stream().anyMatch(limit -> limit > 0);
  }

  private boolean hasLimits() {
    return !(retention.isEmpty() && hardLimit.isEmpty() && archive.isEmpty());
  }

  /**
   * Returns the change for a stream or a pattern. The field {@code inherit} decides whose limits
   * apply afterwards:
   *
   * <ul>
   *   <li>True drops the name's own limits, so that those of the patterns apply ({@code
   *       INHERITED}).
   *   <li>False gives it the patched limits, and always stores for a stream that it is exempt from
   *       the patterns ({@code PINNED}). That exemption stays if the stream later loses its limits.
   *   <li>Without the field, it gets the patched limits if the patch names any ({@code OWN}). An
   *       exemption is then considered only if the stream is left without any limit.
   * </ul>
   */
  PolicyChange change(String name) {
    return new PolicyChange(
        name,
        inherit
            .map(inherits -> inherits ? Limits.INHERITED : Limits.PINNED)
            .orElse(hasLimits() ? Limits.OWN : Limits.UNCHANGED),
        this::applyTo,
        correctable.orElse(null));
  }

  private StreamPolicy applyTo(StreamPolicy policy) {
    return new StreamPolicy(
        policy.stream(),
        apply(retention, policy.retention()),
        apply(hardLimit, policy.hardLimit()),
        erasable.orElse(policy.erasable()),
        apply(archive, policy.archive()));
  }

  private static RetentionLimits apply(Map<String, Long> changed, RetentionLimits limits) {
    return new RetentionLimits(
        changed.getOrDefault("age", limits.age()),
        changed.getOrDefault("entries", limits.entries()),
        changed.getOrDefault("bytes", limits.bytes()));
  }

  /**
   * Returns the patch as text, which tells a retry from another request with the same idempotency
   * key.
   */
  String text() {
    return retention
        + " "
        + hardLimit
        + " "
        + archive
        + " "
        + erasable.map(String::valueOf).orElse("")
        + inherit.map(inherits -> " inherit=" + inherits).orElse("")
        + correctable.map(allowed -> " correctable=" + allowed).orElse("");
  }
}
