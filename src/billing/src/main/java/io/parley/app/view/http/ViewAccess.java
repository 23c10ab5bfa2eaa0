package io.parley.app.view.http;

import io.parley.access.Disclosure;
import io.parley.access.LinkColumns;
import io.parley.access.Scope;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.app.view.Measure;
import io.parley.app.view.Texts;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewRights;
import io.parley.app.view.query.Columns;
import io.parley.app.view.query.Slice;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.archive.format.Layout;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.Patterns;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides what one caller may see of views. Every caller is limited to some streams. A customer
 * link is also limited to some views, to some keys or sites, to some values and fields, and in how
 * much it shows of an entry.
 *
 * @param rights selects the streams that the caller may read
 * @param scope the limits of the caller's link; null for any other caller
 */
record ViewAccess(EntryFilter rights, @Nullable Scope scope) {
  /**
   * Requires that a link's issuer may read all streams of the view. A link shows no more than its
   * issuer may read, so the customer would otherwise take the totals of some streams for the whole.
   */
  private void requireLinkable(View view) {
    if (!rights.equals(EntryFilter.ALL) && !ViewRights.covers(rights, view.definition())) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "A link to view \"%s\" needs an issuer who may read all its streams. Ask such a user for a new link."
              .formatted(view.name()));
    }
  }

  LinkColumns linkColumns(View view) {
    requireLinkable(view);
    return new LinkColumns(
        view.definition().values().stream().map(Measure::name).toList(),
        view.definition().fields().stream().map(ViewDefinition.Field::name).toList());
  }

  /**
   * What the caller may see of a view. It refuses a {@code key} or {@code site} outside that,
   * whether it exists or not, and a search of payloads that the caller may not see.
   */
  Slice slice(View view, Map<String, List<String>> parameters) {
    if (scope == null) {
      return Slice.ALL;
    }
    // The view may have got further streams since the link was issued.
    requireLinkable(view);
    // A view shortens a long key that it reads from a payload, so the link's keys are shortened
    // alike.
    UnaryOperator<String> read = view.definition().key() == null ? key -> key : Texts::shortened;
    Slice slice =
        new Slice(
            Set.copyOf(scope.keys().stream().map(read).toList()),
            Set.copyOf(scope.sites()),
            columns(view));
    requireOpen("key", parameters, key -> slice.hasKey(read.apply(key)));
    requireOpen("site", parameters, slice::hasSite);
    // The searched texts need not be among the view's fields.
    if (!showsPayloads() && parameters.containsKey("q")) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "This link shows no payloads, so it cannot search their words. Leave out the parameter q.");
    }
    return slice;
  }

  Columns columns(View view) {
    return scope == null ? Columns.ALL : new Columns(scope.display().columnsOf(view.name()));
  }

  /** How much of each entry the caller may see. */
  private Disclosure shows() {
    return scope == null ? Disclosure.EVERYTHING : scope.display().shows();
  }

  /**
   * Whether the caller may see payloads. That includes the entry with which a statement begins,
   * because it has the view's formulas.
   */
  boolean showsPayloads() {
    return shows() == Disclosure.EVERYTHING;
  }

  /** Refuses a link that shows only totals. */
  void requireEntries() {
    if (shows() == Disclosure.TOTALS) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "This link shows only totals. It cannot list single entries, or filter by their values. Ask its issuer for a link that shows entries.");
    }
  }

  /** Returns the query, unless it tests values of single entries that the caller may not see. */
  TotalsQuery permitted(TotalsQuery query) {
    if (query.selection().needsEntries()) {
      requireEntries();
    }
    return query;
  }

  private static void requireOpen(
      String name, Map<String, List<String>> parameters, Predicate<String> open) {
    if (!parameters.getOrDefault(name, List.of()).stream().allMatch(open)) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "This link does not open that %1$s. Leave out the parameter %1$s to see all that it opens."
              .formatted(name));
    }
  }

  /**
   * The size of a view's index. It is empty for a restricted caller, because it would reveal
   * something of other streams.
   */
  OptionalLong size(View view) {
    return rights.equals(EntryFilter.ALL) ? OptionalLong.of(view.bytes()) : OptionalLong.empty();
  }

  /** Runs a read that needs a view to reach the end of the log. */
  <T> T caughtUp(Supplier<T> read) {
    try {
      return read.get();
    } catch (ViewBehindException e) {
      throw refusal(e);
    }
  }

  RequestException refusal(ViewBehindException behind) {
    if (scope != null) {
      return new RequestException(
          ProblemKind.BEHIND, "The view is not up to date at this node; try again in a moment.");
    }
    // The cause may be an object of the archive, whose name has its stream.
    return new RequestException(
        ProblemKind.BEHIND,
        Layout.hidingStreams(String.valueOf(behind.getMessage()), rights::matchesStream));
  }

  boolean isVisible(View view) {
    if (scope != null && !(scope.views().contains(view.name()) && view.isServed())) {
      return false;
    }
    // The rights hold lists of patterns, and a stream must match one pattern of each list.
    // So no list at all means that the caller may read every stream.
    return rights.streams().isEmpty() || !readablePatterns(view).isEmpty();
  }

  /** The view's patterns that overlap the caller's; none if this release cannot read the view. */
  List<String> readablePatterns(View view) {
    return !view.isServed()
        ? List.of()
        : view.definition().streams().stream()
            .map(StreamPattern::text)
            .filter(this::mayReadSomeOf)
            .toList();
  }

  private boolean mayReadSomeOf(String pattern) {
    return rights.streams().stream()
        .allMatch(
            any ->
                any.stream()
                    .anyMatch(one -> Patterns.intersection(one.text(), pattern).isPresent()));
  }
}
