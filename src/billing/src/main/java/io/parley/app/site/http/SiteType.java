package io.parley.app.site.http;

import io.parley.api.definition.DefinitionType;
import io.parley.api.problem.Confirmation;
import io.parley.app.site.Secret;
import io.parley.app.site.service.hub.Sites;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Write;
import io.parley.replica.internal.kind.Definition;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Adapts sites to the routes that all kinds of definitions share.
 *
 * @param only the site that the request is about; null for all
 * @param token enrols the site if {@link #putting} creates it; null for other requests
 */
record SiteType(
    Sites sites, long now, @Nullable String only, @Nullable Secret token, Confirmation confirmation)
    implements DefinitionType {

  @Override
  public String kind() {
    return Sites.KIND;
  }

  @Override
  public List<? extends Visible> visible() {
    return (only == null ? sites.all() : List.of(sites.status(only)))
        .stream().map(site -> new SiteJson(site, now)).toList();
  }

  @Override
  public Write<DefinitionService.Stored> putting(String name, String json) {
    return confirmation.guard(
        sites.putting(Objects.requireNonNull(token), json),
        () -> sites.definitionLosses(name, json));
  }

  @Override
  public Write<Definition> deleting(String name) {
    return sites.deleting(name);
  }
}
