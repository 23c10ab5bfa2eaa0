package io.parley.app.site.http;

import io.parley.api.definition.DefinitionType;
import io.parley.api.problem.Confirmation;
import io.parley.api.text.Json;
import io.parley.app.site.service.hub.Sites;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Write;
import io.parley.replica.internal.kind.Definition;
import jakarta.json.JsonObjectBuilder;
import java.util.List;

/** Adapts the templates of sites to the routes that all kinds of definitions share. */
record TemplateType(Sites sites, Confirmation confirmation) implements DefinitionType {
  private record Template(Definition stored, Sites sites) implements Visible {

    @Override
    public JsonObjectBuilder status() {
      return Json.object().add("sites", sites.using(stored.name()).size());
    }
  }

  @Override
  public String kind() {
    return Sites.TEMPLATE;
  }

  @Override
  public List<? extends Visible> visible() {
    return sites.templates().stream().map(stored -> new Template(stored, sites)).toList();
  }

  @Override
  public Write<DefinitionService.Stored> putting(String name, String json) {
    return confirmation.guard(
        sites.puttingTemplate(name, json), () -> sites.templateLosses(name, json));
  }

  @Override
  public Write<Definition> deleting(String name) {
    return sites.deletingTemplate(name);
  }
}
