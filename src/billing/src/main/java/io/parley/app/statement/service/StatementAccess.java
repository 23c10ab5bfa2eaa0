package io.parley.app.statement.service;

import io.parley.access.Caller;
import io.parley.app.view.ViewRights;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.app.view.service.Views;
import io.parley.node.error.ReplicationException;
import io.parley.replica.EntryFilter;
import io.parley.replica.StoreException;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which streams of statements one request of a restricted caller may read. A statement's
 * figures cannot be filtered by stream, so the caller needs every stream that it can bill. The
 * statements of a deleted view are left out. The same holds for the notices of thresholds.
 * Thread-safe.
 */
final class StatementAccess {
  /**
   * What the caller may read. The first two components tell later whether it is outdated.
   *
   * @param candidates the views whose present definitions the caller's rights cover
   * @param notices the readable streams of notices
   * @param streams all readable streams of statements and notices
   */
  private record Decision(List<View> candidates, List<String> notices, List<String> streams) {}

  private final Views views;
  private final Catalog catalog;
  private final Caller caller;
  private final EntryFilter patterns;

  /** Made on first use, so that an append never waits for it. */
  private volatile @Nullable Decision decision;

  StatementAccess(Views views, Catalog catalog, Caller caller) {
    this.views = views;
    this.catalog = catalog;
    this.caller = caller;
    this.patterns = EntryFilter.ALL.inStreams(caller.rights().readStreams());
  }

  /**
   * The caller with the added right. Its login ends when the decision is outdated, so that an open
   * event stream reconnects and gets a new one.
   */
  Caller caller() {
    return new Caller(
        caller.name(),
        caller.roles(),
        caller.rights().withStatements(this::streams),
        () -> caller.isCurrent() && isCurrent(),
        caller.scope());
  }

  private synchronized List<String> streams() {
    Decision made = decision;
    if (made == null) {
      List<View> candidates = candidates();
      List<String> notices = notices();
      Stream<String> statements =
          candidates.stream()
              .map(View::name)
              .filter(this::coversEarlierDefinitions)
              .map(StatementStreams::of);
      made =
          new Decision(candidates, notices, Stream.concat(statements, notices.stream()).toList());
      decision = made;
    }
    return made.streams();
  }

  private Stream<View> covered() {
    return views.all().stream()
        .filter(view -> view.hasPeriods() && ViewRights.covers(patterns, view.definition()));
  }

  private List<String> notices() {
    return covered()
        .map(View::name)
        .filter(view -> patterns.matchesStream(StatementStreams.ofNotices(view)))
        .filter(view -> ViewRights.covers(patterns, NoticeSources.of(views, view)))
        .map(StatementStreams::ofNotices)
        .toList();
  }

  private List<View> candidates() {
    return covered()
        .filter(view -> patterns.matchesStream(StatementStreams.of(view.name())))
        .toList();
  }

  private boolean coversEarlierDefinitions(String view) {
    try {
      return catalog.definitions(view).stream().allMatch(one -> ViewRights.covers(patterns, one));
    } catch (ViewBehindException e) {
      // To leave the stream out would move the caller's cursor past entries that it may read.
      throw new ReplicationException(
          "This node cannot tell yet which statements the caller may read; try again", e);
    }
  }

  private boolean isCurrent() {
    Decision made = decision;
    try {
      return made == null
          || (made.candidates().equals(candidates()) && made.notices().equals(notices()));
    } catch (StoreException e) {
      return false;
    }
  }
}
