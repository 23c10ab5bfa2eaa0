package io.parley.app.erasure.service;

import io.parley.app.view.EventTime;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.archive.ArchiveException;
import io.parley.crdt.InvalidInputException;
import io.parley.node.error.ParleyException;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reads views for one erasure, and notes those that it could not read. */
final class Search {
  private static final int PAGE = 1000;

  private static final System.Logger LOG = System.getLogger(Search.class.getName());

  final SortedSet<String> incomplete = new TreeSet<>();

  /** Does some work on a view, which is incomplete if that fails. */
  void attempt(View view, Runnable work) {
    try {
      if (!incomplete.contains(view.name())) {
        work.run();
      }
    } catch (ViewBehindException | ArchiveException | InvalidInputException | ParleyException e) {
      LOG.log(System.Logger.Level.DEBUG, "An erasure could not search a view", e);
      incomplete.add(view.name());
    }
  }

  /** Passes on the rows of any status that have a key as their own or as the view's. */
  static void withKey(View view, String key, Consumer<ViewRow> action) {
    Selection selection =
        new Selection(stream -> true, EventTime.MIN, EventTime.MAX, key, Map.of(), Set.of());
    String next = null;
    do {
      String after = next;
      ResultPage<ViewRow> page =
          view.read(false, reader -> reader.mentioning(selection, after, PAGE)).value();
      page.items().forEach(action);
      next = page.next();
    } while (next != null);
  }
}
