package io.parley.app.load;

import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.read.Input;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the {@link Plan} for each input of a {@link Loader}. A plan reads much of the stream, so
 * the planner leaves it out where the input cannot share rows with another file.
 *
 * @param rehearsals the earlier files of the same dry run, which the next file is compared with too
 */
record Planner(
    Target target,
    Bookmarks bookmarks,
    Supplier<RecentFiles> recent,
    List<Plan.Rehearsal> rehearsals) {

  /**
   * Whether a plan can compare the input: it must be a file that can be read again, with columns.
   */
  static boolean canCompare(Input input) {
    return input.isFile()
        && !input.options().has(Option.UNCHECKED, Option.TEXT, Option.CLOUDEVENTS);
  }

  /** Returns the plan; null if the input needs no comparison with the stream. */
  @Nullable Plan plan(Input input, Resumption resumption, int maxTotals, boolean dryRun)
      throws IOException {
    LoadOptions options = input.options();
    // A dry run and --missing always get one, for the totals and the missing rows.
    if (!canCompare(input)
        || !(dryRun || options.has(Option.MISSING) || mayOverlap(input, resumption))) {
      return null;
    }
    StoredRows stored = new StoredRows(target);
    if (stored.isEmpty() && !dryRun && !recent.get().hasOtherThan(resumption.source())) {
      return null;
    }
    long loaded = resumption.copied > 0 ? resumption.copied : resumption.start().lines();
    CurrentFiles files = new CurrentFiles(bookmarks, resumption.superseding, options.hasIds());
    Plan plan = new Plan(target, input, resumption, loaded, files, recent.get(), maxTotals);
    plan.compare(stored, rehearsals, dryRun);
    // Two loads that each rely on the other could never be undone.
    if (loaded > 0 && plan.reliesOnOthers() && files.isReliedOn(resumption.source())) {
      resumption.beginLoad(loaded + 1);
    }
    return plan;
  }

  /** Whether the file may share rows with other files, or its rows need more than a look-up. */
  private boolean mayOverlap(Input input, Resumption resumption) throws IOException {
    long loaded = resumption.start().lines();
    LoadOptions options = input.options();
    if (options.supersedes()
        || options.replaces()
        || options.matchesByContent()
        || resumption.history().undone().findAny().isPresent()
        || (loaded == 0 && options.hasIds())) {
      return true;
    }
    if (("separate".equals(options.text(Option.OVERLAP)) && !options.separatesRowIds())
        || (options.has(Option.GROWING, Option.SOURCE) && !options.has(Option.OVERLAP))) {
      return options.has(Option.REMOVED_ROWS) && loaded == 0;
    }
    // The node compares bytes, and so takes a row for changed if only the order of its columns
    // differs from a corrected entry. The plan compares cells, so even a file that has not grown
    // needs one here.
    if (loaded == 0 || (options.hasIds() && !target.isUntouched())) {
      return true;
    }
    return resumption.copied == 0
        && (options.hasIds() || bookmarks.hasOtherThan(resumption.source()))
        && Bookmark.readWhile(input, read -> read.lines() <= loaded).lines() > loaded;
  }
}
