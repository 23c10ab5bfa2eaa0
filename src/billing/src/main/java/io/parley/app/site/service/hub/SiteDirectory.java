package io.parley.app.site.service.hub;

import io.parley.app.site.SiteDefinition;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.Views;
import io.parley.node.state.DefinitionService;
import io.parley.replica.internal.kind.Definition;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Caches the parsed definitions of sites and their templates. It runs no query while the
 * definitions are unchanged. Thread-safe.
 */
final class SiteDirectory {
  private record Parsed(
      List<Definition> from,
      SortedMap<String, Definition> templates,
      SortedMap<String, Site> sites,
      long asked) {}

  private final DefinitionService definitions;
  private volatile Parsed parsed = new Parsed(List.of(), new TreeMap<>(), new TreeMap<>(), 0);

  SiteDirectory(DefinitionService definitions) {
    this.definitions = definitions;
  }

  @SuppressWarnings("ReferenceEquality") // The list is the same object until it changes.
  private Parsed current() {
    List<Definition> now = definitions.all();
    Parsed before = parsed;
    if (before.from() == now) {
      return before;
    }
    SortedMap<String, Definition> templates = new TreeMap<>();
    now.stream()
        .filter(one -> one.kind().equals(Sites.TEMPLATE))
        .forEach(one -> templates.put(one.name(), one));
    // A site's rules depend on its template, so parsed sites are reused only if no template
    // changed.
    Map<String, Site> known = templates.equals(before.templates()) ? before.sites() : Map.of();
    SortedMap<String, Site> sites = new TreeMap<>();
    for (Definition one : now) {
      if (one.kind().equals(Sites.KIND)) {
        Site same = known.get(one.name());
        sites.put(
            one.name(), same != null && same.stored().equals(one) ? same : Site.of(one, templates));
      }
    }
    long asked =
        now.stream()
            .filter(
                one -> one.kind().equals(Views.CLOSING) && one.name().equals(SiteReports.BARRIER))
            .mapToLong(Definition::time)
            .max()
            .orElse(0);
    Parsed next = new Parsed(now, templates, sites, asked);
    parsed = next;
    return next;
  }

  /** All sites, sorted by name. */
  Collection<Site> all() {
    return current().sites().values();
  }

  /** When a closing last asked the sites to report; or 0. */
  long asked() {
    return current().asked();
  }

  /** The names of the sites as of the last call of another method, without reading the store. */
  Set<String> knownNames() {
    return parsed.sites().keySet();
  }

  Optional<Site> find(String name) {
    return Optional.ofNullable(current().sites().get(name));
  }

  Site get(String name) {
    return find(SiteDefinition.requireName(Sites.KIND, name))
        .orElseThrow(() -> DefinitionService.unknown(Sites.KIND, name));
  }

  /** By name. */
  Map<String, Definition> templates() {
    return current().templates();
  }
}
