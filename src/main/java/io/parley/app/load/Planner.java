package io.parley.app.load;

import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.read.Input;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the {@link Plan} for each input of a {@link Loader}. A plan reads much of the stream, so
 * the planner leaves it out where the input cannot share rows with another file.
 */
final class Planner {
  private final Target target;
  private final Bookmarks bookmarks;
  private final Supplier<RecentFiles> recent;

  /** The earlier files of the same dry run, which the next file is compared with too. */
  private final List<Plan.Rehearsal> rehearsals = new ArrayList<>();

  Planner(Target target, Bookmarks bookmarks, Supplier<RecentFiles> recent) {
    this.target = target;
    this.bookmarks = bookmarks;
    this.recent = recent;
  }

  void addRehearsal(Plan.Rehearsal rehearsal) {
    rehearsals.add(rehearsal);
  }

  boolean hasRehearsals() {
    return !rehearsals.isEmpty();
  }

  /**
   * Whether a plan can compare the input: it must be a file that can be read again, with columns.
   */
  static boolean canCompare(Input input) {
    return input.isFile()
        && !input.options().has(Option.UNCHECKED, Option.TEXT, Option.CLOUDEVENTS);
  }

  /** Returns the plan; null if the input needs no comparison with the stream. */
  @Nullable Plan plan(Input input, Recognition.Result found, int maxTotals, boolean dryRun)
      throws IOException {
    LoadOptions options = input.options();
    Resumption resumption = found.resumption();
    // A dry run and --missing always get one, for the totals and the missing rows.
    if (!canCompare(input)
        || !(dryRun || options.has(Option.MISSING) || mayOverlap(input, found))) {
      return null;
    }
    StoredRows stored = new StoredRows(target);
    if (stored.isEmpty() && !dryRun && !recent.get().hasOtherThan(resumption.source())) {
      return null;
    }
    long loaded = found.copied() > 0 ? found.copied() : resumption.start().lines();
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
  private boolean mayOverlap(Input input, Recognition.Result found) throws IOException {
    Resumption resumption = found.resumption();
    long loaded = resumption.start().lines();
    LoadOptions options = input.options();
    if (options.supersedes()
        || options.replaces()
        || options.matchesByContent()
        || resumption.history().undone().findAny().isPresent()
        || (loaded == 0 && options.hasIds())) {
      return true;
    }
    if ("separate".equals(options.text(Option.OVERLAP))
        || (options.has(Option.GROWING, Option.SOURCE) && !options.has(Option.OVERLAP))) {
      return options.has(Option.REMOVED_ROWS) && loaded == 0;
    }
    // The node compares bytes, and so takes a row for changed if only the order of its columns
    // differs from a corrected entry. The plan compares cells, so even a file that has not grown
    // needs one here.
    if (loaded == 0 || (options.hasIds() && !target.isUntouched())) {
      return true;
    }
    return found.copied() == 0
        && (options.hasIds() || bookmarks.hasOtherThan(resumption.source()))
        && Bookmark.readWhile(input, read -> read.lines() <= loaded).lines() > loaded;
  }
}
