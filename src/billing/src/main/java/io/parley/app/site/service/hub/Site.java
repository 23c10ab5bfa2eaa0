package io.parley.app.site.service.hub;

import io.parley.app.site.SiteDefinition;
import io.parley.app.site.proto.Rules;
import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.kind.Definition;
import io.parley.replica.internal.stream.Patterns;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A site's definition, with its template resolved.
 *
 * @param definition null if this release cannot read it
 * @param rules empty if there is a problem
 * @param problem why the site cannot be served
 */
public record Site(
    Definition stored, @Nullable SiteDefinition definition, Rules rules, @Nullable String problem) {

  static Site of(Definition stored, Map<String, Definition> templates) {
    SiteDefinition definition = null;
    try {
      definition = SiteDefinition.parse(stored.json());
      return new Site(stored, definition, rules(stored.name(), definition, templates::get), null);
    } catch (InvalidInputException e) {
      return new Site(stored, definition, Rules.getDefaultInstance(), e.getMessage());
    }
  }

  static Rules rules(
      String site, SiteDefinition definition, Function<String, @Nullable Definition> templates) {
    String name = definition.template();
    if (name == null) {
      return definition.rules(site);
    }
    Definition template = templates.apply(name);
    if (template == null) {
      throw DefinitionJson.wrong("template", name, "the name of a template at this node");
    }
    return SiteDefinition.parseTemplate(template.json()).rules(site);
  }

  public String name() {
    return stored.name();
  }

  /** Whether a view with these streams reads any that the site sends. */
  boolean feeds(List<StreamPattern> streams) {
    return overlap(streams, rules.getUpList());
  }

  static boolean overlap(List<StreamPattern> streams, List<String> patterns) {
    return streams.stream()
        .anyMatch(
            read ->
                patterns.stream()
                    .anyMatch(sent -> Patterns.intersection(read.text(), sent).isPresent()));
  }
}
