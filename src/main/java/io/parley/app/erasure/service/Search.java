package io.parley.app.erasure.service;

import io.parley.app.view.EventTime;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.archive.ArchiveException;
import io.parley.crdt.InvalidInputException;
import io.parley.node.error.ParleyException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads views for one erasure. The erasure must neither fail nor wait long because of a view, so
 * the search has a time limit, and notes the views that it could not finish.
 */
final class Search {
  static final int PAGE = 1000;

  private static final System.Logger LOG = System.getLogger(Search.class.getName());

  final SortedSet<String> incomplete = new TreeSet<>();
  private final long deadline;

  Search(Duration limit) {
    this.deadline = System.nanoTime() + limit.toNanos();
  }

  static Selection byKey(String key) {
    return new Selection(stream -> true, EventTime.MIN, EventTime.MAX, key, Map.of(), Set.of());
  }

  static Selection byField(int field, String value) {
    return new Selection(
        stream -> true, EventTime.MIN, EventTime.MAX, null, Map.of(field, value), Set.of());
  }

  /** Whether there is time for more work on a view. If not, the view is incomplete. */
  boolean mayGoOn(View view) {
    boolean inTime = System.nanoTime() - deadline < 0;
    if (!inTime) {
      incomplete.add(view.name());
    }
    return inTime;
  }

  /** Does some work on a view, which is incomplete if that fails. */
  void attempt(View view, Runnable work) {
    try {
      if (mayGoOn(view)) {
        work.run();
      }
    } catch (ViewBehindException | ArchiveException | InvalidInputException | ParleyException e) {
      LOG.log(System.Logger.Level.DEBUG, "An erasure could not search a view", e);
      incomplete.add(view.name());
    }
  }

  /** Passes on the rows of any status that have the selected key or field. */
  void mentioning(View view, Selection selection, Consumer<ViewRow> action) {
    pages(view, (reader, after) -> reader.mentioning(selection, after, PAGE), action);
  }

  /** Passes on the rejected rows and the conflicts. */
  void rejected(View view, Consumer<ViewRow> action) {
    pages(view, (reader, after) -> reader.rejected(Selection.ALL, after, PAGE), action);
  }

  /** Passes on the rows of corrections, and those that they have voided. */
  void revised(View view, Consumer<ViewRow> action) {
    pages(view, (reader, after) -> reader.revised(after, PAGE), action);
  }

  private void pages(
      View view,
      BiFunction<ViewReader, @Nullable String, ResultPage<ViewRow>> query,
      Consumer<ViewRow> action) {
    String next = null;
    do {
      String after = next;
      ResultPage<ViewRow> page = view.read(false, reader -> query.apply(reader, after)).value();
      page.items().forEach(action);
      next = page.next();
    } while (next != null && mayGoOn(view));
  }
}
