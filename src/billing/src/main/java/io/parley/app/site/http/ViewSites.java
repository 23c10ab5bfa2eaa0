package io.parley.app.site.http;

import io.parley.access.Rights;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.app.site.service.hub.Sites;
import io.parley.app.statement.service.Books;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.ViewRights;
import io.parley.app.view.query.Slice;
import io.parley.app.view.service.View;
import io.parley.replica.EntryFilter;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the sites of a view that a caller may know of. */
public record ViewSites(View view, Statements statements, Sites sites) {
  /** The signing keys of those sites, by the site's name. It may wait for the view's statements. */
  public SortedMap<String, List<String>> keys(Rights rights, Slice slice) {
    if (!ViewRights.covers(rights.narrow(EntryFilter.ALL), view.definition())) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "The policy of view \"%s\" needs the right to read all its streams."
              .formatted(view.name()));
    }
    // A caller who is limited to some keys, such as a customer, must not learn of all sites.
    if (!slice.keys().isEmpty() && slice.sites().isEmpty()) {
      return sites.keysOf(inLines(slice.keys()));
    }
    return sites.keysOf(
        sites.sendingTo(view.definition().streams()).stream()
            .filter(site -> slice.sites().isEmpty() || slice.sites().contains(site))
            .toList());
  }

  /**
   * The sites in the statement lines of some keys. A site may be named after another customer, so
   * the holder of a customer's link learns only the sites on that customer's bills.
   */
  private Set<String> inLines(Collection<String> keys) {
    if (!view.hasPeriods()) {
      return Set.of();
    }
    Books books = statements.books(view);
    return books.chain().all().stream()
        .flatMap(one -> keys.stream().flatMap(key -> books.reader().line(one, key).stream()))
        .flatMap(one -> Stream.concat(one.line().groups().stream(), one.line().credits().stream()))
        .flatMap(group -> Stream.ofNullable(group.site()))
        .collect(Collectors.toSet());
  }
}
