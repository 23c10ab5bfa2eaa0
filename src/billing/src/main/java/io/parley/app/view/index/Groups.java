package io.parley.app.view.index;

import io.parley.app.view.Measure;
import io.parley.app.view.query.Extent;
import io.parley.app.view.query.Filter;
import io.parley.app.view.query.Group.Name;
import io.parley.app.view.query.Label;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.TotalsQuery;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the sums of the first {@code max} groups of a query, in the order of their windows and
 * texts. Cells arrive in any order, so it drops the greatest group whenever it has too many, and
 * ignores all cells from that group on. Its memory is thus that of one page.
 *
 * <p>A <b>cell</b> is a set of rows with one {@link Label}. A <b>group</b> is one row of the
 * result.
 */
final class Groups {

  private final List<Measure> measures;
  private final TotalsQuery query;
  private final long first;
  private final @Nullable Name after;
  private final int max;
  final NavigableMap<Name, Sums> sums = new TreeMap<>();

  /**
   * All groups of each window together, also the dropped ones. It is empty unless a formula needs
   * it.
   */
  final NavigableMap<Long, Sums> wholes = new TreeMap<>();

  private final boolean needsWholes;

  /** The least group that was dropped. */
  private @Nullable Name dropped;

  /**
   * @param first the start of the first window
   * @param after the last group of the page before, if that is of the first window
   */
  Groups(
      List<Measure> measures,
      TotalsQuery query,
      long first,
      @Nullable List<@Nullable String> after,
      int max) {
    this.measures = measures;
    this.query = query;
    this.first = first;
    this.after = after == null ? null : new Name(first, after);
    this.max = max;
    this.needsWholes = !query.derivation().totalled().isEmpty();
  }

  /** Lets an action add to the sums of a cell's groups, as far as they are in the page. */
  void add(Label label, Consumer<Sums> action) {
    if (label.start() < first || (dropped != null && label.start() > dropped.start())) {
      return;
    }
    if (needsWholes && selects(label)) {
      action.accept(wholes.computeIfAbsent(label.start(), start -> new Sums(measures)));
      // A page has at most max windows. One more is kept, because the first window may have had
      // all its groups on the page before.
      if (wholes.size() - 1 > max) {
        wholes.pollLastEntry();
      }
    }
    forEachName(
        label,
        name -> {
          if ((after == null || name.compareTo(after) > 0)
              && (dropped == null || name.compareTo(dropped) < 0)) {
            action.accept(sums.computeIfAbsent(name, one -> new Sums(measures)));
            if (sums.size() > max) {
              dropped = sums.pollLastEntry().getKey();
            }
          }
        });
  }

  /**
   * The groups of a cell, if the query selects it. An entry is in a group for each element of an
   * array, unless the query names one.
   */
  void forEachName(Label label, Consumer<Name> action) {
    if (!selects(label)) {
      return;
    }
    String failure = label.failure();
    if (failure != null) {
      throw Filter.failure(failure);
    }
    List<List<String>> choices = new ArrayList<>(query.by().size());
    int combinations = 1;
    for (int index : query.by()) {
      // A dimension has one text if it is the stream, site or key, or a field that the query
      // selects by value. Otherwise it has the field's texts, and none at all gives the group
      // null.
      String fixed =
          switch (index) {
            case Selection.STREAM -> label.stream();
            case Selection.SITE -> label.site();
            case Selection.KEY -> label.key();
            default -> query.selection().fields().get(index);
          };
      List<String> choice =
          fixed != null ? List.of(fixed) : index < 0 ? List.of() : label.fields().get(index);
      choices.add(choice);
      combinations *= Math.max(1, choice.size());
    }
    // Each number is read as digits of mixed bases, of which each picks one text of a dimension.
    for (int combination = 0; combination < combinations; combination++) {
      @Nullable String[] texts = new String[choices.size()];
      for (int i = 0, rest = combination; i < texts.length; i++) {
        List<String> choice = choices.get(i);
        if (!choice.isEmpty()) {
          texts[i] = choice.get(rest % choice.size());
          rest /= choice.size();
        }
      }
      action.accept(new Name(label.start(), Arrays.asList(texts)));
    }
  }

  private boolean selects(Label label) {
    return query.selection().matches(label.stream(), label.site(), label.key(), label.fields());
  }

  /** Puts the same cells into one group for each window. */
  Groups ungrouped() {
    return new Groups(
        measures,
        new TotalsQuery(query.selection(), query.window(), List.of(), List.of(), List.of()),
        first,
        null,
        max);
  }

  /** The group that follows the page; null if there is none. */
  @Nullable Name next() {
    return dropped;
  }

  /** The cells that can still change the page. */
  Extent extent() {
    long last = dropped == null ? Long.MAX_VALUE : dropped.start();
    // The wholes need the rows of all keys, so only the windows can then be bounded.
    return needsWholes
        ? new Extent(first, null, last, null)
        : new Extent(first, keyOf(after), last, keyOf(dropped));
  }

  /** The cells of the groups from one to another. */
  Extent extent(Name from, Name to) {
    return new Extent(from.start(), keyOf(from), to.start(), keyOf(to));
  }

  /** A group's key, as a bound for scans; null unless the groups are ordered by key first. */
  private @Nullable String keyOf(@Nullable Name name) {
    return name == null || query.by().indexOf(Selection.KEY) != 0 ? null : name.texts().get(0);
  }
}
