package io.parley.node.statement;

import io.parley.access.Caller;
import io.parley.node.error.ReplicationException;
import io.parley.node.view.View;
import io.parley.node.view.ViewBehindException;
import io.parley.node.view.Views;
import io.parley.replica.EntryFilter;
import io.parley.replica.StoreException;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.Patterns;
import io.parley.replica.internal.StatementStreams;
import io.parley.view.ViewDefinition;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which streams of statements one request of a restricted caller may read. A statement's
 * figures cannot be filtered by stream, so the caller needs every stream that it can bill. The
 * statements of a deleted view are left out. The same holds for the notices of thresholds.
 * Thread-safe.
 */
public final class StatementAccess {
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

  /** Whether the rights cover every stream that a definition can match. */
  public static boolean covers(EntryFilter rights, ViewDefinition definition) {
    return covers(rights, definition.streams());
  }

  private static boolean covers(EntryFilter rights, List<StreamPattern> streams) {
    return rights.streams().stream()
        .map(any -> any.stream().map(StreamPattern::text).toList())
        .allMatch(any -> streams.stream().allMatch(one -> Patterns.anyCovers(any, one.text())));
  }

  /** Its login ends when the decision is outdated, so that an open event stream reconnects. */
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
        .filter(view -> view.hasPeriods() && covers(patterns, view.definition()));
  }

  private List<String> notices() {
    return covered()
        .map(View::name)
        .filter(view -> patterns.matchesStream(StatementStreams.ofNotices(view)))
        .filter(view -> covers(patterns, NoticeSources.of(views, view)))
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
      return catalog.definitions(view).stream().allMatch(one -> covers(patterns, one));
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
