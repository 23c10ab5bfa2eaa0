package io.parley.app.view.index;

import io.parley.app.view.index.PeriodRows.Span;
import io.parley.app.view.index.RemovalSet.Erasures;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.app.view.rows.Part;
import io.parley.merkle.Hash;
import io.parley.replica.LogHead;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Writes and reads the user data of a Lucene commit, in which a {@link Build} stores its state. The
 * data is a map of names to Base64 texts. What is read must have passed {@link
 * IndexUpgrade#commitOf}.
 */
final class CommitData {
  static final String FINGERPRINT = "fingerprint";
  private static final String LOGS = "logs";
  private static final String PURGED = "purged";
  static final String PROGRESS = "progress";
  static final String OBSERVATIONS = "observations";

  static final String TRACING = "tracing";
  static final String RECIPE = "recipe";
  static final String REREADING = "rereading";
  static final String SKIPPED = "skipped";
  private static final String PERIODS = "periods";

  /**
   * Is present, with an empty value, if all corrections must be compared with the statements again.
   */
  private static final String RECHECKS = "rechecks";

  /** Is present, with an empty value, for a view without periods; it traces expired voids. */
  static final String KEEPS_VOIDS = "keepsVoids";

  private CommitData() {}

  /** The recipe of a commit, which may be of another definition or release than the wanted one. */
  static Recipe recipeIn(Map<String, String> data) {
    return Recipe.read(reader(data, RECIPE));
  }

  /** Whether a commit has this fingerprint, and was made from a prefix of the present logs. */
  static boolean fits(Map<String, String> data, Key fingerprint, ReplicaState logs) {
    if (!fingerprint.toString().equals(data.get(FINGERPRINT))) {
      return false;
    }
    for (Bytes.Reader in = reader(data, LOGS); in.hasMore(); ) {
      OriginState now = logs.of(in.origin());
      long version = in.natural();
      long size = in.natural();
      Hash root = Hash.of(in.key().bytes());
      // A log must not have shrunk. Only its present root is at hand, so the roots are compared
      // only if it has not grown either. The fingerprint covers logs that were rewritten.
      if (now.version() < version
          || now.log().size() < size
          || (now.log().size() == size && !now.log().root().equals(root))) {
        return false;
      }
    }
    return true;
  }

  static Bytes.Reader reader(Map<String, String> data, String name) {
    return new Bytes.Reader(Base64.getDecoder().decode(Objects.requireNonNull(data.get(name))));
  }

  static String text(Bytes.Writer out) {
    return Base64.getEncoder().encodeToString(out.toBytes());
  }

  /** Whether the commit's files hold no row that these erasures cover. */
  static boolean isPurgedOf(Map<String, String> data, Erasures erasures) {
    return Long.toString(erasures.hash).equals(data.get(PURGED));
  }

  static void restore(Build build, Map<String, String> data) {
    if (data.isEmpty()) {
      return;
    }
    read(build, reader(data, PROGRESS));
    build.tracing.read(reader(data, TRACING));
    build.observations.restore(reader(data, OBSERVATIONS));
    build.rereading.restore(reader(data, REREADING));
    for (Bytes.Reader in = reader(data, SKIPPED); in.hasMore(); ) {
      build.observations.skippedAfter(in.fixed(), in.vector());
    }
    if (data.containsKey(RECHECKS)) {
      build.rechecks.add(true, List.of());
    }
  }

  /** Plans what must be read again. Returns false if the stored rows are of no use. */
  static boolean resume(Build build) {
    Map<String, String> data = build.committed();
    if (data.isEmpty()) {
      return true;
    }
    Recipe before = recipeIn(data);
    if (!build.rereading.plan(before, build.recipe)) {
      return false;
    }
    if (!before.equals(build.recipe)) {
      // This marks the build as changed, so that the new recipe is committed even if no row
      // changes.
      build.upkeep.traced();
    }
    // New rules of a zone spoil the rows only if they have moved the bounds of a period that has
    // some.
    return periodBounds(build).equals(data.get(PERIODS))
        || before.zoneRules() == build.recipe.zoneRules();
  }

  /** A hash of the bounds of the periods that have rows. Other rules of the zone may move them. */
  private static String periodBounds(Build build) {
    Bytes.Writer out = new Bytes.Writer();
    build.spans.all().stream()
        .map(Span::period)
        .distinct()
        .map(build::periodAt)
        .forEach(period -> out.fixed(period.start()).fixed(period.end()));
    return out.toHash(Keys.LONG_HASH).toString();
  }

  /**
   * The data of a commit.
   *
   * @param purged the erasures whose rows have left the index's files
   */
  static Map<String, String> of(Build build, ReplicaState logs, Erasures purged) {
    Bytes.Writer heads = new Bytes.Writer();
    build
        .cursor
        .asMap()
        .forEach(
            (origin, version) -> {
              LogHead head = logs.of(origin).head();
              heads.origin(origin).natural(version).natural(head.size()).bytes(head.root().bytes());
            });
    Map<String, String> data = new HashMap<>();
    data.put(FINGERPRINT, build.fingerprint.toString());
    data.put(RECIPE, text(build.recipe.write()));
    data.put(REREADING, text(build.rereading.encode()));
    data.put(SKIPPED, text(build.observations.encodeSkipped()));
    data.put(PERIODS, periodBounds(build));
    data.put(LOGS, text(heads));
    data.put(TRACING, text(build.tracing.write()));
    data.put(OBSERVATIONS, text(build.observations.encode()));
    data.put(PURGED, Long.toString(purged.hash));
    data.put(PROGRESS, text(progress(build)));
    if (build.view.period() == null) {
      data.put(KEEPS_VOIDS, "");
    }
    if (build.rechecks.due().corrections()) {
      data.put(RECHECKS, "");
    }
    return data;
  }

  private static Bytes.Writer progress(Build build) {
    // The copies that are due for a recheck are not stored. If there are any, the commit says that
    // nothing was compared, so that a restart compares all rows.
    PeriodState stored =
        build.rechecks.due().copies().isEmpty() ? build.state : build.state.uncompared();
    Bytes.Writer out = new Bytes.Writer().vector(build.cursor).bytes(stored.encode());
    out.natural(build.counts.size());
    build.counts.forEach((part, its) -> part.write(out).bytes(its.encode()));
    out.natural(build.settled.size());
    build.settled.forEach((period, upTo) -> out.fixed(period).vector(upTo));
    out.natural(build.hasCorrections ? 1 : 0).natural(build.corrected.size());
    build.corrected.forEach((period, upTo) -> out.fixed(period).vector(upTo));
    build.spans.all().forEach(span -> out.bytes(span.encode()));
    return out;
  }

  private static void read(Build build, Bytes.Reader in) {
    build.cursor = in.vector();
    build.state = PeriodState.decode(in.key().bytes());
    for (int left = in.count(); left > 0; left--) {
      build.counts.put(Part.read(in), Counts.decode(in.key().bytes()));
    }
    for (int left = in.count(); left > 0; left--) {
      build.settled.put(in.fixed(), in.vector());
    }
    build.hasCorrections = in.count() == 1;
    for (int left = in.count(); left > 0; left--) {
      build.corrected.put(in.fixed(), in.vector());
    }
    while (in.hasMore()) {
      build.spans.change(List.of(Span.decode(in.key().bytes())));
    }
  }
}
